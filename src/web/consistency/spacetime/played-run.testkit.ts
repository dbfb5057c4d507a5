/** Plays one of the sweep's scripts with a reader's word added, and keeps every event. */

import { RunRecording } from '../../../analysis/account/run-recording.ts';
import type { RunSource } from '../../../analysis/spacetime/excerpt/scope.ts';
import { isOwnWrite } from '../../../analysis/writes/indexed-write.ts';
import { WriteIndex } from '../../../analysis/writes/write-index.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { wordOfAct } from '../../../scenario/acts/written-words.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { endOfInstant, type Micros, millis } from '../../../sim/engine/time.ts';
import type { Script } from '../claims/runs.testkit.ts';
import { runOf } from '../metrics/sweep.testkit.ts';

export const WORD = 'mango';
/** No script uses this session. */
const WORD_SESSION = FIRST_CONSOLE_SESSION + 2;

/** An UPDATE counts as the reader's word only if it follows this act. */
const RESERVE: Act = { op: 'reserve-row', id: 2000 };
const WORD_ACTS: readonly Act[] = [RESERVE, { ...writeWordAct(2000, WORD), session: WORD_SESSION }];

/** The word follows the script's step number `wordStep`, which is null if it has its own words. */
export function playScript(script: Script, wordStep: number | null) {
  let run = runOf(script);
  const world = createWorld(run);
  const index = new WriteIndex();
  let recording = RunRecording.start(run, world);
  const events: AuroraEvent[] = [];
  const owns = [{ us: 0, own: index.own }];
  const keyframes = [world.save()];
  const playTo = (untilUs: Micros): void => {
    for (const event of world.runUntil(untilUs)) {
      index.read(event);
      recording.read(event, world, index);
      if (index.changed.some(isOwnWrite)) owns.push({ us: event.timeUs, own: index.own });
      events.push(event);
      if (event.count % 1_000 === 0) keyframes.push(world.save());
    }
    world.advanceClock(untilUs);
  };
  const play = (acts: readonly Act[], waitMs: number): void => {
    for (const act of acts) {
      run = { ...run, interventions: [...run.interventions, { at: world.position, act }] };
      world.reschedule(run.interventions);
      recording = recording.forkFor(run);
      playTo(world.position.timeUs);
    }
    playTo(world.position.timeUs + millis(waitMs));
  };
  play([], 10);
  let step = 0;
  for (const [acts, waitMs] of script.steps(() => buildClusterView(world))) {
    play(wordStep === null && acts.some(wordOfAct) ? [RESERVE, ...acts] : acts, waitMs);
    if (step++ === wordStep) play(WORD_ACTS, 5);
  }
  const endUs = world.position.timeUs;
  recording.markReached(endOfInstant(endUs));
  const forkAt = (test: (keyframe: (typeof keyframes)[number]) => boolean) => {
    const fork = world.fork([]);
    fork.reschedule(run.interventions);
    fork.restore(keyframes.findLast(test) ?? keyframes[0]!);
    return fork;
  };
  const source: RunSource = {
    run: () => run,
    forkBeforeAct: (index) => forkAt(({ applied }) => applied <= index),
  };
  const worldAt = (us: Micros) => {
    const fork = forkAt(({ position }) => position.timeUs <= us);
    while (fork.hasEventBy(endOfInstant(us))) fork.step();
    return fork;
  };
  const accountAt = (us: Micros) => recording.accountAt(endOfInstant(us));
  const ownWritesAt = (us: Micros) => owns.findLast((each) => each.us <= us)!.own;
  return { source, events, endUs, worldAt, accountAt, ownWritesAt };
}

export type PlayedRun = ReturnType<typeof playScript>;
