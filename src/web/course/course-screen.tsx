/**
 * The table of contents of all lessons. It covers the open screen, which stays mounted, so Close
 * returns to that screen with its run, its undo history and any text that the reader had typed.
 */

import { Activity, ChevronDown, ChevronRight, Presentation } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { courseLink } from '../../app/course/course-rows.ts';
import { NARROW_WIDTH_PX } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { MISCONCEPTIONS } from '../../lessons/articles/misconceptions.ts';
import { PART_DEPTHS } from '../../lessons/course/depths.ts';
import { listsMisconceptions, toggleSection } from '../../lessons/course/expanded-rows.ts';
import { COURSE_TITLE } from '../../lessons/course/outline.ts';
import { countFinishedParts } from '../../lessons/course/story-place.ts';
import { STORY } from '../../lessons/story/order.ts';
import { TALK_FRAGMENT } from '../../scenario/tours/talk.ts';
import { spellNumber } from '../../text/format.ts';
import { COMPARE_REPLICAS_LABEL, ContentsHeader } from '../frame/header.tsx';
import pageStyles from '../frame/page.module.css';
import { classNames } from '../kit/class-names.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useMediaQuery } from '../kit/hooks/use-media.ts';
import { WrongClaimLink } from '../screen/wrong-claim-link.tsx';
import styles from './course.module.css';
import { CourseRow } from './course-row.tsx';
import { LessonLink } from './lesson-link.tsx';
import { MisconceptionList } from './misconception-list.tsx';
import { moveFocusByArrow, useCoverScreen } from './use-cover-screen.ts';

export function CourseScreen() {
  const { store, headerActions } = usePage();
  const { closeCourse, reloadProgress } = store.getState();
  const hasLinkTitle = useAppState((state) => state.linkTitle !== '');
  const isNarrow = useMediaQuery(`(width < ${NARROW_WIDTH_PX}px)`);
  const root = useRef<HTMLDivElement>(null);
  useCoverScreen(root);
  // A page that the browser had frozen has missed the other tabs' storage events.
  useEffect(reloadProgress, [reloadProgress]);
  return (
    <div
      ref={root}
      className={classNames(pageStyles['page'], styles['course'])}
      id="course"
      role="dialog"
      aria-label="Contents"
      // A click on the background must not hand the keys to the covered screen.
      tabIndex={-1}
      data-narrow={isNarrow || undefined}
      data-titled={hasLinkTitle || undefined}
      onKeyDown={moveFocusByArrow}
    >
      <ContentsHeader actions={headerActions} onClose={closeCourse} />
      <div className={styles['contents']}>
        <h2 className="page-title">{COURSE_TITLE}</h2>
        <Progress />
        <ol>
          {PART_DEPTHS.map((row) => (
            <CourseRow key={row.part} row={row} />
          ))}
        </ol>
        <FeaturedLinks />
        <FurtherLinks />
      </div>
    </div>
  );
}

function describeProgress(finished: number): string {
  if (finished === 0) return 'Write a word, and see what it survives.';
  return `You have finished ${finished === STORY.length ? 'all ' : ''}${spellNumber(finished)}.`;
}

function Progress() {
  const { resetProgress, restoreProgress } = usePage().store.getState();
  const { seen, story, misses } = useAppState((state) => state.settings);
  const isBlocked = useAppState((state) => state.storageBlocked);
  const hasProgress =
    [seen, story.done, misses].some(({ length }) => length > 0) || story.last !== null;
  const canUndo = useAppState((state) => state.clearedProgress !== null) && !hasProgress;
  const finished = countFinishedParts(seen);
  const note = isBlocked ? 'This browser cannot save your progress.' : 'Going deeper is optional.';
  return (
    <p className={styles['progress']}>
      <span role="status">
        {canUndo ? 'Your progress has been reset.' : `${describeProgress(finished)} ${note}`}
      </span>
      {hasProgress || canUndo ? (
        <button type="button" onClick={canUndo ? restoreProgress : resetProgress}>
          {canUndo ? 'Undo reset' : 'Reset progress'}
        </button>
      ) : null}
    </p>
  );
}

/** What stands beside the story, as opposed to a depth of one of its parts. */
function FeaturedLinks() {
  const page = usePage();
  const list = useAppState((state) => state.course ?? '');
  const isExpanded = listsMisconceptions(list);
  const Chevron = isExpanded ? ChevronDown : ChevronRight;
  const talk = {
    title: 'The talk',
    fragment: TALK_FRAGMENT,
    open: () => void page.links.open(TALK_FRAGMENT),
  };
  return (
    <>
      <div className={styles['featured']}>
        <LessonLink lesson={talk}>
          <Presentation aria-hidden="true" />
          <b>{talk.title}</b> Give it with a clicker.
        </LessonLink>
        <LessonLink lesson={courseLink(page, 'incidents')}>
          <Activity aria-hidden="true" />
          <b>Incidents</b> See how applications fail.
        </LessonLink>
        <button
          type="button"
          aria-expanded={isExpanded}
          onClick={() => page.store.getState().openCourse(toggleSection(list, 'misconceptions'))}
        >
          <Chevron aria-hidden="true" />
          <b>{`${MISCONCEPTIONS.length} misconceptions`}</b> Test what you have read.
        </button>
      </div>
      {isExpanded ? <MisconceptionList /> : null}
    </>
  );
}

function FurtherLinks() {
  const page = usePage();
  return (
    <nav className={styles['further']} aria-label="Beyond the course">
      <LessonLink lesson={courseLink(page, 'answers')} />
      <LessonLink lesson={courseLink(page, 'own')} />
      <button type="button" onClick={() => page.headerActions.leadTo('replicas')}>
        {COMPARE_REPLICAS_LABEL}
      </button>
      <button type="button" onClick={() => page.headerActions.openTools('lab')}>
        The Lab
      </button>
      <a href="transcript.html">Read it as an article</a>
      <a href="papers.html">Guide to the papers</a>
      <a href="glossary.html">Glossary</a>
      <WrongClaimLink />
    </nav>
  );
}
