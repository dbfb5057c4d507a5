import { countLessons, practiceOf, unitOf } from '../../lessons/course/outline.ts';
import { type LessonName, questionNumber } from '../../lessons/questions/names.ts';
import { usePage } from '../kit/hooks/page.ts';
import styles from '../landing/landing.module.css';

/** Offers an answered question's chapters, puzzles and practice. */
export function QuestionLessons({ name }: { readonly name: LessonName }) {
  const { questions, store, practice: controller } = usePage();
  const unit = unitOf(name);
  if (!unit) return null;
  const practice = practiceOf(unit);
  return (
    <>
      {unit.chapters.length > 0 ? (
        <button
          type="button"
          className={styles['link']}
          onClick={() => store.getState().openCourse(`${questionNumber(name)}`)}
        >
          {countLessons({ ...unit, puzzles: [] })}
        </button>
      ) : null}
      {practice ? (
        <button
          type="button"
          className={styles['link']}
          onClick={() => {
            controller.setOrigin(practice, unit.question);
            void questions.open(practice);
          }}
        >
          Practice
        </button>
      ) : null}
    </>
  );
}
