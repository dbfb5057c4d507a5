/**
 * The components around the diagram, bundled as one chunk that loads right after the first frame.
 */

export { CaptionBar } from './caption/caption-bar.tsx';
export { ScenarioDescription } from './header/scenario-description.tsx';
export { SidePanels } from './layout/panels.tsx';
export { LinkErrorPage } from './notices/link-problem.tsx';
export { ToastNotice } from './notices/toast.tsx';
export { PlaybackBar } from './playback/playback.tsx';
export { OverlayGrid } from './stage/overlay-grid.tsx';
