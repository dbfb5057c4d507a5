import { expect, onTestFinished, test, vi } from 'vitest';
import { listActions } from '../../analysis/account/actions/list-actions.ts';
import { computeAccount } from '../../analysis/account/compute-account.ts';
import { kill, restart } from '../../analysis/account/without/without.testkit.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createTimeline } from '../../scenario/open.ts';
import { interventionsUpTo } from '../../scenario/run.ts';
import { RUN_LIMITS } from '../../sim/aurora/run-limits.ts';
import { assert } from '../../sim/engine/assert.ts';
import { Kernel } from '../../sim/engine/kernel/kernel.ts';
import { RunLimitError } from '../../sim/engine/run-limit.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { parseRunSource } from '../console/console-runs.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { replayWithCurrentEngine } from '../run/current-engine.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import { MemoryTab } from '../url/memory-tab.testkit.ts';
import { restoreDraft, saveDraftOnUnload } from '../url/sandbox-draft.ts';
import { accountFeedOf } from './account-feed.ts';
import { includeAgain, leaveOut } from './leave-out.ts';

const END = endOfInstant(millis(800));

/** Kills three nodes in one instant, and restarts the first. */
function setUp() {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, createHomeRun());
  const { player } = handle;
  player.seek(endOfInstant(millis(200)));
  for (const id of ['A1', 'B1', 'C1']) player.executeAct(kill(id));
  player.seek(endOfInstant(millis(400)));
  player.executeAct(restart('A1'));
  player.seek(END);
  const start = (index: number) => {
    const action = listActions(player.run())[index];
    assert(action !== undefined, 'the action must exist');
    return leaveOut(handle, action);
  };
  const finish = async <T>(work: Promise<T>): Promise<T> => {
    let isDone = false;
    const result = work.finally(() => {
      isDone = true;
    });
    while (!isDone) {
      frames.advance(16);
      await new Promise((resolve) => setTimeout(resolve));
    }
    return result;
  };
  const statuses = () =>
    listActions(player.run())
      .map(({ status }) => status)
      .join(' ');
  return { handle, player, start, finish, statuses, run: player.run(), hash: player.hash() };
}

test('recomputes all that was played, swaps, and restores the original exactly', async () => {
  const { handle, player, start, finish, statuses, run, hash } = setUp();
  player.seek(endOfInstant(millis(200)));
  player.play();
  await finish(start(0));
  expect(statuses()).toBe('chosen applied applied opposite');
  expect([player.state(), player.position().timeUs]).toEqual(['paused', END.timeUs]);
  await finish(start(3));
  expect(statuses()).toBe('applied applied applied chosen');
  const fresh = createTimeline(player.run());
  fresh.seek(END);
  expect(player.hash()).toBe(fresh.hash());
  await includeAgain(handle);
  expect([player.run(), player.hash()]).toStrictEqual([run, hash]);
});

test.each([false, true])('Undo and Redo keep the time (reopened: %s)', async (reopens) => {
  const { player, start, finish, run, hash } = setUp();
  await finish(start(0));
  const compared = [player.run(), player.hash()];
  const parsed = parseRunSource(player.run());
  assert(parsed.ok, 'the result of run() must open');
  if (reopens) player.open(parsed.value.run, END);
  undoAndReturn(player);
  expect([player.run(), player.hash()]).toEqual([run, hash]);
  player.redo();
  expect([player.run(), player.hash()]).toEqual(compared);
});

test('keeps the branches, and shows the other acts of the last instant', async () => {
  const { player, start, finish } = setUp();
  player.seek(endOfInstant(millis(200)));
  player.executeAct(kill('A2'));
  await finish(start(0));
  expect(player.branches()).toHaveLength(1);
  expect(interventionsUpTo(player.run(), player.position())).toHaveLength(3);
});

test('an edit applies to the shown run and ends the comparison, until Undo', async () => {
  const { handle, player, start, finish } = setUp();
  await finish(start(0));
  const compared = player.run();
  for (const edit of [() => player.executeAct(kill('A1')), () => replayWithCurrentEngine(player)]) {
    edit();
    expect(player.run().leftOut).toBeUndefined();
    expect(player.run().interventions.slice(0, 2)).toEqual(compared.interventions);
    player.undo();
    expect(player.run()).toBe(compared);
  }
  player.seek(END);
  await finish(handle.stepper.forward());
  expect(handle.stepper.moment()).not.toBeNull();
  await finish(start(2));
  expect(handle.stepper.isActive()).toBe(false);
  expect(player.run().interventions).toEqual(compared.interventions);
});

test('Stop changes nothing, and the later of two choices wins', async () => {
  const { handle, player, start, finish, statuses, run } = setUp();
  const stopped = start(0);
  accountFeedOf(handle).stop();
  expect(await stopped).toBe(false);
  expect(player.run()).toBe(run);
  expect(await finish(Promise.all([start(0), start(1)]))).toEqual([false, true]);
  expect(statuses()).toBe('applied chosen applied applied');
});

/** Kills three nodes and restarts them, three times in 9 s. */
function playLongRun(playedMs = 10_000, seed = 1) {
  const interventions = Array.from({ length: 18 }, (_, i) => ({
    at: endOfInstant(millis(500 * (i + 1))),
    act: (i % 6 < 3 ? kill : restart)(['A1', 'B2', 'C1'][i % 3] ?? ''),
  }));
  const played = setUp();
  const feed = accountFeedOf(played.handle);
  feed.state.subscribe(() => {});
  played.player.open({ ...createHomeRun(), seed, interventions }, endOfInstant(millis(playedMs)));
  return { ...played, feed };
}

function countSteps() {
  const { step } = Kernel.prototype;
  onTestFinished(() => {
    Kernel.prototype.step = step;
  });
  const steps = { count: 0 };
  // A spy would keep every event in memory.
  Kernel.prototype.step = function (this: Kernel<never>) {
    steps.count++;
    return step.call(this);
  };
  return steps;
}

test('simulates the run without its first action once', async () => {
  const { player, start, finish } = playLongRun();
  const steps = countSteps();
  await finish(start(0));
  // The original is simulated up to the restart that has lost its effect.
  expect(steps.count / player.count()).toBeLessThan(1.4);
});

test.each(['Include it', 'Undo'])('%s does not simulate the original again', async (way) => {
  const { handle, player, feed, start, finish } = playLongRun(40_000);
  const shown = () => [player.hash(), player.edge(), player.lifecycles(), feed.state.getState()];
  const original = shown();
  await finish(start(0));
  const steps = countSteps();
  if (way === 'Undo') undoAndReturn(player);
  else await finish(includeAgain(handle));
  expect(shown()).toEqual(original);
  expect(steps.count / player.count()).toBeLessThan(0.2);
});

test('going back and forth, with edits in between, shows what a link does', async () => {
  const { handle, player, feed, start, finish } = playLongRun(4_200);
  for (const change of [
    () => finish(start(0)),
    () => player.seek(endOfInstant(millis(6_000))),
    () => finish(includeAgain(handle)),
    () => undoAndReturn(player),
    () => player.seek(endOfInstant(millis(1_200))),
    () => player.redo(),
    () => player.executeAct(kill('C2')),
    () => player.undo(),
    () => player.undo(),
    () => finish(start(2)),
    () => finish(includeAgain(handle)),
    () => player.open({ ...player.run(), seed: 7 }, END),
  ]) {
    await change();
    const at = player.position();
    const linked = createPlayer(new FakeFrames(), player.run()).player;
    linked.seek(at);
    expect([player.hash(), player.lifecycles()]).toEqual([linked.hash(), linked.lifecycles()]);
    expect(await finish(feed.reach(at))).toEqual(computeAccount(player.run(), at));
  }
});

test.each([
  [10_000, [0]],
  [10_000, [13, 6]],
  [4_200, [1]],
])('after %i ms, leaving out %j in turn shows what a link to it does', async (ms, indexes) => {
  const { player, feed, start, finish } = playLongRun(ms, ms);
  for (const index of indexes) await finish(start(index));
  const end = endOfInstant(millis(ms));
  expect(player.edge().timeUs).toBe(end.timeUs);
  const linked = createPlayer(new FakeFrames(), player.run());
  expect(feed.state.getState().account).toEqual(computeAccount(player.run(), end));
  for (const at of [end, endOfInstant(millis(ms / 3))]) {
    const [ours, theirs] = [player, linked.player].map((each) => {
      each.seek(at);
      const landmarks = each.landmarks().map(({ count }) => count);
      return [each.hash(), each.lifecycles(), each.writes().all.at(-1)?.id, landmarks];
    });
    expect(ours).toEqual(theirs);
  }
});

test('shows a run that reaches a limit before its last action, up to that limit', async () => {
  const { player, start, finish, statuses } = playLongRun(4_200);
  const isTooLarge = vi.spyOn(RUN_LIMITS, 'isTooLarge').mockReturnValue(true);
  onTestFinished(() => isTooLarge.mockRestore());
  await finish(start(0));
  expect(statuses()).toMatch(/^chosen applied applied opposite applied/);
  expect(player.fault()).toBeInstanceOf(RunLimitError);
});

test('a reload with Save-Data keeps the comparison', async () => {
  const { handle, player, start, finish } = setUp();
  await finish(start(0));
  const tab = new MemoryTab();
  saveDraftOnUnload(tab, handle, () => null);
  tab.unload();
  const reloaded = createPlayer(new FakeFrames(), createHomeRun());
  await restoreDraft(tab, reloaded);
  expect(reloaded.player.run()).toEqual(player.run());
});
