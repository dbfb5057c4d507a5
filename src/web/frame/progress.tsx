import { createContext, type RefObject, useContext, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { LinkButton } from '../kit/link-button.tsx';
import styles from './seek-progress.module.css';
import { type ShownWork, shownWork } from './seek-progress.ts';

export const CaptionContext = createContext<RefObject<HTMLElement | null> | null>(null);

/** The progress of long work, as a line of the caption. It belongs after the headline. */
export function Progress() {
  const caption = useContext(CaptionContext)?.current;
  return useStore(shownWork).map(
    (each) => each.caption && each.caption === caption && <Line key={each.work.name} {...each} />,
  );
}

/** Announces long work, and shows its progress if no caption does. */
export const LooseProgress = () =>
  useStore(shownWork).flatMap((each) => [
    !each.caption && <Line key={each.work.name} {...each} />,
    <p key={`${each.work.name} said`} className="visually-hidden" aria-live="polite">
      {each.isAnnounced ? `${each.label}. Choose “${each.work.stopLabel}” to cancel.` : ''}
    </p>,
  ]);

/** The line may only be moving to the caption of another screen. */
const keepFocus = (line: HTMLElement | null) => () => {
  if (!line?.contains(document.activeElement)) return;
  queueMicrotask(() =>
    (
      document.querySelector<HTMLElement>('[data-stops-work]') ??
      document.getElementById('playback')
    )?.focus(),
  );
};

function Line({ work, caption, label, amount, fraction }: ShownWork) {
  const stop = useRef<HTMLButtonElement>(null);
  // On a page that has just opened, one press of Tab reaches the button.
  useEffect(() => {
    const takeFirstTab = (event: KeyboardEvent): void => {
      if (event.key !== 'Tab' || event.shiftKey || event.target !== document.body) return;
      event.preventDefault();
      stop.current?.focus();
    };
    addEventListener('keydown', takeFirstTab);
    return () => removeEventListener('keydown', takeFirstTab);
  }, []);
  return (
    <section
      ref={keepFocus}
      className={styles['line']}
      aria-label={work.name}
      data-loose={!caption || undefined}
    >
      <label>
        <span>{label}</span>
        <progress value={fraction ?? undefined} />
      </label>
      <bdi className={styles['amount']} translate="no">
        {amount}
      </bdi>
      <LinkButton ref={stop} data-stops-work onClick={work.stop}>
        {work.stopLabel}
      </LinkButton>
    </section>
  );
}
