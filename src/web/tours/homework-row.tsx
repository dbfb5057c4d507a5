/** The tour bar's row for practice problems: the reader's progress, or a student's answers and total. */
import type {
  AnsweredProblem,
  Detour,
  Homework,
  HomeworkStatus,
} from '../../app/tours/homework.ts';
import type { TourPlayer } from '../../app/tours/tour-player.ts';
import styles from './tour-bar.module.css';
import { TourLink } from './tour-link.tsx';

const MARKS = { right: '✓', wrong: '×', 'not answered': '–' };

const DETOUR_TEXTS: Readonly<Record<Detour, string>> = {
  'changed log': 'An answer to a changed log does not count.',
  'log editor': 'An answer in the editor does not count.',
  'other problem': 'This problem is extra, and does not count.',
};

const hasRow = (status: HomeworkStatus | null) =>
  status?.current || status?.isSubmission || status?.problems.some(({ answer }) => answer);

function summaryOf({ problems, sheet, isSubmission, isSaved }: HomeworkStatus): string {
  const total = `${problems.filter(({ isRight }) => isRight).length} of ${problems.length} right`;
  if (isSubmission) return `Shared answers: ${total}`;
  const answered = `${Object.keys(sheet.answers).length} of ${problems.length} answered`;
  return isSaved ? answered : `${answered}. This browser is not storing them.`;
}

function Answer({
  index,
  answer,
  isRight,
  tours,
}: AnsweredProblem & Pick<HomeworkRowProps, 'tours'>) {
  const verdict = answer === null ? 'not answered' : isRight ? 'right' : 'wrong';
  const given = answer?.replaceAll('-', ', ');
  return (
    <button
      type="button"
      className={styles['answer']}
      aria-label={`Moment ${index + 1}: ${given ? `${given}, ` : ''}${verdict}`}
      data-verdict={verdict}
      onClick={() => tours.go(index)}
    >
      {`${index + 1}: ${given ?? verdict} ${MARKS[verdict]}`}
    </button>
  );
}

/** Wraps the action of a link that the action removes. */
const thenFocusHeadline = (action: () => void) => (): void => {
  action();
  document.getElementById('headline')?.focus();
};

interface HomeworkRowProps {
  readonly homework: Homework;
  readonly status: HomeworkStatus;
  readonly detour: Detour | null | undefined;
  readonly tours: TourPlayer;
  onShare(): void;
}

export function HomeworkRow({ homework, status, detour, tours, onShare }: HomeworkRowProps) {
  const { isSubmission, sheet, problems, current } = status;
  const canReset = detour === 'changed log';
  const hasAnswers = Object.keys(sheet.answers).length > 0;
  const reset = canReset && (
    <TourLink onClick={thenFocusHeadline(() => homework.reopen())}>Reset the log</TourLink>
  );
  return (
    <div
      className={styles['homework']}
      hidden={!hasRow(status)}
      data-unanswered={isSubmission || canReset || hasAnswers ? undefined : ''}
    >
      <b role="status">{detour ? DETOUR_TEXTS[detour] : summaryOf(status)}</b>
      {isSubmission ? (
        <>
          {sheet.seed !== null && (
            <bdi className={styles['seed']} translate="no">{`Seed: ${sheet.seed}`}</bdi>
          )}
          <div className={styles['answers']}>
            {problems.map((each) => (
              <Answer key={each.index} {...each} tours={tours} />
            ))}
          </div>
          {reset}
          <TourLink onClick={() => tours.closeSubmission()}>Close answers</TourLink>
        </>
      ) : (
        <>
          {reset}
          {!detour && !!current?.answer && (
            <TourLink onClick={thenFocusHeadline(() => homework.clearAnswer())}>
              Clear answer
            </TourLink>
          )}
          {hasAnswers && <TourLink onClick={onShare}>Share my answers</TourLink>}
        </>
      )}
    </div>
  );
}
