/** Holds each of a new replica's first moments on screen. They are far apart, and each is brief. */

import { seconds } from '../../../sim/engine/time.ts';
import type { PacedPhase, RunPlayer } from '../../run/run-player.ts';
import type { SandboxState } from '../sandbox-state.ts';
import { findNewReplica, nextStage } from './first-reads.ts';

/** The first read fetches several pages, one after another. */
const SECONDS = { empty: 3.5, fetching: 6, cached: 3.5, answering: 3.5 };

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
