import type { AppServices } from '../../../app/app.ts';
import { buildStandalonePage } from '../../../scenario/files/file.ts';
import { findPublicBaseUrl } from '../../../scenario/files/run-page.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { err } from '../../../sim/engine/result.ts';
import { currentBuildVersion } from '../../offline/registration.ts';
import { downloadText, exportFileName } from './download.ts';

const LOAD_FAILED_TEXT = 'The web page could not be created. Check your connection and try again.';

/**
 * Fetches the standalone player's HTML for the current build. The offline cache also contains this
 * file.
 */
async function fetchPageTemplate(): Promise<string> {
  const response = await fetch(`./standalone.html?${currentBuildVersion()}`);
  if (!response.ok) throw new Error(response.statusText);
  return response.text();
}

/** Saves the run as a self-contained web page that opens at the current position. */
export async function saveStandalonePage({
  player,
  playing,
  store,
}: Pick<AppServices, 'player' | 'playing' | 'store'>): Promise<void> {
  const { toast } = store.getState();
  const run = player.run();
  const at = player.position();
  const step = playing.stepSelection.getState() ?? undefined;
  const viewState = { at, step, rateUs: player.rateUs(), page: findPublicBaseUrl(location.href) };
  const page = await fetchPageTemplate().then(
    (template) => buildStandalonePage(template, run, viewState),
    () => err(LOAD_FAILED_TEXT),
  );
  if (!page.ok) {
    toast(page.problem, { tone: 'problem' });
    return;
  }
  const name = exportFileName(run.scenario.id, run.seed, formatClockTime(at.timeUs));
  downloadText(`${name}.html`, page.value, 'text/html');
  toast('Web page saved. Open the file in a browser to play it.');
}
