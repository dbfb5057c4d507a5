/** Plays a script on the first screen, live and in the stepper, and has the engine judge its frames. */

import { openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import {
  setItem,
  typedAct,
  WORD_ID,
  wordActs,
} from '../../../analysis/cluster/word/word.testkit.ts';
import { driveSandbox, type SandboxDriver } from '../../../app/sandbox/stepping.testkit.ts';
import { readableRows } from '../../../app/stepper/word-rows.ts';
import { HOME_PRESET } from '../../../scenario/home-run.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { SeededRng } from '../../../verify/fuzz/seeded-rng.ts';
import { destroy, kill, restart, type Script } from '../claims/runs.testkit.ts';
import { createCamera } from './camera.testkit.ts';
import { judgeHexagon } from './hexagon.testkit.ts';
import { judgeLine } from './line.testkit.ts';
import { judgeMap } from './map.testkit.ts';
import { judgeOpenedGroup } from './opened-group.testkit.ts';
import { judgeReaderWord } from './reader-word.testkit.ts';
import { judgeReplicas } from './replicas.testkit.ts';
import { judgeTiles } from './squares.testkit.ts';
import { judgeWords } from './words.testkit.ts';

/** Moves the player, and yields a name for each moment that is to be judged. */
type Moments = AsyncIterable<string>;

const MAX_PRESSES = 11;
/** These notes start something that is over within milliseconds, so a random moment would miss it. */
const BRIEF = ['mtr-closed', 'page-requested'];
const isHealing = (note: AuroraNote): boolean =>
  note.type === 'recovery-answered' ||
  note.type === 'read-retried' ||
  (note.type === 'segment-state' && note.state === 'catching up');

async function wait({ player }: SandboxDriver, us: number): Promise<void> {
  player.seek(endOfInstant(player.position().timeUs + us));
  await player.settled();
}

async function* watch(screen: SandboxDriver, rng: SeededRng, { steps }: Script): Moments {
  const { player, presenter } = screen;
  for (const [acts, waitMs] of steps(() => player.view())) {
    for (const act of acts) player.executeAct(act);
    yield 'live';
    const endUs = player.position().timeUs + millis(waitMs);
    player.seekUntil(endUs, ({ notes }) => notes.some(isHealing));
    await player.settled();
    // A node's segments restart one by one within an instant.
    await wait(screen, 0);
    yield 'live';
    await wait(screen, endUs - player.position().timeUs);
    yield 'live';
    player.seekUntil(player.position().timeUs + millis(200), ({ notes }) =>
      notes.some(({ type }) => BRIEF.includes(type)),
    );
    await player.settled();
    for (let left = 5; left > 0; left--) {
      await wait(screen, rng.between(50, 600));
      yield 'live';
    }
    const { model, moment } = presenter.screen();
    if (!model.volume) continue;
    presenter.opened.choose(openGroup(model.volume.writtenGroup ?? moment.group.id));
    yield 'opened group';
    presenter.opened.choose(openGroup((moment.group.id + 1) % moment.view.groups.length));
    yield 'opened group';
    presenter.opened.choose(undefined);
  }
}

/** Goes back to moments on the way to the current step, as a drag of the track does. */
async function* drag({ player, stepper, presenter }: SandboxDriver, rng: SeededRng): Moments {
  const [end, previous] = [
    player.position(),
    stepper.moment()?.request.steps.findLast(({ at }) => at.timeUs < player.position().timeUs),
  ];
  if (!previous) return;
  const actUs = player.run().interventions.at(-1)?.at.timeUs ?? 0;
  const fromUs = Math.max(previous.at.timeUs, actUs, end.timeUs - millis(5));
  if (fromUs >= end.timeUs) return;
  const times = [0, 1].map(() => rng.between(fromUs, end.timeUs - 1)).sort((a, b) => a - b);
  // A read opens its node. The judges read the closed one.
  if (presenter.screen().options.opened?.page !== undefined) presenter.opened.choose(null);
  // Just before a step, a picture that runs ahead of the engine shows the most.
  for (const timeUs of [...times, end.timeUs - 1]) {
    player.seek(endOfInstant(timeUs));
    await player.settled();
    yield 'between steps';
  }
  player.seek(end);
  await player.settled();
}

async function* step(screen: SandboxDriver, rng: SeededRng): Moments {
  const { presenter, stepper } = screen;
  const faultyPress = rng.between(0, MAX_PRESSES);
  for (let k = 0; k < MAX_PRESSES; k++) {
    const action = presenter.screen().steps?.action;
    if (action === 'resume') return;
    await (action === 'crash' && rng.chancePermille(500)
      ? presenter.controls.readBack()
      : screen.press());
    yield* drag(screen, rng);
    yield 'step';
    const segments = (k === faultyPress && stepper.moment()?.group.segments) || [];
    for (const { host } of rng.sample(segments, rng.pick([1, 2, 3, 6]))) {
      await presenter.controls.act(rng.pick([kill, destroy, destroy])(host));
      yield 'step';
    }
  }
}

/** Steps through a write that waits behind a record of a group without a quorum. */
function stall(screen: SandboxDriver, rng: SeededRng): Moments {
  const { player } = screen;
  const { id, segments } = rng.pick(player.view().groups)!;
  for (const { host } of rng.sample(segments, 3)) player.executeAct(kill(host));
  player.executeAct({ op: 'records', groups: [id] });
  return step(screen, rng);
}

/** Watches one opened group under the load of all, and then steps through a write to it. */
async function* stepInGroup(screen: SandboxDriver, rng: SeededRng): Moments {
  const { player, presenter } = screen;
  const groups = player.view().groups.filter(({ id }) => readableRows(player, id).length > 0);
  presenter.open(openGroup(rng.pick(groups)!.id));
  for (let left = 12; left > 0; left--) {
    await wait(screen, rng.between(50, 900));
    yield 'opened group';
  }
  yield* step(screen, rng);
}

/** Writes a word and follows it to the disks. The script then runs, and typed SQL changes the row. */
async function* keepWord(screen: SandboxDriver, rng: SeededRng, script: Script): Moments {
  const { player } = screen;
  const missing = rng.pick(player.view().hosts)!.id;
  for (const word of ['quince', 'medlar']) {
    for (const act of [kill(missing), ...wordActs(word)]) player.executeAct(act);
    for (let left = 16; left > 0; left--) {
      await wait(screen, rng.between(100, 300));
      yield 'live';
    }
    player.executeAct(restart(missing));
    if (word === 'quince') yield* watch(screen, rng, script);
  }
  player.executeAct(typedAct(setItem('plum', WORD_ID)));
  await wait(screen, millis(50));
  yield 'live';
}

const MODES = { live: watch, stepped: step, stalled: stall, opened: stepInGroup, word: keepWord };

/** Yields the facts of each frame. */
export async function* sweep(script: Script, mode: keyof typeof MODES) {
  const { config, seed } = script;
  const run = { scenario: { ...HOME_PRESET, config }, seed, interventions: [] };
  const screen = driveSandbox(run, endOfInstant(millis(10)));
  const [draw, rng] = [createCamera(screen), new SeededRng(seed)];
  for await (const moment of MODES[mode](screen, rng, script)) {
    const frame = draw();
    const facts = [
      judgeTiles,
      judgeHexagon,
      judgeLine,
      judgeMap,
      judgeOpenedGroup,
      judgeReaderWord,
      judgeReplicas,
      judgeWords,
    ].flatMap((judge) => [...judge(frame)]);
    yield {
      moment,
      timeUs: frame.world.position.timeUs,
      caption: screen.presenter.screen().caption.id,
      facts,
    };
  }
}
