import { ArrowLeft, Clapperboard, Lightbulb, List, Pause, Play, RotateCcw } from 'lucide-react';
import { type KeyboardEvent, useEffect, useLayoutEffect, useRef } from 'react';
import {
  ANIMATION_SKIPPED_MESSAGE,
  type StoryController,
} from '../../../app/story/story-controller.ts';
import { formatStepRef } from '../../../lessons/steps/step-ref.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../kit/modifiers.ts';
import { ChapterTerms, useChapterTerms } from './chapter-terms.tsx';
import { ChapterMisconceptions } from './misconception-cards.tsx';
import { goToPrediction, PredictionForm } from './prediction.tsx';
import { NextButton, QuestionLink } from './question-link.tsx';
import styles from './story-panel.module.css';
import { StoryText } from './story-text.tsx';
import { useHeadingFocus } from './use-heading-focus.ts';
import type { CurrentStoryStep } from './use-story.ts';

interface StepPanelProps {
  readonly current: CurrentStoryStep;
  readonly controller: StoryController;
}

/**
 * Renders one story step: its text, its optional prediction, the action to take, and the result.
 */
export function StepPanel({ current, controller }: StepPanelProps) {
  const { progress, chapter, step, stepIndex } = current;
  const presenting = useAppState((state) => state.presenting);
  const terms = useChapterTerms(current, controller.chapters);
  const lastStepIndex = chapter.steps.length - 1;
  const scrollContainer = useRef<HTMLDivElement>(null);
  const stepKey = formatStepRef(progress);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scroll to the top whenever `stepKey` changes.
  useLayoutEffect(() => {
    scrollContainer.current?.scrollTo({ top: 0 });
    // On a phone, the whole panel scrolls instead of the text.
    scrollContainer.current?.parentElement?.scrollTo({ top: 0 });
  }, [stepKey]);
  const heading = useHeadingFocus(`${stepKey} ${progress.hasLeftRun}`);
  return (
    <article
      className={styles['step']}
      onKeyDown={(event) => onPageKey(event, controller)}
      aria-label={`${chapter.title}: ${step.title}`}
    >
      <StepHeader current={current} />
      {/* Focusable so that long text can be scrolled with the keyboard. */}
      <div
        ref={scrollContainer}
        className={styles['text']}
        role="group"
        aria-label="Step text"
        tabIndex={0}
        data-presenting={presenting || undefined}
      >
        <QuestionLink lessonId={chapter.id} />
        <h2 ref={heading} tabIndex={-1}>
          {stepIndex === 0 ? chapter.title : step.title}
        </h2>
        {stepIndex === 0 ? <p className={styles['question']}>{chapter.question}</p> : null}
        <p>
          <StoryText text={step.intro} />
        </p>
        {step.prediction ? (
          <PredictionForm
            prediction={step.prediction}
            controller={controller}
            precedingText={step.intro}
          />
        ) : null}
        <StepActionPrompt current={current} controller={controller} />
        {progress.done ? <StepResult key={stepKey} current={current} /> : null}
        {progress.done && stepIndex === lastStepIndex ? (
          <ChapterMisconceptions chapter={chapter} />
        ) : null}
        <ChapterTerms key={chapter.id} terms={terms} />
        {presenting ? <p className={styles['notes']}>{step.presenterNotes}</p> : null}
      </div>
      <StepNavigation controller={controller} current={current} />
    </article>
  );
}

function StepHeader({ current }: Pick<StepPanelProps, 'current'>) {
  const { store } = usePage();
  const isAutoplaying = useAppState((state) => state.autoplay);
  const { chapter, chapterNumber, stepIndex } = current;
  const leave = (): void => store.getState().openCourse('chapters');
  return (
    <div className={styles['header']}>
      <IconButton label="All chapters" icon={List} onClick={leave} />
      <p>
        Chapter {chapterNumber} · step {stepIndex + 1} of {chapter.steps.length}
      </p>
      <IconButton
        label={isAutoplaying ? 'Stop autoplay' : 'Autoplay the story'}
        icon={isAutoplaying ? Pause : Clapperboard}
        aria-pressed={isAutoplaying}
        onClick={() => store.getState().setAutoplay(!isAutoplaying)}
      />
      <progress
        className={styles['progress']}
        max={chapter.steps.length}
        value={stepIndex + (current.progress.done ? 1 : 0)}
        aria-label="Chapter progress"
      />
    </div>
  );
}

/**
 * Shows the step's instruction, or a way back if the run has diverged from the step.
 */
function StepActionPrompt({ current, controller }: StepPanelProps) {
  const { progress, step } = current;
  if (progress.hasLeftRun) {
    return (
      // The key stops React from reusing the focused button for "Just show me".
      <div key="diverged" className={styles['diverged']} role="status">
        <p className={styles['instruction']}>The simulation no longer matches this step.</p>
        <Button
          kind="primary"
          data-playback
          icon={RotateCcw}
          onClick={() => controller.restartStep()}
        >
          Return to the story
        </Button>
      </div>
    );
  }
  if (progress.done) return null;
  return (
    <div className={styles['action']}>
      <p className={styles['instruction']}>
        <Lightbulb className={styles['icon']} aria-hidden="true" /> {step.action.label}
      </p>
      {awaitsPrediction(current) ? (
        <Button kind="quiet" onClick={() => controller.show()}>
          Just show me
        </Button>
      ) : null}
      {progress.showsHint ? (
        <p className={styles['hint']}>
          <StoryText text={step.hint} precedingText={step.intro} />
        </p>
      ) : null}
    </div>
  );
}

/** Shows the step's outcome in place of its instruction. */
function StepResult({ current: { progress, step } }: Pick<StepPanelProps, 'current'>) {
  const heading = useHeadingFocus();
  const text = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    text.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <>
      <h3 ref={heading} tabIndex={-1} className="visually-hidden">
        Result
      </h3>
      {progress.skippedAnimation ? (
        <p className={styles['hint']}>{ANIMATION_SKIPPED_MESSAGE}</p>
      ) : null}
      <p ref={text} className={styles['result']}>
        <StoryText text={step.outcome} values={progress.figures} precedingText={step.intro} />
      </p>
    </>
  );
}

/** Changes steps on PageUp and PageDown, which are the keys that presentation remotes send. */
function onPageKey(event: KeyboardEvent, controller: StoryController): void {
  if (hasBrowserModifier(event)) return;
  if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
  event.preventDefault();
  if (event.key === 'PageDown') controller.next();
  else controller.back();
}

function StepNavigation({ current, controller }: StepPanelProps) {
  const { done, hasLeftRun } = current.progress;
  const isFirstStep = current.stepIndex === 0;
  return (
    <div className={styles['navigation']} data-playback>
      <IconButton
        label="Back"
        icon={ArrowLeft}
        aria-disabled={isFirstStep}
        onClick={() => !isFirstStep && controller.back()}
      />
      <span className={styles['spacer']} />
      {done || hasLeftRun ? null : <MainAction current={current} controller={controller} />}
      <NextButton current={current} />
    </div>
  );
}

const awaitsPrediction = ({ step, progress }: CurrentStoryStep): boolean =>
  step.prediction !== undefined && progress.choice === null;

/** Runs the step, but first leads to its prediction, which may be scrolled out of view. */
function MainAction({ current, controller }: StepPanelProps) {
  return awaitsPrediction(current) ? (
    <Button kind="primary" onClick={goToPrediction}>
      Predict
    </Button>
  ) : (
    <Button kind="primary" icon={Play} onClick={() => controller.show()}>
      Show me
    </Button>
  );
}
