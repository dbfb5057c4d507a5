import type { ReactNode } from 'react';
import { useApp } from '../hooks/page.ts';
import { useArrangement } from '../hooks/use-arrangement.ts';
import { usePanel } from '../hooks/use-panel.ts';
import { RegionBoundary } from '../kit/region-boundary.tsx';
import styles from './frame.module.css';

interface PageFrameProps {
  readonly header: ReactNode;
  readonly description: ReactNode;
  readonly stage: ReactNode;
  /** The sentence below the picture. */
  readonly caption: ReactNode;
  readonly panels: ReactNode;
  readonly playback: ReactNode;
}

/** Where everything stands. The stage keeps its place in the tree, so its canvas survives a resize. */
export function PageFrame({
  header,
  description,
  stage,
  caption,
  panels,
  playback,
}: PageFrameProps) {
  const arrangement = useArrangement();
  const panel = usePanel();
  const tab = useApp((state) => state.tab);
  const share = useApp((state) => state.settings.panel.size);
  return (
    <div
      className={styles['frame']}
      data-arrangement={arrangement}
      data-tab={tab}
      data-panel={panel ?? undefined}
      style={{ '--panel-share': `${share}vw` }}
    >
      {header}
      <main className={styles['stage']} aria-label="Main view" id="stage" tabIndex={-1}>
        {description}
        <RegionBoundary name="Main view">{stage}</RegionBoundary>
      </main>
      <section className={styles['telling']} aria-label="Caption" id="telling" tabIndex={-1}>
        <RegionBoundary name="Caption">{caption}</RegionBoundary>
      </section>
      {panels}
      <section className={styles['playback']} aria-label="Playback" id="playback" tabIndex={-1}>
        <RegionBoundary name="Playback">{playback}</RegionBoundary>
      </section>
    </div>
  );
}
