import type { HeadStart, LinkRecorder } from '../../app/ahead/head-start.ts';
import { isReturnToPage } from '../../app/browser/browser.ts';
import { isLessonScreen, type RunScreen } from '../../app/store/navigation/screen.ts';
import { type LinkPreview, previewLink } from '../../app/url/screen-keys.ts';
import { prefetchQuestion } from '../../lessons/course/load.ts';
import { VIEW_MODULES } from '../workbench/views/view-modules.ts';
import { moduleOf } from './module-of.ts';
import { loadScreen, type ScreenModule } from './screen-modules.ts';

async function loadRecorder(screen: RunScreen, module: ScreenModule): Promise<LinkRecorder> {
  if (module === 'first' || module === 'workbench')
    return (await import('../../app/ahead/prepared-run.ts')).recordAccount;
  if (isLessonScreen(screen) && screen.lesson === 'failover')
    return (await import('../../lessons/story/failover/recordings.ts')).recordLink;
  return () => ({});
}

/** A reload may continue the run that the tab has kept, in place of the link's. */
async function startSimulating(screen: RunScreen, module: ScreenModule) {
  const code = import('../../app/ahead/head-start.ts');
  const recorder = loadRecorder(screen, module);
  void Promise.allSettled([recorder]);
  const { startAhead } = await code;
  return isReturnToPage() ? undefined : startAhead(recorder);
}

/**
 * Requests the code for a URL's screen and lesson in parallel, before the app asks for it piece by
 * piece. A link to a late moment is simulated meanwhile, so that code is requested first. The app's
 * own requests report any failure.
 */
export function prefetchRoute(url: string): Promise<HeadStart | undefined> | undefined {
  const preview = previewLink(url);
  const { screen, hasRun, isZoomed, isLate } = preview;
  const module = moduleOf(screen, screen.kind === 'drill' ? hasRun : isZoomed);
  const headStart = isLate ? startSimulating(screen, module).catch(() => undefined) : undefined;
  prefetchScreen(preview, module);
  return headStart;
}

function prefetchScreen(preview: LinkPreview, module: ScreenModule): void {
  const { screen, hasRun, isZoomed, showsCourse, hasDetails } = preview;
  if (hasDetails && (module === 'first' || module === 'workbench'))
    void Promise.allSettled([import('../../app/sandbox/details/details.ts')]);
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
