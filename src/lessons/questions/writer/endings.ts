import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { formatList } from '../../../text/format.ts';
import type { CaptionText, QuestionCaption, QuestionMoment, QuestionOption } from '../question.ts';
import { CRASH_MOMENTS, replayAt } from './crash-moments.ts';
import { lastCommit, type RecoveryProgress } from './recovery-progress.ts';

/** Links store the indexes of the endings that the reader has seen, so the order must not change. */
const ENDINGS = ['lost', 'survived', 'committed'] as const;
type Ending = (typeof ENDINGS)[number];

const REMAINING_TEXTS = [
  'You have seen all three endings.',
  'One ending remains.',
  'Two endings remain.',
];

function endingText(ending: Ending, lsn: Lsn, progress: RecoveryProgress): CaptionText {
  if (ending === 'committed')
    return {
      headline: 'The write committed, and it is still there.',
      detail: 'A commit waits for a write quorum, which overlaps every read quorum.',
    };
  if (ending === 'survived')
    return {
      headline: 'The write survived, but was never confirmed.',
      detail: 'Recovery found its commit record. The client must check before it retries.',
    };
  const hosts = progress.hostsWith(({ first, last }) => first <= lsn && lsn <= last);
  return {
    headline: 'The write is lost, but was never confirmed.',
    detail:
      hosts.length > 0
        ? `Recovery cut the log before it, and annulled (discarded) its records on ${formatList(hosts)}.`
        : 'Its commit record reached no disk, so recovery could not keep it.',
  };
}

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
      label: seen.includes(i) ? `Seen: ${ENDINGS[i]}` : crash.label,
      isDone: seen.includes(i),
      opensRun: { ...replayAt(crash), sliderSteps: seen },
    }),
  );
  const { headline, detail } = endingText(ending, commit.lsn, progress);
  return {
    headline,
    detail: `${detail} ${REMAINING_TEXTS[ENDINGS.length - seen.length]}`,
    options,
    isAnswered: true,
  };
}
