import { previewLink } from '../../app/url/screen-keys.ts';
import { prefetchQuestion } from '../../lessons/questions/load.ts';
import { loadScreen, moduleOf } from './screen-modules.ts';

/**
 * Requests the code for a URL's screen and lesson in parallel, before the router asks for it piece by
 * piece. The router's own requests report any failure.
 */
export function prefetchRoute(url: string): void {
  const { screen, hasRun, isZoomed } = previewLink(url);
  const isQuestion = screen.kind === 'question';
  const module = moduleOf(screen, isQuestion && screen.question === 'drill' ? hasRun : isZoomed);
  // The first screen is drawn without React, whose download would delay it.
  if (isQuestion && module === 'first') return;
  void Promise.allSettled([
    import('./mount.tsx'),
    loadScreen(module),
    isQuestion && prefetchQuestion(screen.question, hasRun),
    isZoomed && import('../../lessons/questions/zoom/zoom-question.ts'),
  ]);
}
