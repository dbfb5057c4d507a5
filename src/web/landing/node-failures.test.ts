import { describe, expect, it } from 'vitest';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../app/player/create-player.ts';
import { FakeFrames } from '../../app/player/player.testkit.ts';
import type { RunPlayer } from '../../app/run/run-player.ts';
import { LifecycleTracker } from '../../app/selectors/lifecycle-tracker.ts';
import { findRowUncachedOnReplica } from '../../app/selectors/uncached-row.ts';
import { createLandingRun } from '../../scenario/landing-run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { findInstanceView } from '../../status/components/nodes.ts';
import { landingCaption } from './landing-caption.ts';
import { deriveLandingState } from './landing-state.ts';

const HOSTS = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
/** Every way in which so many may be dead. */
const DEAD = Array.from({ length: 64 }, (_, bits) => HOSTS.filter((_host, k) => bits & (1 << k)));

/** The first run with these copies dead, and a little time for the writer to feel it. */
function without(dead: readonly string[]): RunPlayer {
  const interventions = dead.map(
    (target, k): Intervention => ({
      at: { timeUs: millis(12) + k, n: 0 },
      act: { op: 'crash', target },
    }),
  );
  const { player } = createPlayer(
    new FakeFrames(),
    { ...createLandingRun(), interventions },
    DEFAULT_PLAYER_HOOKS,
  );
  player.seek({ timeUs: millis(16), n: 0 });
  return player;
}

function told(player: RunPlayer): string {
  const reader = new LifecycleTracker(player);
  const read = deriveLandingState(player.view(), reader.current(), null, {
    page: null,
    selectedLsn: null,
  });
  const interventions = player.run().interventions;
  const { headline, detail } = landingCaption({
    ...read,
    interventions,
    lostCommitLsn: reader.lostCommitLsn(),
  });
  return `${headline} ${detail}`;
}

/** Notes of what happens until then. */
function until(player: RunPlayer, timeUs: number): readonly string[] {
  const from = player.count();
  player.seek({ timeUs, n: 0 });
  const counts = Array.from({ length: player.count() - from }, (_, k) => from + k + 1);
  return counts.flatMap((count) => player.eventAt(count)?.notes.map(({ type }) => type) ?? []);
}

describe.each(DEAD.map((dead) => [dead]))('with %j dead', (dead) => {
  it('a page that nobody has in memory is read as long as one copy lives, and that is said', () => {
    const player = without(dead);
    const says = told(player);
    const question = findRowUncachedOnReplica(player)?.readAct;
    if (!question) throw new Error('a replica has every page');
    player.intervene(question);
    const isRead = until(player, millis(60)).includes('page-admitted');
    expect(isRead).toBe(dead.length < 6);
    if (dead.length >= 3)
      expect(/still has every committed write|can still read/.test(says)).toBe(isRead);
  });
});

describe.each([2, 3, 4, 5])('with %d dead', (count) => {
  it('a new writer learns from three what is safe, and needs four to write, and that is said', () => {
    const player = without(HOSTS.slice(0, count));
    expect(/below the read quorum of three/.test(told(player))).toBe(count > 3);
    player.intervene({ op: 'crash', target: 'W' });
    player.seek({ timeUs: seconds(9), n: 0 });
    const failoverTarget = findInstanceView(player.view(), 'R1');
    expect(failoverTarget?.state).toBe(count > 2 ? 'recovering' : 'open');
    if (count > 2) {
      expect(failoverTarget?.recovery?.vdl === null).toBe(count > 3);
      expect(told(player)).toContain(
        'a read quorum (3 of 6) to recover, and a write quorum (4 of 6)',
      );
    }
  });
});
