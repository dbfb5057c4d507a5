import { useLayoutEffect } from 'react';
import styles from './tour-bar.module.css';
import { TourLink } from './tour-link.tsx';

export const ExitButton = ({ exit }: { exit(): void }) => (
  <TourLink aria-keyshortcuts="Escape" onClick={exit}>
    Exit presentation
  </TourLink>
);

/** Presentation mode hides a lesson's buttons. Outside a tour, this bar stands in for a remote. */
export function PresenterBar({ move, exit }: { move(direction: 1 | -1): void; exit(): void }) {
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute('data-has-presenter-bar', true);
    return () => document.documentElement.removeAttribute('data-has-presenter-bar');
  }, []);
  return (
    <section id="presenter" className={styles['presenter']} aria-label="Presentation">
      <TourLink data-counts-presses onClick={() => move(-1)}>
        Back
      </TourLink>
      <TourLink data-counts-presses onClick={() => move(1)}>
        Forward
      </TourLink>
      <ExitButton exit={exit} />
    </section>
  );
}
