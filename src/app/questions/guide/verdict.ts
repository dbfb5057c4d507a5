import { deepEqual } from '../../../base/json-values.ts';
import { isCrashAct, isRestartAct, pastInterventions } from '../../../lessons/kit/observations.ts';
import type {
  FollowUp,
  Prediction,
  Question,
  QuestionCaption,
  QuestionMoment,
  TimedNote,
} from '../../../lessons/kit/question.ts';
import { withEngine } from '../../../scenario/run.ts';
import { isDropAct } from '../../../sim/aurora/intervention.ts';
import type { RunPlayer } from '../../run/run-player.ts';

export interface Verdict {
  /** A `possible` prediction names a result that the prompt allows, but this run did not have. */
  readonly kind: 'right' | 'possible' | 'wrong' | 'untested';
  readonly text: string;
  readonly explanation?: string | undefined;
}

/** Bounds the work for a run that was left playing. Every question needs far fewer events. */
const MAX_JUDGED_EVENTS = 30_000;

function notesSoFar(player: RunPlayer): readonly TimedNote[] {
  const notes: TimedNote[] = [];
  for (let count = 1; count <= Math.min(player.count(), MAX_JUDGED_EVENTS); count++) {
    const event = player.eventAt(count);
    if (event) for (const note of event.notes) notes.push({ ...note, timeUs: event.timeUs });
  }
  return notes;
}

/** Names the kind of act with which the reader left the planned test, or returns ''. */
function describeOwnActs({ plannedActs = [] }: Prediction, moment: QuestionMoment): string {
  const acts = pastInterventions(moment)
    .map(({ act }) => act)
    .filter((act) => isCrashAct(act) || isRestartAct(act) || isDropAct(act));
  const first = acts.find((act, i) => !deepEqual(act, plannedActs[i]));
  // After the reader's own act, the question may suggest acts that are not in the plan. Only the
  // first unplanned act is therefore certain to be the reader's.
  if (!first) return '';
  if (isDropAct(first)) return 'dropped messages';
  return isCrashAct(first) ? 'kills' : 'restarts';
}

/** True if the run had its result before the latest restart. */
function precedesRestart(
  prediction: Prediction,
  notes: readonly TimedNote[],
  moment: QuestionMoment,
): boolean {
  const timeUs = pastInterventions(moment).findLast(({ act }) => isRestartAct(act))?.at.timeUs;
  if (timeUs === undefined) return false;
  const earlier = notes.filter((note) => note.timeUs <= timeUs);
  return prediction.observe(earlier, { ...moment, view: { ...moment.view, timeUs } }) !== null;
}

/** True if the question has reached its follow-up, and the run has not given the answer away. */
export const isFollowUpDue = (
  followUp: FollowUp,
  moment: QuestionMoment,
  player: RunPlayer,
): boolean => followUp.isDue(moment) && followUp.observe(notesSoFar(player), moment) === null;

function isTestedIn(question: Question, { run }: QuestionMoment): boolean {
  if (question.slideTo) return true;
  const first = question.opening(undefined, question.wordIn?.(run));
  // A link from an earlier release opens the same test with its own engine.
  const [own, usual] = [question.opening(run), first].map(
    (opening) => opening && withEngine(opening.run, run.scenario.config.engine),
  );
  return deepEqual(own, usual);
}

/** `result` is the wording of `observed`, with its caveats. */
function compare(
  { depends }: Prediction,
  predicted: string,
  observed: string,
  result: string,
): Verdict {
  if (predicted === observed) return { kind: 'right', text: `You were right: ${result}` };
  if (predicted === depends?.choice)
    return { kind: 'right', text: `You were right: “${predicted}”. This time: ${result}` };
  return depends?.results.includes(predicted)
    ? { kind: 'possible', text: `This time: ${result} With other timing, you would be right.` }
    : { kind: 'wrong', text: `You predicted “${predicted}”. Result: ${result}` };
}

/** Compares a prediction with what the run did. Returns null while the test is still under way. */
export function judge(
  question: Question,
  prediction: Prediction,
  choice: number,
  {
    moment,
    caption,
  }: { readonly moment: QuestionMoment; readonly caption: QuestionCaption | null },
  player: RunPlayer,
): Verdict | null {
  const predicted = prediction.choices[choice];
  if (!predicted || !isTestedIn(question, moment)) return null;
  const notes = prediction.ignoresNotes ? [] : notesSoFar(player);
  const observed = prediction.observe(notes, moment);
  const ownActs = describeOwnActs({ ...question.prediction, ...prediction }, moment);
  if (!observed) {
    if (caption?.action && !caption.isAnswered) return null;
    const subject = ownActs ? `With your own ${ownActs}, this run` : 'This run';
    return { kind: 'untested', text: `${subject} has not tested your prediction.` };
  }
  const isOver = prediction.isTemporary && precedesRestart(prediction, notes, moment);
  const caveat = ownActs && ` This run includes your own ${ownActs}.`;
  const result = `“${observed}”${isOver ? ', before the restart' : ''}.${caveat}`;
  const explanation = prediction.explanations?.[choice];
  return { ...compare(prediction, predicted, observed, result), explanation };
}
