import { hostsInSlotOrder } from '../../graphics/scene/landing/simple-scene.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import type { Deed } from '../../scenario/acts/act-kind.ts';
import type { GroupView } from '../../sim/aurora/view/view.ts';
import { powerToggleTargets } from '../landing/machines.ts';
import { actionsFor } from '../workbench/actions/actions.ts';
import { type Action, powerAction } from '../workbench/actions/power-action.ts';
import { findPaletteActions } from '../workbench/dialogs/palette/palette-deeds.ts';
import { groupWithout, LANDING_LAYOUT, landingMomentOf, type Subject } from './faces.testkit.ts';

/** What a press does, or why it does nothing. */
export type Pressed = Pick<Deed, 'act' | 'reason'>;

const pressed = ({ does, blocked }: Action): Pressed => ({
  act: 'act' in does ? does.act : null,
  reason: blocked ?? null,
});

/** A place on the page where things can be switched off and on; empty where this one has no switch. */
export interface Switch {
  readonly name: string;
  offers(subject: Subject): readonly Pressed[];
}

function landingClickOutcomes({ id, view }: Subject, group: GroupView): readonly Pressed[] {
  const targets = powerToggleTargets(
    { ...landingMomentOf(view), group },
    hostsInSlotOrder({ group }),
    LANDING_LAYOUT,
    estimateTextWidth,
  );
  return targets.flatMap(({ id: name, action }) => (name === id && action ? [action] : []));
}

export const SWITCHES: readonly Switch[] = [
  {
    name: 'simple stage',
    offers: (subject) => landingClickOutcomes(subject, subject.view.groups[0]!),
  },
  {
    name: 'simple stage: small plate',
    offers: (subject) =>
      subject.kind === 'node'
        ? landingClickOutcomes(subject, groupWithout(subject.view, subject.id))
        : [],
  },
  {
    name: 'power switch of the workbench',
    offers: ({ kind, id, view }) => (kind === 'segment' ? [] : [pressed(powerAction(view, id))]),
  },
  {
    name: 'menu and inspector',
    offers: ({ kind, id, view }) => actionsFor(view, { kind, id }).map(pressed),
  },
  {
    name: 'palette',
    offers: ({ kind, id, view }) =>
      findPaletteActions(view, '', { selection: { kind, id }, commands: [] }).map(({ action }) =>
        pressed(action),
      ),
  },
];
