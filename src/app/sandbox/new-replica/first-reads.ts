/** Follows the replica that the latest act has added through its first two reads. */

import { memoize } from '../../../base/memoize.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { engineHasRule } from '../../../sim/aurora/settings/engine-version.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { compareInstanceIds } from '../../../sim/aurora/volume/topology.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { blocksWrites } from '../../../status/cluster/condition.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import type { PacedPhase, RunPlayer } from '../../run/run-player.ts';
import type { SandboxState } from '../sandbox-state.ts';

/**
 * - `empty`: it is open, and has been sent no read.
 * - `fetching`: its first read is on its way, or waits for pages.
 * - `cached`: it has answered that read, and keeps the pages.
 * - `answering`: it had the pages of its second read, whose result is on its way.
 * - `serving`: any later time, any time after a request of the user's, or a second read that needs another page.
 * - `idle`: the workload sends it no reads.
 */
export type Stage = 'empty' | 'fetching' | 'cached' | 'answering' | 'serving' | 'idle';

export interface NewReplica {
  readonly replica: InstanceView;
  /** Null while writes are blocked, which matters more. */
  readonly stage: Stage | null;
}

/** A read reaches each of 15 replicas well within this many events, unless the load has few reads. */
const MAX_EVENTS = 50_000;

function nextStage(stage: Stage, id: string, { envelope, sent, notes }: AuroraEvent): Stage {
  const has = (type: 'replied' | 'evicted' | 'page-requested'): boolean =>
    notes.some((note) => note.type === type && note.instance === id);
  if (stage === 'empty' && sent.some(({ type, to }) => type === 'QUERY' && to === id))
    return 'fetching';
  if (stage === 'fetching' && has('replied')) return 'cached';
  if (stage === 'cached' && has('replied')) return 'answering';
  if (stage === 'cached' && (has('evicted') || has('page-requested'))) return 'serving';
  const isDelivered = stage === 'answering' && envelope.type === 'REPLY' && envelope.from === id;
  return isDelivered ? 'serving' : stage;
}

/** The stages that have been found after each opening, so that a frame reads only its own events. */
const progressOf = memoize((opening: AuroraEvent) => ({
  readCount: opening.count,
  starts: [] as (readonly [count: number, stage: Stage])[],
}));

function stageAt(player: RunPlayer, id: string, opening: AuroraEvent): Stage {
  const progress = progressOf(opening);
  const [{ starts }, count] = [progress, player.count()];
  if (count > opening.count + MAX_EVENTS) return 'serving';
  let stage = starts.at(-1)?.[1] ?? 'empty';
  while (progress.readCount < count && stage !== 'serving') {
    const event = player.eventAt(++progress.readCount);
    const next: Stage = event ? nextStage(stage, id, event) : stage;
    if (next !== stage) starts.push([progress.readCount, next]);
    stage = next;
  }
  return starts.findLast(([from]) => from <= count)?.[1] ?? 'empty';
}

/** Returns null unless the latest act has added a replica, which is open and can read. */
export function findNewReplica(player: RunPlayer, state: SandboxState): NewReplica | null {
  const { view, diagnosis, aftermath, healing, wait } = state;
  if (aftermath?.act.op !== 'add-instance' || healing || wait) return null;
  const since = player.landmarks().filter(({ timeUs }) => timeUs >= aftermath.stopwatch.fromUs);
  // Quick clicks fall on the same microsecond, and their orders can overtake each other.
  const launched = since.flatMap(({ envelope }) => (envelope.type === 'LAUNCH' ? envelope.to : []));
  const replica = findInstanceView(view, launched.sort(compareInstanceIds).at(-1) ?? null);
  const opening = since.find(({ notes }) =>
    notes.some(
      (note) => note.type === 'instance' && note.state === 'up' && note.instance === replica?.id,
    ),
  );
  if (!opening || replica?.role !== 'replica' || !diagnosis.readers.includes(replica.id))
    return null;
  if (blocksWrites(diagnosis)) return { replica, stage: null };
  const getsReads =
    engineHasRule(player.run().scenario.config.engine, 'reads follow the open replicas') &&
    view.instances.some(({ readShare }) => readShare);
  if (!getsReads) return { replica, stage: 'idle' };
  // A link to a later moment need not simulate the first reads again.
  const isPast = aftermath.hasLaterRequest || (replica.readShare?.reads ?? 0) > 2;
  return { replica, stage: isPast ? 'serving' : stageAt(player, replica.id, opening) };
}

/** The first read fetches several pages, one after another. */
const SECONDS = { empty: 3.5, fetching: 6, cached: 3.5, answering: 3.5 };

/** Holds each of a new replica's first moments on screen. They are far apart, and each is brief. */
export function newReplicaPhase(player: RunPlayer, state: SandboxState): PacedPhase | null {
  const found = findNewReplica(player, state);
  if (!found?.stage || found.stage === 'serving' || found.stage === 'idle') return null;
  const { replica, stage } = found;
  return {
    key: `${replica.id} ${stage}`,
    seconds: SECONDS[stage],
    // One of 15 replicas waits three seconds for a read, on average.
    timeoutUs: seconds(20),
    needsRequest: false,
    watchForEnd: () => (event) => nextStage(stage, replica.id, event) !== stage,
  };
}
