import { courseLink } from '../../app/course/course-rows.ts';
import type { QuestionIcon } from '../../graphics/scene/lesson-diagrams/question-glyphs.ts';
import type { LessonName } from '../../lessons/names.ts';
import { TERABYTE_FRAGMENT } from '../../lessons/names.ts';
import { usePage } from '../kit/hooks/page.ts';
import styles from './course.module.css';
import { LessonLink } from './lesson-link.tsx';
import { QuestionGlyph } from './question-glyph.tsx';

interface Activity {
  readonly name: LessonName;
  readonly icon: QuestionIcon;
  readonly title: string;
  readonly detail: string;
}

const AFTER_THE_STORY: readonly Activity[] = [
  {
    name: 'incidents',
    icon: 'writer',
    title: 'Solve an incident',
    detail: 'See how applications fail on Aurora.',
  },
  {
    name: 'own',
    icon: 'own',
    title: 'Run your own SQL',
    detail: 'Create tables, and kill any machine.',
  },
  {
    name: 'vdl',
    icon: 'log',
    title: 'Learn the papers’ terms',
    detail: 'See the SCL, VCL and VDL in a log.',
  },
];

export function AfterTheStory() {
  const page = usePage();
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
        {AFTER_THE_STORY.map(({ name, icon, title, detail }) => (
          <LessonLink key={name} lesson={courseLink(page, name)}>
            <QuestionGlyph name={icon} />
            <b>{title}</b> {detail}
          </LessonLink>
        ))}
      </div>
    </section>
  );
}
