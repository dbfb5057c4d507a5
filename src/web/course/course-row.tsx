import { type CourseLink, courseRow, nextPart } from '../../app/course/course-rows.ts';
import { PART_DEPTHS, type PartDepths } from '../../lessons/course/depths.ts';
import { isRowExpanded, toggleSection } from '../../lessons/course/expanded-rows.ts';
import { questionRowOf } from '../../lessons/course/question-text.ts';
import { buttonClass } from '../frame/button-class.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { Icon } from '../kit/icon.tsx';
import styles from './course.module.css';
import { LessonLink } from './lesson-link.tsx';
import { QuestionGlyph } from './question-glyph.tsx';

/** One part of the story, with its depths and exercises under it. */
export function CourseRow({ row }: { readonly row: PartDepths }) {
  const page = usePage();
  const list = useAppState((state) => state.course ?? '');
  const { seen } = useAppState((state) => state.settings);
  const isNext = useAppState(nextPart) === row.part;
  const { part, depths, exercises } = courseRow(page, row);
  const isExpanded = isRowExpanded(list, row);
  const icon = questionRowOf(row.part)?.icon;
  const titleId = `course-${row.part}`;
  return (
    <li className={styles['row']}>
      {icon ? <QuestionGlyph name={icon} /> : null}
      <LessonLink
        id={titleId}
        className={styles['question']}
        lesson={part}
        aria-current={isNext ? 'step' : undefined}
      />
      {isNext ? (
        <LessonLink
          className={buttonClass('filled', styles['continue'])}
          lesson={part}
          aria-describedby={titleId}
          data-continue
        >
          {seen.length === 0 && row === PART_DEPTHS[0] ? 'Start' : 'Continue'}
        </LessonLink>
      ) : (
        <span
          className={styles['status']}
          role="img"
          aria-label={part.isFinished ? 'finished' : 'not finished'}
        >
          {part.isFinished ? <Icon name="done" /> : null}
        </span>
      )}
      <button
        type="button"
        className={styles['adds']}
        aria-expanded={isExpanded}
        aria-describedby={titleId}
        onClick={() => page.store.getState().openCourse(toggleSection(list, row))}
      >
        {`Deeper: ${row.adds}`}
        <Tick isShown={depths.every((each) => each.isFinished)} />
      </button>
      {isExpanded ? (
        <div className={styles['lessons']} data-lessons>
          <Lessons heading="Go deeper" lessons={depths} />
          <Lessons heading="Try it" lessons={exercises} />
        </div>
      ) : null}
    </li>
  );
}

const Lessons = ({ heading, lessons }: { heading: string; lessons: readonly CourseLink[] }) =>
  lessons.length === 0 ? null : (
    <div>
      <h3>{heading}</h3>
      <ul>
        {lessons.map((lesson) => (
          <li key={lesson.fragment}>
            <LessonLink lesson={lesson}>
              {lesson.title}
              <Tick isShown={lesson.isFinished} />
            </LessonLink>
          </li>
        ))}
      </ul>
    </div>
  );

const Tick = ({ isShown }: { readonly isShown: boolean }) =>
  isShown ? (
    <span className={styles['tick']} role="img" aria-label="finished">
      <Icon name="done" />
    </span>
  ) : null;
