import type { FormEvent } from 'react';
import { lessonKindOf } from '../../lessons/names.ts';
import { LoseLink, QuestionLessons, StartLink } from '../course/question-lessons.tsx';
import { focusMainButton } from '../frame/bar.ts';
import captionStyles from '../frame/caption.module.css';
import { CaptionLine, Headline } from '../frame/caption-cell.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { LinkButton } from '../kit/link-button.tsx';
import { AskedClaim } from '../screen/asked-claim.tsx';
import { useStepBarModel } from '../screen/lesson-bar.tsx';
import { ScreenCaption } from '../screen/screen-caption.tsx';
import { CaptionDetails } from './caption-details.tsx';
import styles from './questions.module.css';
import { Moves } from './steps/moves.tsx';
import { Choices, Options, VerdictLine } from './steps/prediction.tsx';
import { shownStep } from './steps/shown-step.ts';
import type { QuestionContent } from './use-question-content.ts';

interface ContentProps {
  readonly content: QuestionContent;
}

/** A verdict, a headline, a detail line, and the choices and links. */
export function Caption({ content }: ContentProps) {
  const { questions } = usePage();
  const { name, headline, detail, phrase, sliders } = content;
  const isPresenting = useAppState((state) => state.presenting);
  const split = questions.question?.splitAtTerms;
  return (
    <ScreenCaption
      className={styles['caption']}
      data-kind={lessonKindOf(name)}
      data-lesson={name}
      scrollKey={headline}
    >
      {isPresenting ? null : <AskedClaim className={styles['claim']} />}
      <div className={styles['overline']}>
        {content.warning ? <p className={styles['warning']}>{content.warning}</p> : null}
        <VerdictLine {...content} />
      </div>
      <Headline
        aria-live="polite"
        aria-atomic
        data-caption={content.id}
        data-line={content.isLine || undefined}
        aria-busy={content.isBusy}
      >
        <CaptionLine split={split} text={headline} phrase={phrase} />
      </Headline>
      <p className={captionStyles['detail']} aria-live="polite" aria-atomic>
        <CaptionLine split={split} text={detail} precedingText={headline} phrase={phrase} />
      </p>
      <div className={styles['fields']}>
        {sliders.map(({ label, steps, selectedIndex }, i) => (
          <label key={label}>
            {label}
            <b>{steps[selectedIndex]}</b>
            <input
              type="range"
              min={0}
              step={1}
              max={steps.length - 1}
              value={selectedIndex}
              disabled={content.isLine}
              aria-valuetext={steps[selectedIndex]}
              onChange={({ target }) => questions.setSlider(i, target.valueAsNumber)}
            />
          </label>
        ))}
      </div>
      <Actions content={content} />
    </ScreenCaption>
  );
}

function Actions({ content }: ContentProps) {
  const { questions } = usePage();
  const { name, actionLabel, isAnswered } = content;
  const mainLabel = useStepBarModel()?.mainLabel;
  // If the focused choice or link disappears, the main button gets the focus, so Enter continues.
  const form = useFocusFallback<HTMLFormElement>(focusMainButton);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void questions.guide.next(questions.guide.mainAction());
  };
  // Once a lesson is answered, the main button leads on, and the caption keeps any further action.
  const hasOwnAction = isAnswered && actionLabel !== mainLabel && !content.options;
  return (
    <form ref={form} className={styles['actions']} onSubmit={submit}>
      {content.choices ? <Choices choices={content.choices} /> : null}
      <Options options={content.options} mainLabel={mainLabel} />
      <div className={captionStyles['links']}>
        {content.moves ? <Moves moves={content.moves} /> : null}
        {actionLabel && hasOwnAction ? (
          <LinkButton type="submit" data-is="action">
            {actionLabel}
          </LinkButton>
        ) : null}
        {content.otherLabels.map((label, i) => (
          <LinkButton
            key={label}
            onClick={() => void questions.guide.next(shownStep(questions).otherActions?.[i])}
          >
            {label}
          </LinkButton>
        ))}
        {content.choices ? null : <LoseLink from={name} />}
        {isAnswered ? <QuestionLessons name={name} /> : null}
        <StartLink />
        <CaptionDetails key={content.headline} content={content} />
      </div>
    </form>
  );
}
