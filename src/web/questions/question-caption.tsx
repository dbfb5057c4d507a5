import type { CSSProperties } from 'react';
import { type FormEvent, useLayoutEffect, useRef } from 'react';
import { lessonKindOf, questionNumber, questionOf } from '../../lessons/questions/names.ts';
import { questionScreenTitle } from '../../lessons/questions/question-text.ts';
import { LoseLink, QuestionLessons } from '../course/question-lessons.tsx';
import landingStyles from '../frame/frame.module.css';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { TermText } from '../kit/term-text.tsx';
import { buttonClass } from '../screen/button-class.ts';
import { Icon } from '../screen/icon.tsx';
import { CaptionDetails } from './caption-details.tsx';
import styles from './questions.module.css';
import { Moves } from './steps/moves.tsx';
import { Choices, Options, VerdictLine } from './steps/prediction.tsx';
import { shownStep } from './steps/shown-step.ts';
import type { QuestionContent } from './use-question-content.ts';

interface ContentProps {
  readonly content: QuestionContent;
}

/** The question's title, a headline, a detail line, and the inputs and buttons. */
export function Caption({ content, topY }: ContentProps & { readonly topY: number | undefined }) {
  const { questions, headerActions } = usePage();
  const { name, chapter, headline, detail, sliders } = content;
  const isEmbedded = useIsEmbedded();
  const split = questions.question?.splitAtTerms;
  return (
    <section
      className={styles['caption']}
      data-kind={lessonKindOf(name)}
      data-lesson={name}
      style={{ '--caption-top': topY && `${topY}px` } as CSSProperties}
    >
      <div className={styles['overline']}>
        <button
          type="button"
          className={styles['title']}
          aria-haspopup="dialog"
          disabled={isEmbedded}
          onClick={headerActions.openQuestions}
        >
          {isEmbedded ? null : <Icon name="list" />}
          {chapter || isEmbedded || name === 'lose' ? null : <b>{questionNumber(name)}</b>}
          <span>{chapter?.title ?? questionScreenTitle(name)}</span>
        </button>
        {content.warning ? <p className={styles['warning']}>{content.warning}</p> : null}
        <VerdictLine verdict={content.verdict} />
      </div>
      <div>
        <h2
          id="headline"
          className={styles['headline']}
          style={{ '--headline-length': headline.length }}
          tabIndex={-1}
          aria-live="polite"
          aria-atomic
          aria-busy={content.isHeld}
          data-outdated={content.isOutdated || undefined}
          data-initial-focus={!content.actionLabel || undefined}
        >
          <TermText text={headline} split={split} />
        </h2>
        {/* A puzzle's hints and explanations change only this line. */}
        <p className={styles['detail']} aria-live={content.moves && 'polite'}>
          <TermText text={detail} precedingText={headline} split={split} />
        </p>
      </div>
      <div className={styles['fields']}>
        {sliders.map(({ label, steps, selectedIndex }, i) => (
          <label key={label}>
            {label}
            <b>{steps[selectedIndex]}</b>
            <input
              type="range"
              min={0}
              max={steps.length - 1}
              value={selectedIndex}
              aria-valuetext={steps[selectedIndex]}
              onChange={({ target }) => questions.setSlider(i, target.valueAsNumber)}
            />
          </label>
        ))}
      </div>
      <Actions content={content} />
    </section>
  );
}

const KEEPS_FOCUS = 'input, [data-is=previous], [data-is=other]';

/** When the caption changes, a focus in the form moves to its first button, so Enter continues. */
function useFocusOnFirstButton(content: QuestionContent) {
  const form = useRef<HTMLFormElement>(null);
  const previous = useRef(content);
  // Read during the render, while the previous controls are still in the document.
  const focused = form.current?.contains(document.activeElement) && document.activeElement;
  useLayoutEffect(() => {
    if (content === previous.current) return;
    previous.current = content;
    if (!focused || (focused.isConnected && focused.matches(KEEPS_FOCUS))) return;
    const first = form.current?.querySelector<HTMLElement>(
      content.moves ? '[data-is=action]' : 'button:not([data-is=previous], [data-done])',
    );
    // Enter, pressed once too often, must not make a prediction.
    ((!content.choices && first) || document.getElementById('headline'))?.focus();
  });
  return form;
}

/** Once a question is answered, the bar's next button is the filled one. */
const actionKind = ({ name, isAnswered, isHeld }: ContentProps['content']): 'line' | 'filled' =>
  (isAnswered && questionNumber(name) !== null) || isHeld ? 'line' : 'filled';

function Actions({ content }: ContentProps) {
  const { questions } = usePage();
  const { name, textField, actionLabel, canUndo, isAnswered } = content;
  const form = useFocusOnFirstButton(content);
  const input = useRef<HTMLInputElement>(null);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const caption = shownStep(questions);
    const field = caption.inputs?.find((each) => each.kind === 'text');
    const action = field && input.current ? field.actionFor(input.current.value) : caption.action;
    void questions.guide.next(action);
  };
  return (
    <form ref={form} className={styles['actions']} onSubmit={submit}>
      {content.choices ? <Choices choices={content.choices} /> : null}
      <Options options={content.options} mainLabel={actionLabel} />
      {content.moves ? <Moves moves={content.moves} /> : null}
      {textField ? (
        <input
          key={textField.example}
          ref={input}
          className={styles['input']}
          aria-label={textField.label}
          defaultValue={textField.example}
          maxLength={40}
          spellCheck={false}
          autoComplete="off"
          onFocus={({ target }) => target.select()}
        />
      ) : null}
      {actionLabel && !content.options ? (
        <button
          type="submit"
          className={buttonClass(actionKind(content), styles['action'])}
          data-is="action"
          data-initial-focus
        >
          {actionLabel}
        </button>
      ) : null}
      {content.canGoBack ? (
        <button
          type="button"
          className={`${landingStyles['link']} ${styles['previous']}`}
          data-is="previous"
          aria-keyshortcuts="ArrowLeft"
          onClick={() => void questions.guide.back()}
        >
          Previous<span className={styles['about']}> step</span>
        </button>
      ) : null}
      {canUndo ? (
        <button type="button" className={landingStyles['link']} onClick={questions.undo}>
          Undo
        </button>
      ) : null}
      {content.otherLabels.map((label, i) => (
        <button
          key={label}
          type="button"
          className={landingStyles['link']}
          data-is="other"
          onClick={() => void questions.guide.next(shownStep(questions).otherActions?.[i])}
        >
          {label}
        </button>
      ))}
      <CaptionDetails key={content.headline} content={content} />
      {content.choices ? null : <LoseLink from={name} />}
      {isAnswered ? <QuestionLessons name={questionOf(name)} /> : null}
    </form>
  );
}
