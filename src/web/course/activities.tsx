import { screenLesson } from '../../app/course/course-rows.ts';
import { usePage } from '../kit/hooks/page.ts';
import styles from './course.module.css';
import { LessonLink } from './lesson-link.tsx';
import { QuestionGlyph } from './question-glyph.tsx';

const ACTIVITIES = [
  { name: 'lose', title: 'Try to lose a write', detail: 'Choose who gets it, and who replies.' },
  { name: 'log', title: 'Your own log', detail: 'Leave gaps, and see what is durable.' },
  { name: 'own', title: 'Try your own', detail: 'Send SQL, and kill any machine.' },
] as const;

/** The screens on which the reader experiments freely. */
export function Activities() {
  const page = usePage();
  return (
    <section className={styles['part']}>
      <h3>Experiment</h3>
      <div className={styles['activities']}>
        {ACTIVITIES.map(({ name, title, detail }) => (
          <LessonLink key={name} lesson={screenLesson(page, name)}>
            <QuestionGlyph name={name} />
            <b>{title}</b> {detail}
          </LessonLink>
        ))}
      </div>
    </section>
  );
}
