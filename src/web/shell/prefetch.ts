import type { RunScreen } from '../../app/store/navigation/screen.ts';
import { previewLink } from '../../app/url/screen-keys.ts';
import { prefetchQuestion } from '../../lessons/questions/load.ts';
import { VIEW_MODULES } from '../workbench/views/view-modules.ts';
import { loadScreen, moduleOf } from './screen-modules.ts';

/**
 * Requests the code for a URL's screen and lesson in parallel, before the app asks for it piece by
 * piece. The app's own requests report any failure.
 */
export function prefetchRoute(url: string): void {
  const { screen, hasRun, isZoomed, showsCourse } = previewLink(url);
  const isQuestion = screen.kind === 'question';
  const module = moduleOf(screen, isQuestion && screen.question === 'drill' ? hasRun : isZoomed);
  // The first screen is drawn without React, whose download would delay it.
  if (isQuestion && module === 'first' && !showsCourse) return;
  void Promise.allSettled([
    import('./mount.tsx'),
    loadScreen(module),
    showsCourse && loadScreen('course'),
    ...requestLesson(screen, hasRun),
    module === 'practice' && import('../../lessons/practice/problems.ts'),
    isZoomed && import('../../lessons/questions/zoom/zoom-question.ts'),
    !isQuestion && screen.view !== 'cluster' && VIEW_MODULES[screen.view](),
  ]);
}

function requestLesson(screen: RunScreen, hasRun: boolean): readonly Promise<unknown>[] {
  if (screen.kind === 'workbench') return [];
  if (screen.kind === 'question') return [prefetchQuestion(screen.question, hasRun)];
  return [
    import('../../app/story/story-controller.ts'),
    import('../../lessons/chapters/chapters.ts'),
    screen.kind === 'chapter' && screen.isSimple
      ? import('../workbench/story/landing-story.tsx')
      : import('../workbench/story/story-panel.tsx'),
  ];
}
