import { type PropsWithChildren, useCallback, useRef } from 'react';
import { useStore } from 'zustand';
import type { LessonName } from '../../lessons/names.ts';
import { useSandbox } from '../kit/hooks/sandbox.ts';
import { useListeners } from '../kit/hooks/use-listeners.ts';
import { TourBar } from '../tours/tour-bar.tsx';
import styles from './embed.module.css';
import { EmbedHeader, NeedsAppNotice } from './embed-chrome.tsx';
import type { EmbedDisplayMode } from './embed-params.ts';
import type { EmbeddedTour } from './embed-tour.ts';
import { EmbeddedSandbox } from './embedded-sandbox.tsx';
import { LinkNotices } from './link-notices.tsx';

interface RunViewProps {
  readonly show: EmbedDisplayMode;
  readonly problems: readonly string[];
  readonly offeredLesson: LessonName | undefined;
  getLink(): string;
}

/** An embed of a plain run, which needs none of the app's services. */
export function RunView({ show, problems, offeredLesson, getLink }: RunViewProps) {
  const Header = useCallback(
    ({ children }: PropsWithChildren) => (
      <EmbedHeader problems={problems} getLink={getLink}>
        {children}
        <LinkNotices lesson={offeredLesson} />
      </EmbedHeader>
    ),
    [problems, offeredLesson, getLink],
  );
  return <EmbeddedSandbox Header={Header} show={show} />;
}

/** An embedded tour of plain runs. A moment on any other screen links to the full app. */
export function TourView({ tour, children }: PropsWithChildren<{ readonly tour: EmbeddedTour }>) {
  const sandbox = useSandbox();
  const state = useStore(tour.controls.state);
  const isPlayable = useStore(tour.route, Boolean);
  return (
    <>
      {state && (
        <TourBar
          controls={tour.controls}
          state={state}
          headline={() => (isPlayable ? sandbox.says : '')}
        />
      )}
      {isPlayable ? children : <NeedsAppNotice key={state?.place.index} getLink={tour.appLink} />}
    </>
  );
}

/** Calls `start` once, when the center of the page first becomes visible. */
export function OnceVisible({ start }: { start(): void }) {
  const center = useRef<HTMLElement>(null);
  useListeners(center, (element, signal) => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      start();
    });
    observer.observe(element);
    signal.addEventListener('abort', () => observer.disconnect());
  });
  return <i ref={center} className={styles['center']} />;
}
