import { courseLink } from '../../app/course/course-rows.ts';
import type { QuestionIcon } from '../../graphics/scene/lesson-diagrams/question-glyphs.ts';
import type { LessonName } from '../../lessons/names.ts';
import { TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { usePage } from '../kit/hooks/page.ts';
import styles from './course.module.css';
import { LessonLink } from './lesson-link.tsx';
import { QuestionGlyph } from './question-glyph.tsx';

export function AfterTheStory() {
  const page = usePage();
  const activity = (name: LessonName, icon: QuestionIcon, title: string, detail: string) => (
    <LessonLink lesson={courseLink(page, name)}>
      <QuestionGlyph name={icon} />
      <b>{title}</b> {detail}
    </LessonLink>
  );
  const terabyte = {
    title: 'Try a 1 TB database',
    fragment: TERABYTE_FRAGMENT,
    open: () => page.sizes.open('1 TB'),
  };
  return (
    <section className={styles['part']}>
      <h3>What next?</h3>
      <div className={styles['activities']}>
        <LessonLink lesson={terabyte}>
          <QuestionGlyph name="row" />
          <b>{terabyte.title}</b> Watch 48 nodes share the data.
        </LessonLink>
        {activity(
          'incidents',
          'writer',
          'Solve an incident',
          'See how applications fail on Aurora.',
        )}
        {activity('own', 'own', 'Run your own SQL', 'Create tables, and kill any machine.')}
        {activity('vdl', 'log', 'Learn the papers’ terms', 'See the SCL, VCL and VDL in a log.')}
      </div>
    </section>
  );
}
