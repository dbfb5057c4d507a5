import type { FocusEvent, KeyboardEvent } from 'react';
import { questionsOfPractice } from '../../lessons/practice/titles.ts';
import { lessonScreenOf, questionNumber } from '../../lessons/questions/names.ts';
import { questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { QUESTIONS } from '../../lessons/questions/table.ts';
import landingStyles from '../frame/frame.module.css';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { buttonClass } from '../screen/button-class.ts';
import { Icon } from '../screen/icon.tsx';
import { ScreenFooter } from '../screen/screen-frame.tsx';
import styles from './practice.module.css';
import { type AttemptProps, practiceContent } from './practice-content.ts';

export function PracticeBar({ attempt }: AttemptProps) {
  const { practice, headerActions } = usePage();
  const { name, seed, step } = attempt;
  const { isAsking, forward } = practiceContent(attempt);
  const isEmbedded = useIsEmbedded();
  const isStepping = step > 0 && forward.by > 0;
  // The choices are the main action while the problem is open.
  const classFor = (isMain: boolean) =>
    isAsking ? landingStyles['link'] : buttonClass(isMain ? 'filled' : 'line');
  return (
    <ScreenFooter className={styles['bar']} aria-label="Practice">
      <button
        type="button"
        className={buttonClass('line', landingStyles['round'], landingStyles['back'])}
        hidden={isEmbedded && step === 0}
        aria-label={step > 0 ? 'Previous step' : 'Back to the question'}
        onClick={() => (step > 0 ? practice.step(-1) : void practice.returnToQuestion(name))}
      >
        <Icon name="back" />
      </button>
      <div className={styles['actions']}>
        <Rule key={`${name} ${seed}`} attempt={attempt} />
        <button
          type="button"
          className={classFor(isStepping)}
          onClick={() => practice.step(forward.by)}
        >
          {forward.label}
        </button>
        <button
          type="button"
          className={classFor(!isStepping)}
          onClick={() => practice.tryAnother()}
        >
          Try another
        </button>
      </div>
      <button
        type="button"
        className={buttonClass('line', styles['course'])}
        hidden={isEmbedded}
        onClick={headerActions.openQuestions}
      >
        {`${QUESTIONS.length} questions`}
        <Icon name="next" />
      </button>
    </ScreenFooter>
  );
}

function Rule({ attempt: { name, problem } }: AttemptProps) {
  const page = usePage();
  const isEmbedded = useIsEmbedded();
  const closeOnEscape = ({ key, currentTarget }: KeyboardEvent<HTMLDetailsElement>): void => {
    if (key !== 'Escape') return;
    currentTarget.open = false;
    currentTarget.querySelector('summary')?.focus();
  };
  // The open rule covers the choices, so it closes when the focus moves on.
  const closeOnBlur = ({ currentTarget, relatedTarget }: FocusEvent<HTMLDetailsElement>): void => {
    if (!currentTarget.contains(relatedTarget)) currentTarget.open = false;
  };
  return (
    <details onKeyDown={closeOnEscape} onBlur={closeOnBlur}>
      <summary className={landingStyles['link']}>The rule</summary>
      <div className={styles['rule']} tabIndex={-1}>
        <p>{problem.rule}</p>
        {questionsOfPractice(name).map((question) => (
          <button
            key={question}
            type="button"
            className={landingStyles['link']}
            hidden={isEmbedded}
            onClick={() => void page.questions.open(lessonScreenOf(question))}
          >
            {questionNumber(question) ? `Question ${questionNumber(question)}: ` : 'Lesson: '}
            {questionScreenTitle(question)}
          </button>
        ))}
      </div>
    </details>
  );
}
