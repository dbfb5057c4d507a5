import { useEffect, useRef } from 'react';
import type { AttemptStack } from '../../lessons/adapters/incident/attempts.ts';
import captionStyles from '../frame/caption.module.css';
import { Headline } from '../frame/caption-cell.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { LinkButton } from '../kit/link-button.tsx';
import styles from './incident.module.css';
import { IncidentText } from './incident-text.tsx';
import { useIncident, useIncidentControls } from './use-incident.ts';

interface IncidentCaptionProps {
  readonly attempts: AttemptStack;
  readonly isRetrying: boolean;
}

const BAR_GAP_PX = 8;

/** On a phone, the screen scrolls behind its buttons. `scrollIntoView` would also move a host page. */
function scrollAboveBar(element: HTMLElement): void {
  const frame = element.closest('[data-scrolls]');
  const barTop = frame?.querySelector('[data-frame="bar"]')?.getBoundingClientRect().top;
  const coveredPx = element.getBoundingClientRect().bottom - (barTop ?? Infinity);
  if (coveredPx > 0) frame?.scrollBy(0, coveredPx + BAR_GAP_PX);
}

export function IncidentCaption({ attempts, isRetrying }: IncidentCaptionProps) {
  const { player, questions } = usePage();
  const controls = useIncidentControls();
  const heading = useRef<HTMLHeadingElement>(null);
  const root = useFocusFallback<HTMLDivElement>(heading);
  const read = () => ({
    attempts,
    caption: questions.caption(),
    // The caption comes from the attempt's recording, which can finish after the player has arrived.
    isProvisional: player.state() === 'seeking' || !controls.attempts()?.current.recording.outcome,
  });
  const shown = useRef(read());
  const caption = useIncident(() => {
    // The captions that a seek passes would only flicker.
    if (controls.question && (player.state() !== 'seeking' || shown.current.attempts !== attempts))
      shown.current = read();
    const { caption, isProvisional } = shown.current;
    return caption && { ...caption, isProvisional };
  });
  const isPaused = useIncident(() => !player.isPlaying());
  const isAtStart = useIncident(() => player.destination().timeUs === 0);
  const detailLine = useRef<HTMLParagraphElement>(null);
  const result = caption?.isAnswered ? caption.detail : null;
  useEffect(() => {
    if (result !== null && detailLine.current) scrollAboveBar(detailLine.current);
  }, [result]);
  if (!caption) return null;
  const { headline, isAnswered, isProvisional } = caption;
  const detail = isRetrying && isAnswered ? 'Each fix replays the same failure.' : caption.detail;
  // During playback, captions change faster than they can be spoken.
  const politeness = isAnswered || isPaused ? 'polite' : 'off';
  return (
    <div ref={root} className={styles['caption']}>
      <Headline
        ref={heading}
        aria-live={politeness}
        aria-atomic="true"
        aria-busy={(isPaused && isProvisional) || undefined}
      >
        <IncidentText text={headline} />
      </Headline>
      <p ref={detailLine} className={captionStyles['detail']}>
        <span aria-live={politeness} aria-atomic>
          <IncidentText text={detail} precedingText={headline} />
        </span>
      </p>
      <div className={captionStyles['links']}>
        {isAtStart ? null : (
          <LinkButton data-counts-presses onClick={() => controls.step(-1)}>
            Previous step
          </LinkButton>
        )}
        {attempts.added.length > 0 && <LinkButton onClick={() => controls.undo()}>Undo</LinkButton>}
      </div>
    </div>
  );
}
