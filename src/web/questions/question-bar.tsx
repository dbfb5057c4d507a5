import { useMemo, useState } from 'react';
import { type LessonName, questionNumber, questionOf } from '../../lessons/questions/names.ts';
import type { ChapterPlace } from '../../lessons/questions/question.ts';
import { questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { QUESTIONS } from '../../lessons/questions/table.ts';
import landingStyles from '../frame/frame.module.css';
import { eventTimeline } from '../frame/playback-controls.ts';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { buttonClass } from '../screen/button-class.ts';
import { Icon } from '../screen/icon.tsx';
import { TimeSlider } from '../screen/playback.tsx';
import { ScreenFooter } from '../screen/screen-frame.tsx';
import styles from './questions.module.css';

const MIN_TIMELINE_EVENTS = 200;

interface QuestionBarProps {
  readonly name: LessonName;
  readonly chapter?: ChapterPlace | undefined;
  readonly isAnswered: boolean | undefined;
  readonly isWaiting?: boolean | undefined;
  /** The event count at which the timeline starts. Without it, the bar has no timeline. */
  readonly timelineStart?: number | undefined;
}

/** Leads to the previous and the next question, or step of a chapter. In the last screen, the sandbox, it skips ahead. */
export function QuestionBar({
  name,
  chapter,
  isAnswered = false,
  isWaiting,
  timelineStart,
}: QuestionBarProps) {
  const { questions } = usePage();
  const previous = questions.adjacent(-1);
  const next = questions.adjacent(1);
  const titleOf = (lesson: LessonName): string =>
    chapter?.steps.find((step) => step.name === lesson)?.title ?? questionScreenTitle(lesson);
  const isEmbedded = useIsEmbedded();
  const isOutOfReach = (lesson: LessonName | null): boolean =>
    isEmbedded && lesson !== null && !chapter?.steps.some((step) => step.name === lesson);
  const isLastStep = chapter?.steps.at(-1)?.name === name;
  const nextLabel = isLastStep ? 'Back to the question' : next && titleOf(next);
  const advance = (): void => {
    if (isWaiting !== false) void (next ? questions.openAdjacent(1) : questions.skipToNextEvent());
  };
  return (
    <ScreenFooter className={styles['bar']} aria-label="Playback">
      {previous && next ? (
        <button
          type="button"
          className={buttonClass('line', landingStyles['round'], styles['back'])}
          hidden={isOutOfReach(previous)}
          aria-label={`Back: ${titleOf(previous)}`}
          onClick={() => void questions.openAdjacent(-1)}
        >
          <Icon name="back" />
        </button>
      ) : null}
      <Progress name={name} chapter={chapter} timelineStart={timelineStart} />
      <button
        type="button"
        className={buttonClass(isWaiting || isAnswered ? 'filled' : 'line', styles['next'])}
        hidden={isOutOfReach(next)}
        data-answered={isAnswered}
        aria-disabled={isWaiting === false}
        onClick={advance}
      >
        {nextLabel ?? 'Skip to what happens next'}
        <Icon name="next" />
      </button>
    </ScreenFooter>
  );
}

/** One section for each question, or each step of a chapter. The current section is the timeline. */
function Progress({
  name,
  chapter,
  timelineStart,
}: Pick<QuestionBarProps, 'name' | 'chapter' | 'timelineStart'>) {
  const { player } = usePage();
  const [clock, setClock] = useState<HTMLElement | null>(null);
  const timeline = useMemo(
    () => eventTimeline(player, MIN_TIMELINE_EVENTS, timelineStart),
    [player, timelineStart],
  );
  const isSandbox = name === 'own';
  const isAlone = useIsEmbedded() || isSandbox;
  const sections = chapter?.steps ?? (isAlone ? [{ name: questionOf(name) }] : QUESTIONS);
  const reached = chapter
    ? sections.findIndex((section) => section.name === name)
    : (questionNumber(name) ?? sections.length);
  return (
    <>
      <div className={styles['progress']}>
        {sections.map((section, i) =>
          section.name === questionOf(name) && timelineStart !== undefined ? (
            <span key={section.name} className={landingStyles['time']} data-is="current">
              <TimeSlider timeline={timeline} clock={clock} />
            </span>
          ) : (
            <span key={section.name} data-is={i < reached ? 'past' : 'upcoming'} />
          ),
        )}
      </div>
      {isSandbox ? (
        <output ref={setClock} className={landingStyles['clock']} translate="no" />
      ) : null}
    </>
  );
}
