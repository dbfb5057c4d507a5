import { afterEach, expect, it, vi } from 'vitest';
import { recordRun } from '../../analysis/incidents/recorder.ts';
import { Recording } from '../../lessons/adapters/incident/recording.ts';
import { INCIDENTS } from '../../lessons/incidents/incidents.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { createPausedTestApp } from '../app.testkit.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { IncidentControls } from '../questions/incident-controls.ts';
import { RunInvariantChecker } from '../selectors/run-checker.ts';
import { REPLY_TIMEOUT_MS, ReplayThread, type ReplayWorker } from './replay-thread.ts';
import { ThreadedChecker } from './threaded-checker.ts';
import { createWorker } from './worker.testkit.ts';

afterEach(() => vi.restoreAllMocks());

const WORKERS = Object.entries<() => ReplayWorker>({
  works: () => createWorker(),
  'fails midway': () => createWorker(2),
  'never loads': () => ({ ...createWorker(), postMessage: () => {} }),
  'cannot be created': () => {
    throw new Error('blocked');
  },
});

const DIRECT_RECORD = recordRun(INCIDENTS.hang.run);

it.each(WORKERS)('records the same incident with a worker that %s', async (name, create) => {
  const { app, frames } = await createPausedTestApp();
  const spawn = vi.fn(create);
  const advance = vi.spyOn(Recording.prototype, 'advance');
  const controls = new IncidentControls({ ...app, replayThread: new ReplayThread(frames, spawn) });
  await app.questions.open('hang');
  expect([spawn.mock.calls, advance.mock.calls]).toEqual([[], []]);
  const recording = controls.attempts()?.current.recording;
  while (recording?.outcome === null) {
    await new Promise(setImmediate);
    frames.advance(50);
    expect(recording.untilUs).toBeGreaterThanOrEqual(
      Math.min(app.player.shownUs(), controls.endUs()),
    );
  }
  expect(recording?.record()).toEqual(DIRECT_RECORD);
  expect(spawn).toHaveBeenCalledOnce();
  // The main thread needs more than 50 steps for the whole run.
  expect(advance.mock.calls.length < 50, `${advance.mock.calls.length} steps`).toBe(
    name === 'works',
  );
});

it.each(WORKERS)('reaches the same verdict with a worker that %s', async (name, spawn) => {
  const frames = new FakeFrames();
  const thread = new ReplayThread(frames, spawn);
  const checker = new ThreadedChecker(DEFAULT_RUN, thread, () => true);
  const upTo = endOfInstant(millis(200));
  const changedRun: Run = {
    ...DEFAULT_RUN,
    interventions: [{ at: { timeUs: millis(5), n: 0 }, act: { op: 'crash', target: 'B2' } }],
  };
  for (const run of [DEFAULT_RUN, changedRun]) {
    while (!checker.checkUpTo(run, upTo, () => false)) {
      expect(checker.verdict.upTo).not.toEqual(upTo);
      await new Promise(setImmediate);
      frames.advance(REPLY_TIMEOUT_MS);
    }
    const direct = new RunInvariantChecker(run);
    direct.checkUpTo(run, upTo, () => false);
    expect(checker.verdict).toEqual(direct.verdict);
  }
  expect(thread.isAvailable).toBe(name === 'works');
});

it('keeps its verdict while the worker takes over, and sends it the run only once', async () => {
  const worker = createWorker();
  const { calls } = vi.spyOn(worker, 'postMessage').mock;
  const prefersThread = vi.fn(() => false);
  const thread = new ReplayThread(new FakeFrames(), () => worker);
  const checker = new ThreadedChecker(DEFAULT_RUN, thread, prefersThread);
  checker.checkUpTo(DEFAULT_RUN, endOfInstant(millis(150)), () => false);
  prefersThread.mockReturnValue(true);
  while (!checker.checkUpTo(DEFAULT_RUN, endOfInstant(millis(200)), () => false)) {
    expect(checker.verdict.upTo.timeUs).toBeGreaterThanOrEqual(millis(150));
    await new Promise(setImmediate);
  }
  expect(calls.length).toBeGreaterThan(2);
  expect(calls.filter(([request]) => 'run' in request && request.run)).toHaveLength(1);
});
