import { useMemo, useState } from 'react';
import {
  adjacentQuestionScreen,
  type QuestionScreenName,
  questionNumber,
  questionOf,
} from '../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES, questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { usePage } from '../kit/hooks/page.ts';
import landingStyles from '../landing/landing.module.css';
import { eventTimeline } from '../landing/playback-controls.ts';
import { buttonClass } from '../screen/button-class.ts';
import { Icon } from '../screen/icon.tsx';
import { TimeSlider } from '../screen/playback.tsx';
import { ScreenFooter } from '../screen/screen-frame.tsx';
import styles from './questions.module.css';

const MIN_TIMELINE_EVENTS = 200;

interface QuestionBarProps {
  readonly name: QuestionScreenName;
  readonly isAnswered: boolean | undefined;
  readonly isWaiting?: boolean | undefined;
  /** The event count at which the timeline starts. Without it, the bar has no timeline. */
  readonly timelineStart?: number | undefined;
}

/** Leads to the previous and the next question. In the last screen, the sandbox, it skips ahead. */
export function QuestionBar({
  name,
  isAnswered = false,
  isWaiting,
  timelineStart,
}: QuestionBarProps) {
  const { questions } = usePage();
  const previous = adjacentQuestionScreen(name, -1);
  const next = adjacentQuestionScreen(name, 1);
  const advance = (): void => {
    if (isWaiting !== false) void (next ? questions.open(next) : questions.skipToNextEvent());
  };
  return (
    <ScreenFooter className={styles['bar']} aria-label="Playback">
      {previous && next ? (
        <button
          type="button"
          className={buttonClass('line', landingStyles['round'], styles['back'])}
          aria-label={`Back: ${questionScreenTitle(previous)}`}
          onClick={() => void questions.open(previous)}
        >
          <Icon name="back" />
        </button>
      ) : null}
      <Progress name={name} timelineStart={timelineStart} />
      <button
        type="button"
        className={buttonClass(isWaiting || isAnswered ? 'filled' : 'line', styles['next'])}
        data-answered={isAnswered}
        aria-disabled={isWaiting === false}
        onClick={advance}
      >
        {next ? questionScreenTitle(next) : 'Skip to what happens next'}
        <Icon name="next" />
      </button>
    </ScreenFooter>
  );
}

/** One section for each question. The current question's section is its timeline. */
function Progress({ name, timelineStart }: Pick<QuestionBarProps, 'name' | 'timelineStart'>) {
  const { player } = usePage();
  const [clock, setClock] = useState<HTMLElement | null>(null);
  const timeline = useMemo(
    () => eventTimeline(player, MIN_TIMELINE_EVENTS, timelineStart),
    [player, timelineStart],
  );
  const isSandbox = name === 'own';
  const reached = questionNumber(name) ?? QUESTION_SUMMARIES.length;
  return (
    <>
      <div className={styles['progress']}>
        {(isSandbox ? [{ name }] : QUESTION_SUMMARIES).map((section, i) =>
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
