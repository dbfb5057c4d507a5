import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { formatList } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import { WRITE_OUTCOME } from '../../captions/library/outcome.ts';
import type {
  CaptionText,
  QuestionCaption,
  QuestionMoment,
  QuestionOption,
} from '../../kit/question.ts';
import { valueRead } from '../../story/word-requests.ts';
import { wordAt } from '../../story/word-run.ts';
import { CRASH_MOMENTS, replayAt } from './crash-moments.ts';
import { lastCommit, type RecoveryProgress } from './recovery-progress.ts';

/** Links store the indexes of the endings that the reader has seen, so the order must not change. */
const ENDINGS = ['lost', 'survived', 'committed'] as const;
type Ending = (typeof ENDINGS)[number];
const ENDING_LABELS = ['discarded', 'survived', 'committed'];

const REMAINING_TEXTS = [
  'You have seen all three endings.',
  'One ending remains.',
  'Two endings remain.',
];

function endingText(
  ending: Ending,
  lsn: Lsn,
  progress: RecoveryProgress,
  word: string | null,
): CaptionText {
  const [isKept, isConfirmed] = [ending !== 'lost', ending === 'committed'];
  const text = {
    ...WRITE_OUTCOME.caption({ word, isKept, isConfirmed }),
    id: `writer.${ending}`,
    claim: { lastCommit: { isAnnulled: !isKept, isConfirmed } },
  };
  if (isConfirmed)
    return {
      ...text,
      detail: 'A commit waits for a write quorum, which overlaps every read quorum.',
    };
  const hosts = progress.hostsWith(({ first, last }) => first <= lsn && lsn <= last);
  if (isKept || hosts.length === 0) return text;
  return { ...text, detail: `Recovery annulled this write on ${formatList(hosts)}.` };
}

/** True until the reader has read the row back, which is the evidence for the ending. */
export const awaitsReadBack = (moment: QuestionMoment): boolean => valueRead(moment) === undefined;

/** Returns the caption for a recovered volume, or null if no write came before the crash. */
export function endingCaption(
  progress: RecoveryProgress,
  moment: QuestionMoment,
): QuestionCaption | null {
  const commit = lastCommit(moment);
  if (!commit) return null;
  const kept = commit.isConfirmed ? 'committed' : 'survived';
  const ending = isRecordAnnulled(moment.view, commit.lsn) ? 'lost' : kept;
  const seen = ENDINGS.flatMap((each, i) =>
    each === ending || moment.sliderSteps.includes(i) ? i : [],
  );
  const options = CRASH_MOMENTS.map(
    (crash, i): QuestionOption => ({
      label: seen.includes(i) ? `Seen: ${ENDING_LABELS[i]}` : crash.label,
      isDone: seen.includes(i),
      opensRun: { ...replayAt(moment.run, crash), sliderSteps: seen },
    }),
  );
  const value = valueRead(moment);
  const text = endingText(ending, commit.lsn, progress, value ? wordAt(moment) : null);
  const result = value ? `Your query returns ${quoteWord(value)}. ` : '';
  return {
    ...text,
    step: 'Result',
    claim: { ...text.claim, ...(value && { valueRead: value }) },
    detail: `${result}${text.detail} ${REMAINING_TEXTS[ENDINGS.length - seen.length]}`,
    options,
    isAnswered: true,
  };
}
