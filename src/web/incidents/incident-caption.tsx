import { useRef } from 'react';
import type { AttemptStack } from '../../lessons/questions/incident/attempts.ts';
import landingStyles from '../frame/frame.module.css';
import { usePage } from '../kit/hooks/page.ts';
import { useFocusFallback } from '../screen/use-focus-fallback.ts';
import styles from './incident.module.css';
import { IncidentText } from './incident-text.tsx';
import { useIncident, useIncidentControls } from './use-incident.ts';

interface IncidentCaptionProps {
  readonly attempts: AttemptStack;
  readonly isRetrying: boolean;
}

export function IncidentCaption({ attempts, isRetrying }: IncidentCaptionProps) {
  const { player, questions } = usePage();
  const controls = useIncidentControls();
  const heading = useRef<HTMLHeadingElement>(null);
  const root = useFocusFallback(heading);
  const shown = useRef({ attempts, caption: questions.caption() });
  const caption = useIncident(() => {
    // The captions that a seek passes would only flicker.
    if (controls.question && (player.state() !== 'seeking' || shown.current.attempts !== attempts))
      shown.current = { attempts, caption: questions.caption() };
    return shown.current.caption;
  });
  const isPaused = useIncident(() => !player.isPlaying());
  const isAtStart = useIncident(() => player.destination().timeUs === 0);
  if (!caption) return null;
  const { headline, isAnswered } = caption;
  const detail = isRetrying && isAnswered ? 'Each fix replays the same failure.' : caption.detail;
  return (
    <section ref={root} className={styles['caption']}>
      <h2
        ref={heading}
        id="headline"
        tabIndex={-1}
        className={landingStyles['headline']}
        // During playback, captions change faster than they can be spoken.
        aria-live={isAnswered || isPaused ? 'polite' : 'off'}
        aria-atomic="true"
      >
        <IncidentText text={headline} />
      </h2>
      <p className={landingStyles['detail']}>
        <span>
          <IncidentText text={detail} precedingText={headline} />
        </span>{' '}
        <span className={landingStyles['prompt']}>
          {isAtStart ? null : <StepButton direction={-1} />}
          {isAnswered ? null : <StepButton direction={1} />}
          {attempts.added.length > 0 && (
            <button type="button" className={landingStyles['link']} onClick={() => controls.undo()}>
              Undo
            </button>
          )}
        </span>
      </p>
    </section>
  );
}

function StepButton({ direction }: { readonly direction: 1 | -1 }) {
  const controls = useIncidentControls();
  return (
    <button
      type="button"
      className={landingStyles['link']}
      onClick={() => controls.step(direction)}
    >
      {direction > 0 ? 'Next step' : 'Previous step'}
    </button>
  );
}
