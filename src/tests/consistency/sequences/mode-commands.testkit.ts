/** Sequences that cross the modes: the sandbox at both sizes, steps, the replay, lessons, Compare and tours. */
import * as fc from 'fast-check';
import { DATABASE_SIZES } from '../../../app/run/database-size.ts';
import { HOME_FRAGMENT } from '../../../app/url/fragment.ts';
import { compareScreens, STEP } from './checks.testkit.ts';
import {
  command,
  type commandSequence,
  follow,
  offers,
  press,
  sequenceOf,
  stepAndReturn,
} from './commands.testkit.ts';
import { SUGGESTED_ACTION, WATCH } from './driver.testkit.ts';
import type { Session } from './session.testkit.ts';
import { followOwnTour } from './tour-actions.testkit.ts';

const WORDS = ['plum', 'mango'];
/** These play for only a few simulated milliseconds. */
const LESSONS = ['#q=your-write', '#q=quorum', '#q=row', '#q=page'];
const MAX_STEPS_TO_RESULT = 14;
const KILL_NODE = /^Kill [ABC]\d$/;

const always = (): boolean => true;
const isInSandbox = ({ screen }: Readonly<Session>): boolean => screen.kind === 'first screen';
const canStepBackAndForth = (session: Readonly<Session>): boolean =>
  session.offers('Next step') && (!!session.screen.isReplay || session.screen.place === 'compare');

async function experiment(
  session: Session,
  [size, word, victim]: readonly [string, string, number],
) {
  await session.press(size);
  await session.press(KILL_NODE, victim);
  if (!session.offers('Step through a write')) return;
  await session.perform(`type “${word}”`, () => session.driver.typeWord(word));
  if (victim % 2 === 0) return;
  await session.press('Step through a write');
  await session.press(/^Back to live$/);
}

async function stepToResult(session: Session): Promise<void> {
  for (let k = 0; k < MAX_STEPS_TO_RESULT; k++) await session.press('Next step');
  const { headline, isInPassingOutage } = session.screen;
  if (session.offers('Next step') || isInPassingOutage)
    session.report([{ kind: 'the steps do not end on a result', message: headline }]);
}

/** A replay's last step leads out of it, to the summary. */
async function nextAndBack(session: Session): Promise<void> {
  const before = session.screen;
  await session.press('Next step');
  if (before.isReplay !== session.screen.isReplay) return;
  await session.press('Previous step');
  if (!before.isPlaying) session.report(compareScreens('Previous step', before, session.screen));
}

async function raceAndKill(session: Session, [steps, victim]: readonly [number, number]) {
  await session.press('10 GB');
  await session.press('All tools');
  await session.press('Compare');
  if (!session.offers(/^Race /)) return;
  await session.press(/^Race /);
  for (let k = 0; k < steps; k++) await session.press('Next step');
  await session.press(victim % 2 === 0 ? /^Kill .*(primary|writer)/ : /^Kill /, victim);
  if (session.offers('Next step')) await nextAndBack(session);
  await stepToResult(session);
}

async function watchReplay(session: Session, stepsToEnd: boolean): Promise<void> {
  await session.press(WATCH);
  if (!session.screen.isReplay) return;
  await nextAndBack(session);
  if (stepsToEnd) await stepToResult(session);
}

async function takeLesson(session: Session, [fragment, steps]: readonly [string, number]) {
  await follow(session, fragment);
  for (let k = 0; k < steps; k++) await session.press(SUGGESTED_ACTION);
}

/** Stands for a friend's link, which can hold another word or another experiment. */
async function followEarlierLink(session: Session, choice: number): Promise<void> {
  const links = [...session.links];
  await follow(session, links[choice % links.length] ?? HOME_FRAGMENT, 'an earlier link');
}

const EXPERIMENT = command(
  30,
  isInSandbox,
  fc.tuple(fc.constantFrom(...DATABASE_SIZES), fc.constantFrom(...WORDS), fc.nat(11)),
  experiment,
);

const MODE_COMMANDS = [
  EXPERIMENT,
  command(12, isInSandbox, fc.tuple(fc.nat(7), fc.nat(19)), raceAndKill),
  command(20, offers(WATCH), fc.boolean(), watchReplay),
  command(10, always, fc.tuple(fc.constantFrom(...LESSONS), fc.nat(2)), takeLesson),
  command(12, always, fc.nat(2), followOwnTour),
  command(10, always, fc.nat(99), followEarlierLink),
  command(10, canStepBackAndForth, fc.constant(null), nextAndBack),
  command(
    10,
    (session) => isInSandbox(session) && !session.screen.isReplay && session.offers('Next step'),
    fc.constant(null),
    stepAndReturn,
  ),
  command(10, always, fc.constant(null), (session) => session.reload()),
  command(6, always, fc.constantFrom(-1, -1, 1), (session, direction) =>
    session.traverse(direction),
  ),
  press(10, STEP),
  press(10, KILL_NODE),
  press(10, /^(10 GB|1 TB)$/),
  press(8, 'Undo'),
  press(12, 'Redoscope'),
  press(12, /^(Leave tour|Fewer tools)$/),
];

/** Every sequence starts with an experiment, which the rest must not lose. */
export const modeSequence = (): ReturnType<typeof commandSequence> =>
  fc.tuple(EXPERIMENT.arbitrary, sequenceOf(MODE_COMMANDS));
