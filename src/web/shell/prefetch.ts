import { isLessonScreen } from '../../app/store/navigation/screen.ts';
import { type LinkPreview, previewLink } from '../../app/url/screen-keys.ts';
import { prefetchQuestion } from '../../lessons/course/load.ts';
import { VIEW_MODULES } from '../workbench/views/view-modules.ts';
import { loadScreen, moduleOf } from './screen-modules.ts';

/** A link's seek waits for this code. At an early moment, the account would only delay the picture. */
function prefetchSandbox({ hasDetails, isLate }: LinkPreview): void {
  void Promise.allSettled([
    hasDetails && import('../../app/sandbox/details/details.ts'),
    isLate && import('../sandbox/account/account-parts.ts'),
  ]);
}

/**
 * Requests the code for a URL's screen and lesson in parallel, before the app asks for it piece by
 * piece. The app's own requests report any failure.
 */
export function prefetchRoute(url: string): void {
  const preview = previewLink(url);
  const { screen, hasRun, isZoomed, showsCourse } = preview;
  const module = moduleOf(screen, screen.kind === 'drill' ? hasRun : isZoomed);
  if (module === 'first' || module === 'workbench') prefetchSandbox(preview);
  // The sandbox is drawn without the shell, whose download would delay it.
  if (module === 'first' && !showsCourse && !preview.isTour) return;
  void Promise.allSettled([
    // The simulator and the picture arrive first. This runs their modules without waiting for the rest.
    import('./start-sandbox.ts'),
    isLessonScreen(screen) && prefetchQuestion(screen.lesson, hasRun),
    import('./shell.tsx'),
    loadScreen(module),
    showsCourse && loadScreen('course'),
    module === 'workbench' && import('../../sim/aurora/narration/narrate.ts'),
    module === 'practice' && import('../../lessons/practice/problems.ts'),
    module === 'log' && import('../../app/edited-log/log-editor.ts'),
    isZoomed && import('../../lessons/adapters/zoom/zoom-question.ts'),
    screen.view && screen.view !== 'cluster' && VIEW_MODULES[screen.view](),
  ]);
}
