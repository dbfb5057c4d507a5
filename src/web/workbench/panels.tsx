/** What surrounds the drawing: one piece of code that comes right after the first picture. */

export { CaptionBar } from './caption/caption-bar.tsx';
export { ScenarioDescription } from './header/scenario-description.tsx';
export { SidePanels } from './layout/panels.tsx';
export { LinkErrorPage } from './notices/link-problem.tsx';
export { ToastNotice } from './notices/toast.tsx';
export { PlaybackBar } from './playback/playback.tsx';
export { OverlayGrid } from './stage/overlay-grid.tsx';
