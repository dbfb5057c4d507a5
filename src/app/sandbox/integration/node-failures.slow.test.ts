import { describe, expect, it } from 'vitest';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../player/create-player.ts';
import { FakeFrames } from '../../player/player.testkit.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { findRowUncachedOnReplica } from '../../selectors/uncached-row.ts';
import { sandboxCaption } from '../sandbox-caption.ts';
import { deriveSandboxState } from '../sandbox-state.ts';

const HOSTS = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
/** All 64 subsets of the six storage nodes. */
const HOST_SUBSETS = Array.from({ length: 64 }, (_, bits) =>
  HOSTS.filter((_host, k) => bits & (1 << k)),
);

/**
 * Crashes the given nodes in the default sandbox run, then runs 4 ms more so that the writer is
 * affected.
 */
function runWithHostsDown(downHosts: readonly string[]): RunPlayer {
  const interventions = downHosts.map(
    (target, k): Intervention => ({
      at: { timeUs: millis(12) + k, n: 0 },
      act: { op: 'crash', target },
    }),
  );
  const { player } = createPlayer(
    new FakeFrames(),
    { ...createSixCopiesRun(), interventions },
    DEFAULT_PLAYER_HOOKS,
  );
  player.seek({ timeUs: millis(16), n: 0 });
  return player;
}

function claimOf(player: RunPlayer) {
  const state = deriveSandboxState(player);
  const interventions = player.run().interventions;
  return sandboxCaption({
    ...state,
    interventions,
  }).claim;
}

/** Seeks to `timeUs` and returns the types of the notes emitted on the way. */
function noteTypesUntil(player: RunPlayer, timeUs: number): readonly string[] {
  const from = player.count();
  player.seek({ timeUs, n: 0 });
  const counts = Array.from({ length: player.count() - from }, (_, k) => from + k + 1);
  return counts.flatMap((count) => player.eventAt(count)?.notes.map(({ type }) => type) ?? []);
}

describe.each(HOST_SUBSETS.map((downHosts) => [downHosts]))('with %j down', (downHosts) => {
  it('an uncached page can be read if any node is up, and the caption agrees', () => {
    const player = runWithHostsDown(downHosts);
    const claim = claimOf(player);
    const readAct = findRowUncachedOnReplica(player)?.readAct;
    if (!readAct) throw new Error('every page is already cached on the replica');
    player.intervene(readAct);
    const isRead = noteTypesUntil(player, millis(60)).includes('page-admitted');
    expect(isRead).toBe(downHosts.length < 6);
    if (downHosts.length >= 3) expect(claim.hasCurrentSegment ?? false).toBe(isRead);
  });
});

describe.each([2, 3, 4, 5])('with %d nodes down', (count) => {
  it('a new writer needs three nodes to find every commit and four to reopen, and the caption agrees', () => {
    const player = runWithHostsDown(HOSTS.slice(0, count));
    expect(claimOf(player).readQuorum).toBe(count > 2 ? 3 : undefined);
    player.intervene({ op: 'crash', target: 'W' });
    player.seek({ timeUs: seconds(20), n: 0 });
    const failoverTarget = findInstanceView(player.view(), 'R1');
    expect(failoverTarget?.state).toBe(count > 2 ? 'recovering' : 'open');
    if (count > 2) {
      expect(failoverTarget?.recovery?.vdl === null).toBe(count > 3);
      expect(claimOf(player)).toMatchObject({ readQuorum: 3, writeQuorum: 4 });
    }
  });
});
