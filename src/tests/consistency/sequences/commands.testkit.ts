/** What a user can do. To cover a new feature, add a command here and its controls to `app-screens`. */

import * as fc from 'fast-check';
import { QUORUM_OPTIONS } from '../../../app/sandbox/quorum/quorum-rules.ts';
import { VIEW_TABS } from '../../../app/store/views.ts';
import { CHAPTERS } from '../../../lessons/chapters/chapters.ts';
import { DEPTHS } from '../../../lessons/course/outline.ts';
import { INCIDENT_NAMES } from '../../../lessons/incidents/names.ts';
import { isStepName, PRACTICE_NAMES, QUESTION_NAMES } from '../../../lessons/names.ts';
import { PUZZLES } from '../../../lessons/puzzles/puzzles.ts';
import { decodeLink, encodeLink } from '../../../scenario/links/link.ts';
import { compareScreens, isSame, STEP } from './checks.testkit.ts';
import {
  ADD_REPLICA,
  addReplicasAndRead,
  DROP,
  dropBetweenSteps,
  failOverOnOtherNodes,
  killAndWatch,
  killBetweenSteps,
  killWaitAndUndo,
  showChapterSteps,
  writeAndReadBack,
} from './compound-actions.testkit.ts';
import { type Driver, SEARCH_PREFIX, SUGGESTED_ACTION } from './driver.testkit.ts';
import { STILL_DEMONSTRATIONS } from './press-checks.testkit.ts';
import type { Session } from './session.testkit.ts';
import { isStepping } from './stepper-checks.testkit.ts';
import { followOwnTour, moveInTour, TOUR_MOVE } from './tour-actions.testkit.ts';

type Command = fc.AsyncCommand<Session, Driver>;
type Precondition = Command['check'];

const MAX_COMMANDS = 12;
const MAX_PRESSES_TO_OUTCOME = 10;
const MAX_QUESTION_STEPS = 16;
const MAX_REMEDIES = 4;
/** Longer than any question plays before it pauses. */
const QUESTION_PLAYBACK_MS = 30_000;
const LINK_TITLE = 'Tuesday’s <b>outage</b>';
const DEPTH_LINK = /^Go deeper: /;
const LESSON_TITLE = new RegExp(
  `^(${[...DEPTHS, ...PUZZLES].map(({ title }) => title.replace(/\W/g, '\\$&')).join('|')})$`,
);

const always: Precondition = () => true;
export const offers =
  (name: string | RegExp): Precondition =>
  (session) =>
    session.offers(name);
const isStuck: Precondition = (session) =>
  isStepping(session.screen) && session.offers(SUGGESTED_ACTION);
const hasPlayback: Precondition = ({ screen }) =>
  screen.kind === 'question' || screen.controls.some((name) => /^(Play|Pause)$/.test(name));

/** Defines a command that takes one random argument. `weight` is its relative frequency. */
export const command = <T>(
  weight: number,
  check: Precondition,
  argument: fc.Arbitrary<T>,
  run: (session: Session, argument: T) => Promise<void>,
): fc.WeightedArbitrary<Command> => ({
  weight,
  arbitrary: argument.map((value) => ({ check, run: (session) => run(session, value) })),
});

const none = fc.constant(null);

export const press = (weight: number, name: string | RegExp) =>
  command(weight, offers(name), fc.nat(11), (session, choice) => session.press(name, choice));

const wait = (session: Session, ms: number): Promise<void> =>
  session.perform(`let it play for up to ${ms} ms`, () => session.driver.wait(ms));

/** A link must open the same screen in a tab that has been used as in a new one. */
export async function follow(session: Session, fragment: string, label = fragment): Promise<void> {
  const { driver, screen } = session;
  // A browser ignores a link to the current URL.
  if (fragment === screen.address) return;
  await session.perform(`open ${label} in this tab`, () => driver.follow(fragment));
  const expected = await driver.readInNewTab(fragment);
  // A lesson writes the word that the reader has chosen, which a new tab does not have.
  const hasOwnWord = expected.kind === 'question' && expected.word !== session.screen.word;
  const aspects = hasOwnWord ? (['screen', 'position'] as const) : undefined;
  session.report(compareScreens('link in the same tab', expected, session.screen, aspects));
}

const followOneOf = (weight: number, fragments: readonly string[]) =>
  command(weight, always, fc.constantFrom(...fragments), follow);

export async function stepToOutcome(session: Session): Promise<void> {
  for (let k = 0; k < MAX_PRESSES_TO_OUTCOME; k++) await session.press('Next step');
  if (session.offers('Next step'))
    session.report([{ kind: 'no outcome within ten presses', message: session.screen.headline }]);
}

/** Following the stepper's advice must free a stuck write. Each of its causes may need a remedy. */
async function followRemedies(session: Session): Promise<void> {
  for (let k = 0; k < MAX_REMEDIES && isStuck(session); k++) {
    await session.press(SUGGESTED_ACTION);
    await stepToOutcome(session);
  }
  if (isStuck(session))
    session.report([{ kind: 'the remedies do not help', message: session.screen.headline }]);
}

export async function stepAndReturn(session: Session): Promise<void> {
  const before = session.screen;
  await session.press('Next step');
  await session.press('Previous step');
  // A seek can stop between two steps. Previous step then returns to the start of the same step.
  const isBetweenSteps = session.seekResults.some((each) => isSame(each, before, 'position'));
  const aspects = isBetweenSteps ? (['screen', 'steps'] as const) : undefined;
  session.report(compareScreens('Previous step', before, session.screen, aspects));
}

async function answerAndReadMore(session: Session): Promise<void> {
  for (let k = 0; k < MAX_QUESTION_STEPS && !session.offers(DEPTH_LINK); k++) {
    if (!session.screen.isPlaying) await session.press(SUGGESTED_ACTION);
    if (session.screen.isPlaying) await wait(session, QUESTION_PLAYBACK_MS);
  }
  await session.press(DEPTH_LINK);
}

/** Close must return to the very screen that the course covered. */
async function visitCourse(session: Session, reloads: boolean): Promise<void> {
  const before = session.screen;
  if (session.offers('Contents')) await session.press('Contents');
  // Following any link ends a tour.
  else if (before.tourCaption) return;
  else await follow(session, '#q=course');
  if (reloads) await session.reload();
  await session.press('Close');
  session.report(compareScreens('closing the course', before, session.screen));
}

const QUESTION_STEP = new RegExp(`^Predict: |^${SUGGESTED_ACTION}$`);

const canStepInQuestion: Precondition = (session) =>
  session.screen.kind === 'question' && !session.screen.isPlaying && session.offers(QUESTION_STEP);

async function stepQuestionAndReturn(session: Session, choice: number): Promise<void> {
  const before = session.screen;
  await session.press(QUESTION_STEP, choice);
  if (session.screen.isPlaying) await wait(session, QUESTION_PLAYBACK_MS);
  // The sandbox has no steps, and in a puzzle, Previous step undoes a move.
  if (!session.offers('Previous step') || session.offers('Start over')) return;
  await session.press('Previous step');
  session.report(compareScreens('Previous step', before, session.screen));
}

async function goHome(session: Session): Promise<void> {
  await session.press(/^Redoscope/);
  const { kind, place } = session.screen;
  if (kind !== 'first screen')
    session.report([{ kind: 'the logo does not lead home', message: `${kind} ${place}` }]);
}

async function followTitledLink(session: Session): Promise<void> {
  const { link } = session.screen;
  // The short link of a practice problem or an edited log has no title.
  if (['practice', 'log'].includes(session.screen.kind)) return;
  const decoded = decodeLink(link);
  if (!decoded.ok) throw new Error(decoded.problem);
  const simple = /&simple=1/.exec(link)?.[0] ?? '';
  const titled = encodeLink({ ...decoded.value.link, title: LINK_TITLE }) + simple;
  await follow(session, titled, 'a link to this moment with a title');
  const { kind, place, text } = session.screen;
  if (!text.includes(LINK_TITLE))
    session.report([{ kind: `a link’s title is not shown (${kind})`, message: place }]);
}

async function openAddressAfresh(session: Session): Promise<void> {
  const { driver } = session;
  await session.perform('copy the address to a new tab', () => driver.waitForAddress());
  const { screen } = session;
  const opened = await driver.readInNewTab(screen.address);
  // During playback, the address is allowed to lag.
  const aspects = screen.isPlaying ? (['screen'] as const) : undefined;
  session.report(compareScreens('copied address', screen, opened, aspects));
}

const canStepOn: Precondition = (session) =>
  isStepping(session.screen) && session.offers('Next step');

const STEP_FORWARD = command(
  70,
  offers(STEP),
  fc.integer({ min: 1, max: 4 }),
  async (session, presses) => {
    for (let k = 0; k < presses; k++) await session.press(STEP);
  },
);

const PLAY = command(
  24,
  hasPlayback,
  fc.tuple(fc.constantFrom(300, 700, 1_500), fc.boolean()),
  async (session, [ms, pauses]) => {
    await session.press('Play');
    // An incident simulates thousands of events per second of playback.
    const { isPlaying, kind } = session.screen;
    if (isPlaying) await wait(session, kind === 'incident' ? 200 : ms);
    if (pauses) await session.press('Pause');
  },
);

const isLive = offers('Step through a write');
const QUORUMS = QUORUM_OPTIONS.map(([label]) => label);
/** “book” is also the old value of many rows. */
const WORDS = ['plum', 'book', `<b>'"&`, 'שלום', '👩‍👩‍👧é', 'WWWWWWWWWW'];

const chooseQuorum = (session: Session, rule: string): Promise<void> =>
  session.perform(`choose the quorum ${rule}`, () => session.driver.selectQuorum(rule));

const LONG_COMMANDS = [
  command(24, isLive, fc.tuple(fc.constantFrom(...WORDS), fc.option(fc.nat(5))), writeAndReadBack),
  command(3, isLive, fc.boolean(), failOverOnOtherNodes),
  command(4, isLive, fc.nat(17), killAndWatch),
  command(
    6,
    isLive,
    fc.tuple(
      fc.constantFrom(1, 1, 2, 14),
      fc.constantFrom(1_500, 5_000, 9_000, 20_000),
      fc.option(fc.nat(15), { freq: 2 }),
    ),
    addReplicasAndRead,
  ),
];

const RUN_COMMANDS = [
  ...LONG_COMMANDS,
  press(12, /^(Look inside|Open page|Close) /),
  STEP_FORWARD,
  press(16, 'Previous step'),
  command(20, canStepOn, none, stepAndReturn),
  command(20, canStepOn, none, stepToOutcome),
  command(20, isStuck, none, followRemedies),
  press(30, /^Kill [ABC]\d$/),
  command(12, offers('Kill A1'), fc.constantFrom(1, 2), async (session, number) => {
    for (const zone of 'ABC') await session.press(`Kill ${zone}${number}`);
  }),
  press(8, /^Kill (the (old )?writer|Writer|.*R\d)/),
  press(6, /^Kill Availability Zone/),
  press(6, ADD_REPLICA),
  command(30, offers(STEP), fc.array(fc.nat(999), { maxLength: 7 }), killBetweenSteps),
  press(40, DROP),
  command(
    30,
    offers(STEP),
    fc.array(fc.nat(999), { minLength: 1, maxLength: 6 }),
    dropBetweenSteps,
  ),
  command(4, offers('Step through a write'), fc.nat(11), killWaitAndUndo),
  press(3, new RegExp(`^${SEARCH_PREFIX}(${STILL_DEMONSTRATIONS.join('|')}|lost-packet)$`)),
  command(
    40,
    ({ screen }) => screen.kind === 'question' && isStepName(screen.place),
    fc.nat(3),
    showChapterSteps,
  ),
  press(30, /^Restart /),
  press(60, /^Answer: /),
  press(60, /^(Show me|Try another)$/),
  press(8, /^Back to the (question|contents)$/),
  press(16, 'Undo'),
  press(8, 'Pause'),
  press(6, /^Back to (live|the Lab|[A-Z].*)$/),
  press(10, SUGGESTED_ACTION),
  press(40, /^Predict: /),
  command(30, canStepInQuestion, fc.nat(3), stepQuestionAndReturn),
  PLAY,
  command(10, hasPlayback, fc.integer({ min: -30, max: 30 }), async (session, tenthsOfMs) => {
    const timeUs = Math.max(0, session.screen.position.timeUs + 100 * tenthsOfMs);
    await session.perform(`seek to ${timeUs} µs`, () => session.driver.seek(timeUs));
    session.seekResults.push(session.screen);
  }),
  command(10, offers('Write quorum'), fc.constantFrom(...QUORUMS), chooseQuorum),
];

/** The ways to leave the first screen. */
const DEPARTURES = [
  followOneOf(
    4,
    PRACTICE_NAMES.flatMap((name) => [1, 7, 9].map((seed) => `#q=${name}&seed=${seed}`)),
  ),
  followOneOf(3, ['#q=log', '#q=log&example=figure-3', '#q=vdl', '#q=lose']),
  press(6, 'All tools'),
  command(3, offers('Contents'), fc.nat(43), async (session, choice) => {
    await session.press('Contents');
    await session.press(/^Lessons of /, choice);
    await session.press(LESSON_TITLE, choice);
  }),
  followOneOf(7, QUESTION_NAMES.map((name) => `#q=${name}`).toSpliced(1, 0, '#q=copies')),
  followOneOf(2, ['#q=incidents', '#q=drill', '#q=answers', '#q=own', '#q=course']),
  followOneOf(
    1,
    INCIDENT_NAMES.map((name) => `#q=${name}`),
  ),
  followOneOf(2, [
    ...CHAPTERS.map(({ id }) => `#ch=${id}`),
    ...PUZZLES.map(({ id }) => `#ch=s15.${id}`),
  ]),
];

const NAVIGATION_COMMANDS = [
  ...DEPARTURES,
  press(12, 'Fewer tools'),
  press(20, new RegExp(`^(${VIEW_TABS.map(({ title }) => title).join('|')})$`)),
  press(2, /^(Incidents|All incidents)$/),
  command(5, ({ screen }) => screen.kind !== 'course', fc.boolean(), visitCourse),
  press(10, /^(Close|Reset progress)$/),
  press(6, /^Escape$|\?$/),
  press(10, 'Next'),
  command(8, ({ screen }) => screen.kind !== 'first screen', none, goHome),
  command(16, ({ screen }) => screen.kind === 'question', none, answerAndReadMore),
  command(3, always, none, followTitledLink),
  ...([-1, 1] as const).map((direction) =>
    command(
      24,
      (session) => session.adjacentEntry(direction) !== undefined,
      none,
      (session) => session.traverse(direction),
    ),
  ),
  command(12, always, none, (session) => session.reload()),
  command(6, always, none, openAddressAfresh),
  command(14, always, fc.nat(4), followOwnTour),
  command(40, offers(TOUR_MOVE), fc.nat(5), (session, choice) => {
    const names = session.find(TOUR_MOVE).toSorted();
    return moveInTour(session, names[choice % names.length]!);
  }),
  press(8, /^(Leave tour|Explore from here)$/),
];

export const sequenceOf = (commands: readonly fc.WeightedArbitrary<Command>[]) =>
  fc.commands([fc.oneof(...commands)], { maxCommands: MAX_COMMANDS, size: 'max' });

/** Generates a sequence of the given commands and all the general ones. */
export const mixedWithOthers = (commands: readonly fc.WeightedArbitrary<Command>[]) =>
  sequenceOf([...commands, ...RUN_COMMANDS, ...NAVIGATION_COMMANDS]);

/** Starts on the first screen, with each quorum in turn. */
function openingCommand(seed: number): fc.Arbitrary<Command> {
  const quorum = Math.floor(Math.abs(seed) / 4) % QUORUMS.length;
  return fc.oneof(STEP_FORWARD, PLAY, ...LONG_COMMANDS).map((first) => ({
    check: always,
    async run(session, driver) {
      if (quorum > 0) await chooseQuorum(session, QUORUMS[quorum]!);
      await first.run(session, driver);
    },
  }));
}

/**
 * Generates a seed's first command and the rest. Most seeds stay near the first screen, which is the
 * cheapest to simulate. One in eight starts elsewhere, and one in eight keeps changing screens.
 */
export function commandSequence(seed: number): fc.Arbitrary<[Command, Iterable<Command>]> {
  const navigationFactor = seed % 8 === 0 ? 4 : 1;
  return fc.tuple(
    seed % 4 === 0 ? fc.oneof(...DEPARTURES) : openingCommand(seed),
    sequenceOf([
      ...RUN_COMMANDS,
      ...NAVIGATION_COMMANDS.map((each) => ({ ...each, weight: each.weight * navigationFactor })),
    ]),
  );
}

/** Generates a sequence that starts with a kill, a few steps into the lesson at `fragment`. */
export function lessonSequence(fragment: string): ReturnType<typeof commandSequence> {
  const stepOn = async (session: Session, choices: readonly number[]): Promise<void> => {
    for (const choice of choices) {
      await session.press(QUESTION_STEP, choice);
      if (session.screen.isPlaying) await wait(session, QUESTION_PLAYBACK_MS);
    }
  };
  const steps = fc.array(fc.nat(3), { minLength: 1, maxLength: 4 });
  const opening = command(
    1,
    always,
    fc.tuple(steps, fc.nat(999), steps),
    async (session, [before, victim, after]) => {
      await follow(session, fragment);
      await stepOn(session, before);
      await session.press(/^Kill /, victim);
      await stepOn(session, after);
    },
  );
  // Most other commands apply only to the first screen.
  const inLesson = [
    command(400, canStepInQuestion, steps, stepOn),
    command(200, canStepInQuestion, fc.nat(3), stepQuestionAndReturn),
    press(400, /^(Kill|Restart) /),
  ];
  return fc.tuple(opening.arbitrary, mixedWithOthers(inLesson));
}
