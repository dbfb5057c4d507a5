import type { AppServices } from '../../app/app.ts';
import type { PracticeAddress } from '../../app/practice/practice-address.ts';
import { questionRowOf } from '../../lessons/course/question-text.ts';
import {
  isIncidentName,
  isLogScreen,
  isStepName,
  lessonKindOf,
  TERABYTE_FRAGMENT,
} from '../../lessons/names.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { currentWriter, isDownOrDestroyed } from '../../status/components/nodes.ts';
import { formatList } from '../../text/format.ts';

/**
 * Where a link starts. 'screen' opens the current question, incident or page in its initial state,
 * with a link short enough to read aloud.
 */
export type LinkStart = 'screen' | 'paused' | 'playing' | 'beginning';

type LinkSource = Pick<
  AppServices,
  'links' | 'player' | 'playing' | 'questions' | 'practice' | 'store'
>;

/** A longer list would not fit on one or two lines. */
const MAX_NAMED_NODES = 6;

const isStepping = ({ playing }: LinkSource): boolean => playing.stepSelection.getState() !== null;

function isUntouched(app: LinkSource): boolean {
  const route = app.links.currentRoute();
  const hasDetail =
    route.kind === 'run' && ['open', 'zoom', 'checked'].some((key) => key in route.ui);
  // The first screen has no question, so only the player records that the user has chosen a moment.
  const hasJumped = route.screen.kind === 'first' && !app.player.lastJump().openedAt;
  return app.questions.isAtOpening() && !isStepping(app) && !hasDetail && !hasJumped;
}

/** Prefers the short link, unless it would lose the user's changes, position or current step. */
export const defaultLinkStart = (app: LinkSource): LinkStart =>
  app.questions.shortUrlHash() &&
  (app.store.getState().course !== null || isUntouched(app)) &&
  !app.store.getState().linkTitle
    ? 'screen'
    : 'paused';

/** Names the nodes and instances that are down or destroyed. */
export const downNodeNames = (view: ClusterView): readonly string[] =>
  [...view.hosts, ...view.instances].filter(isDownOrDestroyed).map(({ id }) => {
    if (id !== 'W') return id;
    return currentWriter(view)?.id === id ? 'the writer' : 'the old writer';
  });

/** Describes what the short link opens. */
export function describeScreen({ store, questions }: LinkSource): string {
  const { lesson, course } = store.getState();
  if (course !== null) return 'the course';
  if (questions.shortUrlHash() === TERABYTE_FRAGMENT) return 'the 1 TB database from its start';
  if (isIncidentName(lesson)) return 'this incident from its start';
  if (isStepName(lesson))
    return `this ${lessonKindOf(lesson) === 'puzzle' ? 'puzzle' : 'step'} from its start`;
  return questionRowOf(lesson) ? 'this question from its start' : 'this page';
}

function describeAttempt({ answer, step }: PracticeAddress): string {
  const subject = step > 0 ? 'this step of the solution' : 'this problem';
  return `This link opens ${subject}${answer === null ? '' : ', with your answer and its verdict'}.`;
}

/** Returns one sentence that says what the link opens. */
export function describeLink(app: LinkSource, start: LinkStart): string {
  const { player, store } = app;
  const { hidesTools, lesson, course } = store.getState();
  if (start === 'screen') return `This link opens ${describeScreen(app)}.`;
  if (course !== null) return 'This link opens the course, and includes your current run.';
  const attempt = app.practice.current();
  if (attempt) return describeAttempt(attempt);
  if (hidesTools && isLogScreen(lesson)) return 'This link opens this log, as you see it now.';
  if (hidesTools && lesson === 'drill') {
    const subject = player.run().interventions.length === 0 ? 'report' : 'drill';
    return `This link opens this ${subject}.`;
  }
  if (start === 'beginning') return 'This link opens this run from the beginning.';
  return describeMoment(app, start);
}

function describeMoment(app: LinkSource, start: LinkStart): string {
  const names = downNodeNames(app.player.view());
  const down = names.length > MAX_NAMED_NODES ? `${names.length} nodes` : formatList(names);
  const action =
    start === 'playing'
      ? 'plays from this moment'
      : `opens this ${isStepping(app) ? 'step' : 'moment'}`;
  return `This link ${action}${down ? `, with ${down} down` : ''}.`;
}
