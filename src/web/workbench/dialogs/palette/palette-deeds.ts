import type { Command } from '../../../../app/commands/command.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { nodeStatus } from '../../../../status/components/machines.ts';
import { zoneStatus } from '../../../../status/components/zones.ts';
import { actionsFor } from '../../actions/actions.ts';
import type { Action } from '../../actions/power-action.ts';
import { useApp, usePage, useSummary } from '../../hooks/page.ts';

/** The palette's name for a command. */
export const commandItem = ({ id }: Pick<Command, 'id'>): string => `do ${id}`;

/** Something that can be done to one thing, and the palette's name for it. */
export interface PaletteAction {
  readonly item: string;
  readonly action: Action;
}

/** What can be done to whatever is named in what was typed, or else is selected, and is no command already. */
export function usePaletteActions(text: string): readonly PaletteAction[] {
  const { commands } = usePage();
  const view = useSummary((summary) => summary.view);
  const selection = useApp((state) => state.selection);
  return view ? findPaletteActions(view, text, { selection, commands }) : [];
}

interface Present {
  readonly selection: EntityRef | null;
  readonly commands: readonly Command[];
}

export function findPaletteActions(
  view: ClusterView,
  text: string,
  { selection, commands }: Present,
): readonly PaletteAction[] {
  const meant = subjectIn(view, text) ?? selection;
  const titles = new Set(commands.map(({ title }) => title()));
  const actions = (meant ? [meant] : examplesIn(view, text)).flatMap((subject) =>
    actionsFor(view, subject).map((action) => ({
      item: `${subject.id} ${action.id}`.toLowerCase(),
      action,
    })),
  );
  return actions.filter(
    ({ action: { does, label } }, i) =>
      'act' in does &&
      !titles.has(label) &&
      actions.findIndex(({ action }) => action.label === label) === i,
  );
}

/** Who types what to do and not to whom means any: one of each kind that has not been touched, if there is one. */
function examplesIn(view: ClusterView, text: string): readonly EntityRef[] {
  if (text.trim() === '') return [];
  const { hosts, instances, zones } = view;
  const zone = zones.findLast((each) => zoneStatus(view, each).tone === 'well') ?? zones[0];
  const host = hosts.findLast((each) => nodeStatus(each).tone === 'well');
  const writer = instances.find(({ role }) => role === 'writer');
  const replica = instances.find(({ role }) => role === 'replica');
  return [
    ...(zone ? [{ kind: 'zone', id: zone.az } as const] : []),
    ...(host ? [{ kind: 'node', id: host.id } as const] : []),
    ...[writer, replica].flatMap((each) =>
      each ? [{ kind: 'instance', id: each.id } as const] : [],
    ),
    { kind: 'service', id: 'control' },
    { kind: 'service', id: 'S3' },
  ];
}

/** The machine that one of the words typed is the name of. */
export function subjectIn({ hosts, instances }: ClusterView, text: string): EntityRef | null {
  const words = text.toUpperCase().split(/\s+/);
  const isNamed = ({ id }: { readonly id: string }): boolean => words.includes(id);
  const host = hosts.find(isNamed);
  if (host) return { kind: 'node', id: host.id };
  const instance = instances.find(isNamed);
  return instance ? { kind: 'instance', id: instance.id } : null;
}
