/**
 * The workbench is a CSS grid of five regions: header, stage (the main view), caption, side panel
 * and playback bar. `useLayoutMode` selects their arrangement.
 */
import type { ReactNode } from 'react';
import { useAppState } from '../../kit/hooks/page.ts';
import { RegionErrorBoundary } from '../../kit/region-boundary.tsx';
import { useLayoutMode } from '../hooks/use-layout-mode.ts';
import { useOpenPanel } from '../hooks/use-panel.ts';
import styles from './frame.module.css';

interface PageFrameProps {
  readonly header: ReactNode;
  readonly description: ReactNode;
  readonly stage: ReactNode;
  /** The caption bar below the diagram. */
  readonly caption: ReactNode;
  readonly panels: ReactNode;
  readonly playback: ReactNode;
}

/**
 * Lays out the page's regions. The stage has the same position in the React tree in every layout,
 * so its canvas survives a resize.
 */
export function PageFrame({
  header,
  description,
  stage,
  caption,
  panels,
  playback,
}: PageFrameProps) {
  const layoutMode = useLayoutMode();
  const panel = useOpenPanel();
  const tab = useAppState((state) => state.tab);
  const panelPercent = useAppState((state) => state.settings.panel.size);
  return (
    <div
      className={styles['frame']}
      data-arrangement={layoutMode}
      data-tab={tab}
      data-panel={panel ?? undefined}
      style={{ '--panel-share': `${panelPercent}vw` }}
    >
      {header}
      <main className={styles['stage']} aria-label="Main view" id="stage" tabIndex={-1}>
        {description}
        <RegionErrorBoundary name="Main view">{stage}</RegionErrorBoundary>
      </main>
      <section className={styles['caption']} aria-label="Caption" id="caption" tabIndex={-1}>
        <RegionErrorBoundary name="Caption">{caption}</RegionErrorBoundary>
      </section>
      {panels}
      <section className={styles['playback']} aria-label="Playback" id="playback" tabIndex={-1}>
        <RegionErrorBoundary name="Playback">{playback}</RegionErrorBoundary>
      </section>
    </div>
  );
}
