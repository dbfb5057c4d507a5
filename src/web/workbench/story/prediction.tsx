import { Check, X } from 'lucide-react';
import type { StoryController } from '../../../app/story/story-controller.ts';
import { type PredictionQuiz, predictionFeedback } from '../../../lessons/steps/step.ts';
import { useAppState } from '../../kit/hooks/page.ts';
import styles from './story-panel.module.css';
import { StoryText } from './story-text.tsx';

interface PredictionFormProps {
  readonly prediction: PredictionQuiz;
  readonly controller: StoryController;
  /** The step's text, shown above the prediction. */
  readonly precedingText: string;
}

const PREDICTION_ID = 'step-prediction';

/** Brings the prediction into view, and focuses its first choice. */
export function goToPrediction(): void {
  const section = document.getElementById(PREDICTION_ID);
  section?.scrollIntoView({ block: 'start' });
  section?.querySelector<HTMLElement>('li button')?.focus({ preventScroll: true });
}

/**
 * A multiple-choice question that asks the reader to predict the step's outcome. The answer is
 * revealed once the step has run.
 */
export function PredictionForm({ prediction, controller, precedingText }: PredictionFormProps) {
  const choice = useAppState((state) => state.story?.choice ?? null);
  const isRevealed = useAppState((state) => state.story?.done ?? false);
  const selected = choice === null ? null : (prediction.choices[choice] ?? null);
  return (
    <section id={PREDICTION_ID} className={styles['prediction']} aria-label="Your prediction">
      <p className={styles['prompt']} id="prediction-question">
        <StoryText text={prediction.question} precedingText={precedingText} />
      </p>
      <ul aria-labelledby="prediction-question">
        {prediction.choices.map(({ text, correct }, i) => (
          <li key={text}>
            <button
              type="button"
              className={styles['choice']}
              aria-pressed={choice === i}
              aria-disabled={isRevealed}
              data-correct={(isRevealed && correct) || undefined}
              onClick={() => controller.choosePrediction(i)}
            >
              <span>{text}</span>
              {isRevealed && correct ? (
                <Check className={styles['icon']} data-success aria-label="Correct" />
              ) : null}
              {isRevealed && choice === i && !correct ? (
                <X className={styles['icon']} aria-label="Incorrect" />
              ) : null}
            </button>
          </li>
        ))}
      </ul>
      {isRevealed && selected ? (
        <p className={styles['feedback']}>
          <StoryText text={predictionFeedback(selected)} precedingText={precedingText} />
        </p>
      ) : null}
    </section>
  );
}
