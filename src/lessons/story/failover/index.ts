/** Crashes the writer, and shows that its successor replays no log (SIGMOD'17 §4.3). */
import { seconds } from '../../../sim/engine/time.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { untilNote } from '../../kit/pause-conditions.ts';
import type { Question, QuestionCaption, QuestionMoment } from '../../kit/question.ts';
import { sixCopiesRun } from '../../kit/six-copies-run.ts';

const RUN = sixCopiesRun({ workload: { on: false } });

function caption({ view }: QuestionMoment): QuestionCaption | null {
  const writer = currentWriter(view);
  if (writer?.state !== 'open') return null;
  if (writer.id !== 'W')
    return {
      id: 'faster.open',
      claim: { hasReopened: true },
      headline: 'The new writer has replayed nothing.',
      detail: 'It only asked storage where the log ends.',
      subject: { parts: [`machine:${writer.id}`], phrase: 'The new writer' },
      isAnswered: true,
    };
  const until = { ...untilNote('volume-opened', seconds(30)), rateUs: seconds(6) };
  return {
    id: 'faster.start',
    claim: { writer: 'W' },
    headline: 'What must a new writer do before it opens?',
    detail: 'MySQL must replay its log.',
    subject: { parts: ['machine:R1'], phrase: 'a new writer' },
    action: { label: 'Crash the writer', acts: [{ op: 'crash', target: 'W' }], until },
  };
}

/** The question "Why is failover faster?" */
export const question: Question = {
  steps: ['Crash', 'Recovery'],
  isGuided: true,
  opening: () => ({ run: RUN, at: { timeUs: 1_000, n: 0 }, rateUs: 1_000 }),
  caption,
  createRenderer: (measure) => createQuestionRenderer(measure, () => ({})),
};
