import { countLessons } from '../../lessons/course/outline.ts';
import { type LessonName, questionNumber } from '../../lessons/questions/names.ts';
import { questionRowOf } from '../../lessons/questions/question-text.ts';
import styles from '../frame/button.module.css';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';

/** Leads from the questions about quorums to the screen that lets the reader test them. */
export function LoseLink({ from }: { readonly from: LessonName }) {
  const { questions } = usePage();
  const isEmbedded = useIsEmbedded();
  if (isEmbedded || (from !== 'quorum' && from !== 'three')) return null;
  return (
    <button
      type="button"
      className={styles['link']}
      onClick={() => void questions.open('lose', true)}
    >
      Try to lose a write
    </button>
  );
}

/** Offers an answered question's chapters, puzzles and practice. */
export function QuestionLessons({ name }: { readonly name: LessonName }) {
  const { questions, store, practice: controller } = usePage();
  const row = questionRowOf(name);
  const isEmbedded = useIsEmbedded();
  if (!row || isEmbedded) return null;
  // A sequel offers the practice itself, once it has taught the rule.
  const practice = row.sequel ? undefined : row.practice;
  return (
    <>
      {row.chapters.length > 0 ? (
        <button
          type="button"
          className={styles['link']}
          onClick={() => store.getState().openCourse(`${questionNumber(name)}`)}
        >
          {countLessons({ ...row, puzzles: [] })}
        </button>
      ) : null}
      {practice ? (
        <button
          type="button"
          className={styles['link']}
          onClick={() => {
            controller.setOrigin(practice, row.name);
            void questions.open(practice);
          }}
        >
          Practice
        </button>
      ) : null}
    </>
  );
}
