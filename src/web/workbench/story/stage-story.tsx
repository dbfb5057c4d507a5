import { ArrowLeft, ArrowRight, Play, RotateCcw, X } from 'lucide-react';
import { useState } from 'react';
import { createPortal } from 'react-dom';
import type { StoryController } from '../../../app/story/storyteller.ts';
import { formatStepRef } from '../../../lessons/steps/place.ts';
import { STORY_ID } from '../../landing/simple-stage.ts';
import { usePage } from '../hooks/page.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { Definitions, termsLabel, useChapterTerms } from './chapter-terms.tsx';
import { PredictionForm } from './prediction.tsx';
import { Prose } from './prose.tsx';
import styles from './stage-story.module.css';
import { type ReadingPlace, useReading, useStoryteller } from './use-story.ts';

/** The story on the simple stage: a step's words where the stage's own sentence is, below a large picture. */
export function StageStory() {
  const { controller } = useStoryteller();
  const reading = useReading(controller);
  const place = document.getElementById(STORY_ID);
  if (!controller || !reading || !place) return null;
  return createPortal(<Step reading={reading} controller={controller} />, place);
}

interface StepProps {
  readonly reading: ReadingPlace;
  readonly controller: StoryController;
}

function Step({ reading, controller }: StepProps) {
  const { story } = usePage();
  const { now, chapter, chapterNumber, step, stepNumber } = reading;
  const terms = useChapterTerms(reading, controller.chapters);
  // There is no room for both, so the definitions replace the text until the step or its result changes.
  const view = `${formatStepRef(now)} ${now.done}`;
  const [termsShownFor, setTermsShownFor] = useState<string | null>(null);
  const showsTerms = termsShownFor === view;
  return (
    <article className={styles['step']} aria-label={`${chapter.title}: ${step.title}`}>
      <header className={styles['head']}>
        <h2>{stepNumber === 0 ? chapter.title : step.title}</h2>
        <p>
          Chapter {chapterNumber}, step {stepNumber + 1} of {chapter.steps.length}
          {terms.length > 0 ? (
            <button type="button" onClick={() => setTermsShownFor(showsTerms ? null : view)}>
              {showsTerms ? 'Back to the step' : termsLabel(terms)}
            </button>
          ) : null}
        </p>
      </header>
      <div
        key={`${view} ${showsTerms}`}
        className={styles['text']}
        role="group"
        aria-label={showsTerms ? termsLabel(terms) : 'Step text'}
        tabIndex={0}
      >
        {showsTerms ? (
          <Definitions terms={terms} />
        ) : (
          <Text reading={reading} controller={controller} />
        )}
      </div>
      <div className={styles['turn']}>
        <IconButton label="Leave the story" icon={X} onClick={() => story.close()} />
        <IconButton label="Back" icon={ArrowLeft} onClick={() => controller.back()} />
        <StepActionPrompt reading={reading} controller={controller} />
        <Button
          kind={now.done ? 'primary' : 'plain'}
          icon={ArrowRight}
          onClick={() => controller.next()}
        >
          Next
        </Button>
      </div>
    </article>
  );
}

function Text({ reading: { now, step }, controller }: StepProps) {
  return (
    <>
      <p>
        {now.done ? (
          <Prose text={step.outcome} figures={now.figures} />
        ) : (
          <Prose text={step.intro} />
        )}
      </p>
      {step.prediction && !now.done ? (
        <PredictionForm prediction={step.prediction} controller={controller} after={step.intro} />
      ) : null}
    </>
  );
}

/** What to do, or what to do instead where somebody has gone elsewhere. */
function StepActionPrompt({ reading: { now, step }, controller }: StepProps) {
  if (now.hasLeftRun) {
    return (
      <Button icon={RotateCcw} onClick={() => controller.restartStep()}>
        Return to the story
      </Button>
    );
  }
  if (now.done) return null;
  return (
    <>
      <p>{step.action.label}</p>
      <Button kind="primary" icon={Play} onClick={() => controller.show()}>
        Show me
      </Button>
    </>
  );
}
