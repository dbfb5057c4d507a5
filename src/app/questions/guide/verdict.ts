import type {
  Question,
  QuestionCaption,
  QuestionMoment,
  TimedNote,
} from '../../../lessons/questions/question.ts';
import { deepEqual } from '../../../scenario/json-values.ts';
import type { RunPlayer } from '../../run/run-player.ts';

export interface Verdict {
  readonly kind: 'right' | 'wrong' | 'untested';
  readonly text: string;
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

/** Compares a prediction with what the run did. Returns null while the test is still under way. */
export function judge(
  question: Question,
  choice: number,
  {
    moment,
    caption,
  }: { readonly moment: QuestionMoment; readonly caption: QuestionCaption | null },
  player: RunPlayer,
): Verdict | null {
  const predicted = question.prediction?.choices[choice];
  const isFirstRun = deepEqual(question.opening(moment.run)?.run, question.opening()?.run);
  if (!predicted || !isFirstRun) return null;
  const observed = question.prediction?.observe(notesSoFar(player), moment);
  if (observed === predicted) return { kind: 'right', text: `You were right: “${predicted}”.` };
  if (observed)
    return { kind: 'wrong', text: `You predicted “${predicted}”. Result: “${observed}”.` };
  return caption?.action && !caption.isAnswered
    ? null
    : { kind: 'untested', text: 'This run has not tested your prediction.' };
}
