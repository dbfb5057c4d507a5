import { ArrowLeft, Play, RotateCcw, X } from 'lucide-react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { returnToQuestion } from '../../../app/course/return-to-question.ts';
import type { StoryController } from '../../../app/story/story-controller.ts';
import { formatStepRef } from '../../../lessons/steps/step-ref.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import { STORY_PANEL_ID } from '../../landing/landing-page.ts';
import { prerequisiteTermsLabel, TermDefinitions, useChapterTerms } from './chapter-terms.tsx';
import styles from './landing-story.module.css';
import { PredictionForm } from './prediction.tsx';
import { NextButton, QuestionLink } from './question-link.tsx';
import { StoryText } from './story-text.tsx';
import { type CurrentStoryStep, useCurrentStoryStep, useStoryController } from './use-story.ts';

/**
 * The story on the landing page. Renders the current step in place of the caption below the large
 * picture.
 */
export function LandingStory() {
  const { controller } = useStoryController();
  const current = useCurrentStoryStep(controller);
  const container = usePage().landingPage().root.querySelector(`#${STORY_PANEL_ID}`);
  if (!controller || !current || !container) return null;
  return createPortal(<LandingStep current={current} controller={controller} />, container);
}

interface StepProps {
  readonly current: CurrentStoryStep;
  readonly controller: StoryController;
}

function LandingStep({ current, controller }: StepProps) {
  const { questions } = usePage();
  const { progress, chapter, chapterNumber, step, stepIndex } = current;
  const terms = useChapterTerms(current, controller.chapters);
  // The definitions and the step text do not both fit, so the definitions replace the text until
  // the step changes or is completed.
  const contentKey = `${formatStepRef(progress)} ${progress.done}`;
  const [termsShownFor, setTermsShownFor] = useState<string | null>(null);
  const showsTerms = termsShownFor === contentKey;
  return (
    <article className={styles['step']} aria-label={`${chapter.title}: ${step.title}`}>
      <header className={styles['header']}>
        <h2>{stepIndex === 0 ? chapter.title : step.title}</h2>
        <p>
          Chapter {chapterNumber}, step {stepIndex + 1} of {chapter.steps.length}
          {terms.length > 0 ? (
            <button type="button" onClick={() => setTermsShownFor(showsTerms ? null : contentKey)}>
              {showsTerms ? 'Back to the step' : prerequisiteTermsLabel(terms)}
            </button>
          ) : null}
        </p>
        <QuestionLink lessonId={chapter.id} />
      </header>
      <div
        key={`${contentKey} ${showsTerms}`}
        className={styles['text']}
        role="group"
        aria-label={showsTerms ? prerequisiteTermsLabel(terms) : 'Step text'}
        tabIndex={0}
      >
        {showsTerms ? (
          <TermDefinitions terms={terms} />
        ) : (
          <StepText current={current} controller={controller} />
        )}
      </div>
      <div className={styles['navigation']} data-playback>
        <IconButton
          label="Leave the story"
          icon={X}
          onClick={() => void returnToQuestion(questions, chapter.id)}
        />
        <IconButton
          label="Back"
          icon={ArrowLeft}
          aria-disabled={stepIndex === 0}
          onClick={() => stepIndex > 0 && controller.back()}
        />
        <StepActionPrompt current={current} controller={controller} />
        <NextButton current={current} />
      </div>
    </article>
  );
}

function scrollIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

function StepText({ current: { progress, step }, controller }: StepProps) {
  return (
    <>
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
      {progress.done ? (
        <p ref={scrollIntoView} className={styles['result']}>
          <StoryText text={step.outcome} values={progress.figures} precedingText={step.intro} />
        </p>
      ) : null}
    </>
  );
}

/**
 * Shows the step's instruction, or a button to return to the story if the run has diverged from it.
 */
function StepActionPrompt({ current: { progress, step }, controller }: StepProps) {
  if (progress.hasLeftRun) {
    return (
      <Button icon={RotateCcw} onClick={() => controller.restartStep()}>
        Return to the story
      </Button>
    );
  }
  if (progress.done) return null;
  return (
    <>
      <p>{step.action.label}</p>
      <Button kind="primary" icon={Play} onClick={() => controller.show()}>
        Show me
      </Button>
    </>
  );
}
