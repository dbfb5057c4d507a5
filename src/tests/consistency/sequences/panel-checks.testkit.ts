/** Compares what the workbench's panels and headline say with what its cluster picture draws. */
import { isUp } from '../../../status/components/nodes.ts';
import { entityDetails } from '../../../web/workbench/inspector/facts/entity-details.ts';
import {
  volumeDetailFacts,
  volumeSummaryFacts,
} from '../../../web/workbench/inspector/facts/volume-facts.ts';
import { clusterTableRows } from '../../../web/workbench/views/cluster/cluster-rows.ts';
import type { Screen } from './driver.testkit.ts';

/** The words of the panels. Machines are listed by ID. */
export interface Panels {
  /** The VDL in the volume's summary, and under “More”. */
  readonly vdls: readonly string[];
  readonly writers: readonly string[];
  /** Each machine's status in the inspector and, for a storage node, in the table. */
  readonly health: readonly (readonly [id: string, label: string])[];
  readonly status: string;
}

export function readPanels({ view, headline }: Screen): Panels {
  const machines = [
    ...view.hosts.map(({ id }) => ({ id, ...entityDetails(view, { kind: 'node', id }) })),
    ...view.instances.map(({ id }) => ({ id, ...entityDetails(view, { kind: 'instance', id }) })),
  ];
  const facts = [...volumeSummaryFacts(view), ...volumeDetailFacts(view)];
  const isOpen = (id: string): boolean =>
    view.instances.some((each) => each.id === id && isUp(each));
  return {
    vdls: facts.flatMap(({ term, value }) => (term === 'VDL' ? value : [])),
    writers: machines.flatMap(({ id, kind, name }) =>
      (kind ?? name) === 'Writer' && isOpen(id) ? id : [],
    ),
    health: [
      ...machines.map(({ id, status }) => [id, status?.label ?? ''] as const),
      ...clusterTableRows(view).map(([id, , label]) => [`${id}`, `${label}`] as const),
    ],
    status: headline,
  };
}

/** Returns the texts that the picture draws for a machine or a marker. */
const textsOf = ({ picture }: Screen, owner: string): readonly string[] =>
  picture.flatMap((item) => (item.kind === 'text' && item.of === owner ? item.text : []));

const isDrawn = (screen: Screen, id: string): boolean => textsOf(screen, id).length > 0;

const isDrawnDown = ({ picture }: Screen, id: string): boolean =>
  picture.some((item) => item.id === `${id}.down`);

const isDrawnAsWriter = (screen: Screen, id: string): boolean =>
  !isDrawnDown(screen, id) && textsOf(screen, id).some((text) => /^Writer\b/.test(text));

function* compareVdl(screen: Screen, { vdls }: Panels): Iterable<string> {
  const [tag] = textsOf(screen, 'marker:vdl');
  if (!tag) return;
  // Without a writer, the panels have a dash, and the picture must not call its line current.
  const drawn = /^(last known|old) /.test(tag) ? '–' : /\d+/.exec(tag)?.[0];
  for (const vdl of vdls) if (vdl !== drawn) yield `the VDL is ${vdl} beside “${tag}”`;
}

function* compareWriter(screen: Screen, { writers }: Panels): Iterable<string> {
  for (const { id } of screen.view.instances.filter(isUp))
    if (isDrawn(screen, id) && isDrawnAsWriter(screen, id) !== writers.includes(id))
      yield `the writer is ${writers.join(' and ') || 'missing'} beside “${textsOf(screen, id)[0]}” on ${id}`;
}

function* compareHealth(screen: Screen, { health }: Panels): Iterable<string> {
  for (const [id, label] of health.filter(([each]) => isDrawn(screen, each))) {
    const isDown = isDrawnDown(screen, id);
    if (isDown ? label === 'healthy' : /^(down|destroyed)$/.test(label))
      yield `${id} is ${label}, but drawn as ${isDown ? 'down' : 'running'}`;
  }
}

function* compareStatus(screen: Screen, { status }: Panels): Iterable<string> {
  const drawn = screen.view.instances.filter(({ id }) => isDrawn(screen, id));
  const writers = drawn.flatMap(({ id }) => (isDrawnAsWriter(screen, id) ? id : []));
  const named = /\b(\w+) is (?:now )?the writer/.exec(status)?.[1];
  const isContradicted =
    (named && isDrawn(screen, named) && !writers.includes(named)) ||
    (/writes continue/i.test(status) &&
      drawn.length === screen.view.instances.length &&
      writers.length === 0) ||
    (/writes (stop|are blocked)|^No writer|^The writer is down/i.test(status) &&
      textsOf(screen, 'clients').includes('committing'));
  if (isContradicted) yield `“${status}” beside the writers [${writers}]`;
}

/** Returns a message for each disagreement on a paused Cluster view. */
export function findPanelDisagreements(screen: Screen, panels?: Panels): readonly string[] {
  if (screen.kind !== 'workbench' || !/^cluster/i.test(screen.place) || screen.isPlaying) return [];
  const shown = panels ?? readPanels(screen);
  return [compareVdl, compareWriter, compareHealth, compareStatus].flatMap((compare) => [
    ...compare(screen, shown),
  ]);
}
