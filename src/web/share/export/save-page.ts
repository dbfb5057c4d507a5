import type { AppServices } from '../../../app/app.ts';
import { err } from '../../../sim/engine/result.ts';
import { formatClockTime } from '../../../text/time.ts';
import { currentBuildVersion } from '../../offline/registration.ts';
import { captureSavedPage, needsWholeApp, type PageSubject } from '../outputs/saved-screen.ts';
import { downloadText, exportFileName } from './download.ts';

type PageSource = Pick<AppServices, 'links' | 'player' | 'playing' | 'store'>;

const LOAD_FAILED_TEXT = 'The web page could not be created. Check your connection and try again.';

let ownHtml: string | undefined;

/** A saved page has no site to fetch a template from, so it saves copies of itself. */
export function setPageTemplate(html: string): void {
  ownHtml = html;
}

/** Fetches a template of the current build. The offline cache contains both. */
async function fetchPageTemplate(hasWholeApp: boolean): Promise<string> {
  if (ownHtml) return ownHtml;
  const name = hasWholeApp ? 'standalone-app.html' : 'standalone.html';
  const response = await fetch(`./${name}?${currentBuildVersion()}`);
  if (!response.ok) throw new Error(response.statusText);
  return response.text();
}

function fileNameOf({ player, links }: PageSource, subject: PageSubject): string {
  if (typeof subject === 'object')
    return 'tour' in subject
      ? exportFileName('tour', subject.tour.title)
      : exportFileName('my-answers');
  const { screen } = links.currentRoute();
  if (subject === 'screen' && screen.kind !== 'workbench' && screen.kind !== 'first')
    return exportFileName(screen.lesson);
  const { scenario, seed } = player.run();
  return exportFileName(scenario.id, seed, formatClockTime(player.position().timeUs));
}

/** Saves a self-contained web page. */
export async function saveStandalonePage(
  app: PageSource,
  subject: PageSubject = 'screen',
): Promise<void> {
  const { toast } = app.store.getState();
  // The screen may change while the template downloads, so it is captured first.
  const name = fileNameOf(app, subject);
  const fillIn = captureSavedPage(app, subject);
  const page = await fetchPageTemplate(needsWholeApp(subject, app.links.currentRoute())).then(
    fillIn,
    () => err(LOAD_FAILED_TEXT),
  );
  if (!page.ok) return toast(page.problem, { tone: 'problem' });
  downloadText(`${name}.html`, page.value, 'text/html');
  toast('Web page saved. Open the file in a browser to play it.');
}
