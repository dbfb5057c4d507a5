/** The steps follow the reader's word however slow the cluster is, or else say why they do not. */
import { range } from 'd3-array';
import { expect, it } from 'vitest';
import { valueInReply } from '../../../analysis/requests/row/row-read.ts';
import { writeOf } from '../../../lessons/captions/stepper/step-moment.ts';
import {
  ORDER_IDS,
  statementAct,
  writeWordAct,
} from '../../../lessons/captions/stepper/word-acts.ts';
import { wordOfAct, wordOfStatement } from '../../../scenario/acts/written-words.ts';
import { HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { MAX_INTERVENTIONS, type Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { createPausedTestApp } from '../../app.testkit.ts';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import { driveSandbox, reopen, type SandboxDriver, withoutCrash } from '../stepping.testkit.ts';
import { BLOCKED_RUNS, SLOW_RUNS, slowRun } from './slow-clusters.testkit.ts';

async function writeMango(run: Run, at = HOME_START_POSITION): Promise<SandboxDriver> {
  const screen = withoutCrash(driveSandbox(run, at));
  screen.word.setState('mango');
  await screen.press();
  return screen;
}

const followedWord = ({ write }: SandboxDriver) => wordOfStatement(write().statement);
const valueRead = ({ presenter }: SandboxDriver) =>
  valueInReply(presenter.screen().moment.select?.reply ?? null);

async function pressUntil(screen: SandboxDriver, isDone: () => unknown): Promise<void> {
  for (let count = 0; !isDone(); count++) {
    const { headline } = screen.seen();
    expect([count < 30, screen.stepper.moment()?.isStuck], headline).toEqual([true, false]);
    await screen.press();
  }
}

it.each(Object.entries(SLOW_RUNS))('writes the word and reads it back with %s', async (_, run) => {
  const screen = await writeMango(run);
  expect(followedWord(screen)).toBe('mango');
  expect(reopen(screen).seen()).toEqual(screen.seen());
  await pressUntil(screen, () => valueRead(screen) !== undefined);
  expect(valueRead(screen)).toBe('mango');
});

it.each(Object.entries(SLOW_RUNS))(
  'reads the word after leaving its steps with %s',
  async (_, run) => {
    const screen = await writeMango(run);
    await pressUntil(screen, () => screen.write().isAccepted);
    screen.stepper.stop();
    await screen.presenter.controls.showRead();
    await pressUntil(screen, () => valueRead(screen) !== undefined);
    expect(valueRead(screen)).toBe('mango');
  },
);

it.each(Object.entries(BLOCKED_RUNS))('follows the word although there is %s', async (_, run) => {
  const screen = await writeMango(run);
  expect(followedWord(screen)).toBe('mango');
  expect(screen.seen().steps).not.toBeNull();
});

it.each(['only-log', 'failures', 'reader', 'row', 'write', 'quorum'])(
  'takes the word through the lesson “%s” with a slow writer',
  async (id) => {
    const { app, press, finish } = await openLesson(`#q=${id}`);
    app.playing.word.setState('mango');
    await press(() => app.player.executeAct({ op: 'slow', target: 'W', on: true }));
    await finish(0);
    const words = app.player.run().interventions.flatMap(({ act }) => wordOfAct(act) ?? []);
    expect(words[0]).toBe('mango');
  },
);

it('sends the word although a breakpoint comes before its arrival', async () => {
  const { app } = await createPausedTestApp({ reducedMotion: true });
  const { player, playing, store } = app;
  player.open(SLOW_RUNS['a long queue']!, endOfInstant(millis(230)));
  store.getState().togglePauseOn('commit');
  playing.word.setState('mango');
  await playing.stepper.forward();
  expect(wordOfStatement(writeOf(playing.stepper.moment()!)?.statement)).toBe('mango');
});

it('sends the word although every row already has it', async () => {
  const run = slowRun(ORDER_IDS.map((id) => writeWordAct(id, 'mango')));
  const screen = await writeMango(run, endOfInstant(seconds(1)));
  expect(followedWord(screen)).toBe('mango');
});

it('sends the word although every row waits for an earlier one', async () => {
  const waiting = ORDER_IDS.map((id) => writeWordAct(id, 'pear'));
  const kills = ['A1', 'B1', 'C1'].map((target): Act => ({ op: 'crash', target }));
  const screen = await writeMango(slowRun([...kills, ...waiting]));
  expect(followedWord(screen)).toBe('mango');
});

it('says that a full run cannot take the word', async () => {
  const acts = range(MAX_INTERVENTIONS - 1).map((): Act => ({ op: 'loss', ppm: 0 }));
  const screen = await writeMango(slowRun(acts));
  expect(screen.seen()).toMatchObject({ id: 'notice.run-full', steps: null });
});

it('says that the steps follow another write if the word has no table', async () => {
  const table = { database: 'shop', table: 'orders' };
  const drop = statementAct({ kind: 'drop-table', names: [table], ifThere: false }, 'W');
  const screen = await writeMango(slowRun([drop]), endOfInstant(seconds(1)));
  expect(followedWord(screen)).not.toBe('mango');
  expect(screen.seen().detail).toContain('“mango” has no row');
});
