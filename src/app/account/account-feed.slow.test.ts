import { afterEach, describe, expect, it, vi } from 'vitest';
import { ClientRecorder } from '../../analysis/account/clients/client-recorder.ts';
import { computeAccount } from '../../analysis/account/compute-account.ts';
import { withAllActions } from '../../scenario/acts/left-out.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { randomAt, randomIntBelow } from '../../sim/engine/random/keyed-random.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { createPlayer } from '../player/create-player.ts';
import { crashAct, FakeFrames } from '../player/player.testkit.ts';
import { type AccountState, accountFeedOf } from './account-feed.ts';
import { includeAgain, leaveOut } from './leave-out.ts';

const RUN: Run = {
  ...createHomeRun(),
  interventions: [{ at: endOfInstant(millis(100)), act: crashAct('A1') }],
};
const FAR = endOfInstant(seconds(6));

function setUp() {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, RUN);
  const { player } = handle;
  const feed = accountFeedOf(handle);
  const states: AccountState[] = [];
  const subscribe = () => feed.state.subscribe((state) => states.push(state));
  const settle = async () => {
    do {
      frames.advance(16);
      await new Promise(setImmediate);
    } while (frames.pendingCount > 0);
  };
  const expectCurrent = () => {
    const [run, edge] = [player.run(), player.edge()];
    expect(feed.state.getState()).toEqual({
      account: computeAccount(run, edge),
      original: run.leftOut ? computeAccount(withAllActions(run), endOfInstant(edge.timeUs)) : null,
      isBehind: false,
      progress: null,
      isStopped: false,
      fault: null,
    });
  };
  return { frames, handle, player, feed, states, subscribe, settle, expectCurrent };
}

afterEach(() => vi.restoreAllMocks());

describe('the account feed', () => {
  it.each([1, 2, 3, 4])('equals a fresh account after random edits (seed %i)', async (seed) => {
    const { frames, handle, player, feed, subscribe, settle, expectCurrent } = setUp();
    let draws = 0;
    const below = (max: number) => randomIntBelow(randomAt(seed, draws++), max);
    const pick = <T>(items: readonly T[]) => items[below(items.length)];
    const somewhere = () => endOfInstant(below(player.edge().timeUs + millis(500)));
    const target = () => pick(['A1', 'B1', 'B2', 'C2', 'W'])!;
    let unsubscribe = subscribe();
    const moves = [
      () => player.seek(somewhere()),
      () => player.seek(endOfInstant(player.edge().timeUs + millis(400))),
      () => player.intervene(crashAct(target())),
      () => player.executeAct(crashAct(target())),
      () => player.executeAct({ op: 'restore', target: target() }),
      () => player.step('beat', 1),
      () => player.undo(),
      () => player.redo(),
      () => player.switchToBranch(pick(player.branches())?.id ?? 0),
      () => player.open({ ...player.run(), seed: RUN.seed + below(2) }, somewhere()),
      () => player.open(player.run(), somewhere()),
      () => feed.reach(somewhere()),
      () => includeAgain(handle),
      () => {
        const action = pick(feed.state.getState().account!.entries)?.action;
        if (action) void leaveOut(handle, action);
      },
      () => {
        player.setRate(millis(500), true);
        player.play();
        frames.advance(600);
        player.pause();
      },
      () => {
        unsubscribe();
        player.seek(somewhere());
        unsubscribe = subscribe();
      },
    ];
    frames.costMs = seed % 2 === 0 ? 3 : 0;
    for (let i = 0; i < 30; i++) {
      void pick(moves)!();
      // Some moves interrupt the work of the one before.
      if (below(3) === 0) continue;
      await settle();
      expectCurrent();
      const at = player.position();
      expect(feed.accountAt(at)?.account).toEqual(computeAccount(player.run(), at));
    }
  });

  it('simulates nothing twice during playback, and publishes four times a second', () => {
    const { frames, player, states, subscribe, expectCurrent } = setUp();
    subscribe();
    const step = vi.spyOn(Kernel.prototype, 'step');
    player.setRate(millis(500), true);
    player.play();
    frames.advance(2_100);
    expect(states).toHaveLength(8);
    player.pause();
    expect(step).toHaveBeenCalledTimes(player.count());
    expect(frames.pendingCount).toBe(0);
    expectCurrent();
  });

  it('shows an action and its Undo at once, even to an earlier listener of the player', () => {
    const { player, feed, subscribe, expectCurrent } = setUp();
    const counts: unknown[] = [];
    player.subscribe(() =>
      counts.push(feed.state.getState().account?.entries.filter(({ action }) => action).length),
    );
    subscribe();
    player.seek(FAR);
    player.executeAct(crashAct('W'));
    expectCurrent();
    player.undo();
    expectCurrent();
    expect(counts).toEqual([1, 2, 1]);
  });

  it('catches up with progress, and rests while stopped or without subscribers', async () => {
    const { frames, player, feed, states, subscribe, settle, expectCurrent } = setUp();
    player.seek(FAR);
    subscribe()();
    expect(frames.pendingCount).toBe(0);
    frames.costMs = 10;
    subscribe();
    frames.advance(1_000, 100);
    expect(feed.state.getState().progress).toBeGreaterThan(0);
    expect(feed.accountAt(FAR)).toBeNull();
    const reached = feed.reach(FAR);
    feed.stop();
    expect(await reached).toBeNull();
    expect(states.at(-1)).toMatchObject({ isStopped: true, isBehind: true, progress: null });
    expect(frames.pendingCount).toBe(0);
    feed.resume();
    await settle();
    expectCurrent();
    expect(states.every(({ account }) => account?.entries.length)).toBe(true);
  });

  it('tells a past action in the past tense before its consequence is computed', () => {
    const { player, feed } = setUp();
    const interventions = [5, 7].map((s, k) => ({
      at: endOfInstant(seconds(s)),
      act: crashAct(`B${k + 1}`),
    }));
    player.open({ ...RUN, interventions }, FAR);
    expect(feed.state.getState().account?.entries).toMatchObject([
      { title: 'Killed B1', consequence: '', isAhead: false },
      { title: 'Will kill B2', isAhead: true },
    ]);
  });

  it('does not reveal what it has computed ahead', async () => {
    const { player, feed, subscribe, settle, expectCurrent } = setUp();
    subscribe();
    const reached = feed.reach(FAR);
    await settle();
    expect(await reached).toEqual(computeAccount(RUN, FAR));
    player.seek(endOfInstant(millis(50)));
    expectCurrent();
  });

  it('reports a fault without stopping the player, and recovers with the next edit', () => {
    const { frames, player, feed, subscribe, expectCurrent } = setUp();
    const fault = new Error('broken');
    subscribe();
    vi.spyOn(ClientRecorder.prototype, 'read').mockImplementationOnce(() => {
      throw fault;
    });
    player.seek(endOfInstant(millis(200)));
    expect(player.fault()).toBeNull();
    expect(feed.state.getState()).toMatchObject({ account: null, fault });
    expect(() => frames.advance(16)).toThrow(fault);
    player.undo();
    expectCurrent();
  });
});
