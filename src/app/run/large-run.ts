/**
 * The first view of a very large volume takes too long for one task. Everything that opens a run from
 * outside the app therefore prepares it here first, in time slices.
 */
import { createStore } from 'zustand/vanilla';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { getCurrentWriter } from '../../sim/aurora/view/view-actors.ts';
import { groupView } from '../../sim/aurora/view/view-storage.ts';
import { initialMembership } from '../../sim/aurora/volume/membership.ts';
import { initialHostOf } from '../../sim/aurora/volume/topology.ts';
import { copiesOfGroup } from '../../status/cluster/group-copies.ts';
import { nextTask } from '../clock/next-task.ts';
import { runSlice } from '../clock/sliced-task.ts';

const MIN_LARGE_RUN_GROUPS = 2_000;

export const OPENING_STOPPED_MESSAGE = 'Opening the run was stopped.';

export const isLargeRun = ({ scenario }: Run): boolean =>
  scenario.config.groups >= MIN_LARGE_RUN_GROUPS;

/** The number of times that `fillGroupCaches` yields for each group. */
const PASSES = 3;

/** Every simulation of the run's settings then finds these results, until a group changes. */
export function* fillGroupCaches(run: Run): Generator<unknown> {
  const { config } = run.scenario;
  for (let id = 0; id < config.groups; id++)
    yield [initialMembership(config, id), initialHostOf(config, id, 'a')];
  const world = createWorld(run);
  const writer = getCurrentWriter(world).context;
  for (const group of writer.groups) yield groupView(world, group, [], writer.id);
  const view = buildClusterView(world);
  for (const group of view.groups) yield copiesOfGroup(view, group);
}

/** The preparation in progress. Setting it to null stops that preparation. */
export const opening = createStore<{ groups: number; fraction(): number } | null>(() => null);

/** Resolves to false if the user stops it, or opens another large run first. */
export async function prepareLargeRun(run: Run): Promise<boolean> {
  const { groups } = run.scenario.config;
  let steps = 0;
  const own = { groups, fraction: () => steps / (PASSES * groups) };
  const task = fillGroupCaches(run);
  const counted = {
    next: () => {
      steps++;
      return task.next();
    },
  };
  opening.setState(own, true);
  try {
    while (!runSlice(performance, counted).done) {
      await nextTask();
      if (opening.getState() !== own) return false;
    }
    return true;
  } finally {
    if (opening.getState() === own) opening.setState(null);
  }
}

/** Calls `open` at once, or after `prepareLargeRun` if the run is large. */
export function openWhenPrepared(
  run: Run,
  open: () => void,
  onStop?: () => void,
): Promise<void> | undefined {
  if (isLargeRun(run))
    return prepareLargeRun(run).then((isReady) => (isReady ? open() : onStop?.()));
  open();
  return undefined;
}
