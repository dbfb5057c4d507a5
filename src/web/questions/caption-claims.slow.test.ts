import { expect, it } from 'vitest';
import { openTestQuestion } from '../../app/questions/question-controller.testkit.ts';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import type { LessonName } from '../../lessons/names.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { findPictureMismatches } from './caption-claims/picture.testkit.ts';
import { findRunMismatches } from './caption-claims/run-checks.testkit.ts';
import { findUnclaimedFigures } from './caption-claims/words.testkit.ts';
import { fallbackCaption } from './fallback-caption.ts';
import { BREAKABLE_LESSON_NAMES, LESSON_NAMES } from './steps/reader.testkit.ts';

/**
 * The seeds with which each question is run. Set the `SEEDS` environment variable, for example to
 * 100, to try more.
 */
const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 2) }, (_, i) => i + 1);
const RANDOM_STEPS = 7;
const DROP_STEPS = 5;
const SUGGESTED_STEPS = 8;

/** Returns a seeded generator of integers from 0 to `sides` - 1. */
function createRng(seed: number) {
  let state = seed * 2_654_435_761;
  return (sides: number): number => {
    state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
    return (state >>> 16) % sides;
  };
}

type TestQuestion = Awaited<ReturnType<typeof openTestQuestion>>;

const VIEWPORTS = [
  questionViewportInWindow(1_440, 900),
  questionViewportInWindow(1_280, 720),
  questionViewportInWindow(390, 844),
];
/** Playback that lasts longer than this many frames is assumed never to stop. */
const MAX_FRAMES = 4_000;

const displayOf = ({ shownUs, rateUs }: TestQuestion['player']) =>
  ({ theme: 'light', shownUs: shownUs(), rateUs: rateUs(), reducedMotion: false }) as const;

/** Checks the caption against the run, and against the picture at each screen size. */
function expectCaptionHolds(
  { questions, player }: TestQuestion,
  appliedActions: readonly string[],
): void {
  const moment = questions.moment();
  const questionCaption = questions.caption();
  const caption = questionCaption ?? fallbackCaption(moment);
  const failureContext = `“${caption.headline} ${caption.detail}” after ${appliedActions.join(', ')} (${player.position().timeUs} µs)`;
  const texts = [...(caption.leadIn ?? []), caption];
  for (const text of texts) {
    const problems = [
      ...findRunMismatches(text.claim, moment),
      ...findUnclaimedFigures(text).map((figure) => `${figure} is not in the claim`),
      ...(Object.keys(text.claim).length === 0 ? ['claims nothing'] : []),
    ];
    expect.soft(problems, `${text.id}: ${problems.join('; ')} in ${failureContext}`).toEqual([]);
  }
  const display = displayOf(player);
  const draw = questions.question?.createRenderer(estimateTextWidth);
  if (!draw) throw new Error('no question is open');
  for (const viewport of VIEWPORTS) {
    const mismatches = texts.flatMap((text, index) => {
      // A caption that playback only passes through has no lead-ins of its own to show.
      const leadInIndex = texts.length === 1 && player.state() !== 'paused' ? Infinity : index;
      const picture = draw({ ...moment, leadInIndex }, viewport, display);
      return findPictureMismatches(text, questionCaption !== null, picture, moment);
    });
    expect
      .soft(
        mismatches,
        `${caption.id}: ${mismatches.join('; ')} in ${failureContext} at ${viewport.widthPx} px`,
      )
      .toEqual([]);
  }
}

/** Plays until playback stops. Checks each headline when it appears, and the last one again at the end. */
function playAndCheck(question: TestQuestion, appliedActions: readonly string[]): void {
  const { questions, player, frames } = question;
  // A step's caption stays until the next step is reached.
  let lastHeadline = player.state() === 'stepping' ? questions.caption()?.headline : '';
  for (let frame = 0; player.state() !== 'paused'; frame++) {
    if (frame > MAX_FRAMES) throw new Error('playback never stops');
    frames.advance(32);
    const { headline } = questions.caption() ?? fallbackCaption(questions.moment());
    if (headline !== lastHeadline) expectCaptionHolds(question, appliedActions);
    lastHeadline = headline;
  }
  expectCaptionHolds(question, appliedActions);
}

async function openWithSeed(name: LessonName, seed: number): Promise<TestQuestion> {
  const question = await openTestQuestion(name);
  const { player, playUntilPaused } = question;
  player.open({ ...player.run(), seed }, player.position());
  await player.settled();
  playUntilPaused();
  question.questions.resume({ kind: 'question', lesson: name }, question.questions.question);
  expectCaptionHolds(question, []);
  return question;
}

const CASES = LESSON_NAMES.flatMap((name) => SEEDS.map((seed) => [name, seed] as const));
const FAULT_CASES = CASES.filter(([name]) => BREAKABLE_LESSON_NAMES.some((each) => each === name));

it.each(CASES)(
  'each caption matches the run and the picture when following the suggested actions: %s, seed %i',
  async (name, seed) => {
    const question = await openWithSeed(name, seed);
    const appliedActions: string[] = [];
    for (let step = 0; step < SUGGESTED_STEPS; step++) {
      const { action, isAnswered } = question.questions.caption() ?? {};
      // Repeating an action after the question is answered is slow and produces no new caption, so
      // stop.
      if (!action || (isAnswered && appliedActions.includes(action.label))) break;
      appliedActions.push(action.label);
      await question.questions.runAction(action);
      playAndCheck(question, appliedActions);
    }
  },
);

/** Returns a random act that kills or restarts a storage node, an instance, or an AZ. */
function randomAct({ hosts, instances }: ClusterView, randomInt: (sides: number) => number): Act {
  const nodes = [...hosts, ...instances];
  const target = nodes[randomInt(nodes.length)];
  if (!target) throw new Error('expected the cluster to have a node or instance');
  const { id, az, state } = target;
  const isDead = state === 'down';
  if (randomInt(6) === 0) return { op: isDead ? 'restore-zone' : 'crash-zone', az };
  return { op: isDead ? 'restore' : 'crash', target: id };
}

it.each(FAULT_CASES)(
  'each caption matches the run and the picture under random kills and restarts: %s, seed %i',
  async (name, seed) => {
    const question = await openWithSeed(name, seed);
    const { questions, player } = question;
    const randomInt = createRng(seed);
    const appliedActions: string[] = [];
    for (let step = 0; step < RANDOM_STEPS; step++) {
      const action = randomInt(2) === 0 ? questions.caption()?.action : undefined;
      const act = randomAct(player.view(), randomInt);
      appliedActions.push(action?.label ?? JSON.stringify(act));
      await (action ? questions.runAction(action) : questions.act(act));
      playAndCheck(question, appliedActions);
    }
  },
);

/** Plays the suggested action until a message can be dropped, and drops up to `count`. */
async function dropDuringAction(question: TestQuestion, count: number): Promise<void> {
  const { questions, player, frames } = question;
  const draw = questions.question?.createRenderer(estimateTextWidth);
  const droppable = () => {
    const picture = draw?.(questions.moment(), VIEWPORTS[0]!, displayOf(player));
    return picture?.messageTargets?.().flatMap(({ action }) => action?.act ?? []) ?? [];
  };
  for (let k = 0; k < MAX_FRAMES && player.state() !== 'paused' && !droppable()[0]; k++)
    frames.advance(32);
  for (const act of droppable().slice(0, count)) await questions.act(act);
}

it.each(FAULT_CASES)(
  'each caption matches the run and the picture after dropped messages: %s, seed %i',
  async (name, seed) => {
    const question = await openWithSeed(name, seed);
    const randomInt = createRng(seed);
    const appliedActions: string[] = [];
    for (let step = 0; step < DROP_STEPS; step++) {
      const action = question.questions.caption()?.action;
      const count = 1 + randomInt(6);
      appliedActions.push(`${action?.label} with up to ${count} drops`);
      if (action) await question.questions.runAction(action);
      await dropDuringAction(question, count);
      playAndCheck(question, appliedActions);
    }
  },
);
