/**
 * The entry point of a saved page that holds the whole app. Its one script also runs in the page's
 * workers, so that the file needs no second copy of the simulator.
 */
import '../workbench/fonts/fonts.css';
import '../standalone/standalone.css';

if ('document' in globalThis)
  void import('./open-saved-page.tsx').then(({ openSavedPage }) => openSavedPage());
else void import('../../app/lab/worker.ts');
