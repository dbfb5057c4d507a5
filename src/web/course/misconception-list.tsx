import { openMisconception } from '../../app/course/open-misconception.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { MISCONCEPTION_TOPICS, MISCONCEPTIONS } from '../../lessons/articles/misconceptions.ts';
import { APPENDIX_TITLES } from '../../lessons/course/contents.ts';
import { usePage } from '../kit/hooks/page.ts';
import { revealOnMount } from '../kit/mount-refs.ts';
import styles from './course.module.css';
import { LessonLink } from './lesson-link.tsx';

/** The misconceptions by topic, each as a link to the run that answers it. */
export function MisconceptionList() {
  const page = usePage();
  return (
    // The list opens below the story's parts, which fill a small window.
    <section
      ref={revealOnMount}
      className={styles['misconceptions']}
      aria-label={APPENDIX_TITLES.read}
    >
      <p>
        Each claim is false, or only partly true. Choose one to see its run, or{' '}
        <a href="papers.html#misconceptions">read the facts and sources</a>.
      </p>
      <div className={styles['lessons']} data-lessons>
        {MISCONCEPTION_TOPICS.map((topic) => (
          <div key={topic}>
            <h3>{topic}</h3>
            <ul>
              {MISCONCEPTIONS.filter((each) => each.topic === topic).map((each) => (
                <li key={each.id}>
                  <LessonLink
                    lesson={{
                      title: `“${each.name}”`,
                      fragment: questionFragment(each.shownIn),
                      open: () => openMisconception(page, each),
                    }}
                  />
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </section>
  );
}
