/** What surrounds the drawing: one piece of code that comes right after the first picture. */

export { ScenarioDescription } from './header/scenario-description.tsx';
export { Panels } from './layout/panels.tsx';
export { LinkProblem } from './notices/link-problem.tsx';
export { ToastNotice } from './notices/toast.tsx';
export { Playback } from './playback/playback.tsx';
export { OverlayGrid } from './stage/overlay-grid.tsx';
export { CaptionBar } from './telling/telling.tsx';
