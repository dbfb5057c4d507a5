import type { FocusEvent, KeyboardEvent } from 'react';
import { questionsOfPractice } from '../../lessons/practice/titles.ts';
import { lessonScreenOf } from '../../lessons/questions/names.ts';
import { questionScreenTitle } from '../../lessons/questions/question-text.ts';
import buttonStyles from '../frame/button.module.css';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { useStepBarModel } from '../screen/lesson-bar.tsx';
import styles from './practice.module.css';
import type { AttemptProps } from './practice-content.ts';

const TRY_ANOTHER = 'Try another';

/** The rule, and another problem unless the main button already offers one. */
export function PracticeLinks({ attempt }: AttemptProps) {
  const { practice } = usePage();
  const mainLabel = useStepBarModel()?.mainLabel;
  return (
    <>
      <Rule key={`${attempt.name} ${attempt.seed}`} attempt={attempt} />
      <button
        type="button"
        className={buttonStyles['link']}
        data-another
        hidden={mainLabel === TRY_ANOTHER}
        onClick={() => practice.tryAnother()}
      >
        {TRY_ANOTHER}
      </button>
    </>
  );
}

function Rule({ attempt: { name, problem } }: AttemptProps) {
  const page = usePage();
  const isEmbedded = useIsEmbedded();
  const closeOnEscape = (event: KeyboardEvent<HTMLDetailsElement>): void => {
    const { key, currentTarget } = event;
    if (key !== 'Escape' || !currentTarget.open) return;
    event.stopPropagation();
    currentTarget.open = false;
    currentTarget.querySelector('summary')?.focus();
  };
  // The open rule covers the problem, so it closes when the focus moves on.
  const closeOnBlur = ({ currentTarget, relatedTarget }: FocusEvent<HTMLDetailsElement>): void => {
    if (!currentTarget.contains(relatedTarget)) currentTarget.open = false;
  };
  return (
    <details onKeyDown={closeOnEscape} onBlur={closeOnBlur}>
      <summary className={buttonStyles['link']}>The rule</summary>
      <div className={styles['rule']} tabIndex={-1}>
        <p>{problem.rule}</p>
        {questionsOfPractice(name).map((question) => (
          <button
            key={question}
            type="button"
            className={buttonStyles['link']}
            hidden={isEmbedded}
            onClick={() => void page.questions.open(lessonScreenOf(question))}
          >
            {questionScreenTitle(question)}
          </button>
        ))}
      </div>
    </details>
  );
}
