/**
 * The entry point of the standalone page: a single HTML file that plays one saved run. It reads the
 * run from its own `#run` element and shows it in the sandbox view. It needs no server,
 * network access, or browser storage.
 */
import './standalone.css';
import { prefersReducedMotion } from '../../app/browser/browser.ts';
import { guardAgainstStrayKeys } from '../../app/browser/stray-keys.ts';
import { installConsoleApi } from '../../app/console/console-api.ts';
import { APP_VERSION } from '../../app/console/version.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import { OPENING_STOPPED_MESSAGE, openWhenPrepared } from '../../app/run/large-run.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { createSandboxPlayer } from '../../app/sandbox/sandbox-player.ts';
import { EMPTY_VERDICT } from '../../app/selectors/verdict.ts';
import { SANDBOX_SCREEN } from '../../app/store/navigation/screen.ts';
import { formatRoute } from '../../app/url/route.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { followForcedDarkMode } from '../../graphics/host/forced-dark.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { type ParsedScenarioFile, parseScenarioFile } from '../../scenario/files/file.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { createOpenInAppLink } from '../embed/embed-chrome.ts';
import { mountLinkNotices } from '../embed/link-notices.ts';
import { guardAgainstStrayClicks } from '../frame/double-click.ts';
import { createBareHeader } from '../frame/header.ts';
import { mountOpeningProgress, mountSeekProgress } from '../frame/seek-progress.ts';
import { installTermPopover } from '../frame/terms/term-popover.ts';
import { guardSlidersFromSwipes } from '../frame/touch/swipes.ts';
import { SandboxPage } from '../sandbox/sandbox-page.ts';
import { listenForStepKeys } from './step-keys.ts';

/**
 * True in a sandboxed iframe, which may be unable to navigate or open tabs. Links to the app are
 * omitted there.
 */
const isSandboxedFrame = (): boolean => origin === 'null' && parent !== window;

/**
 * Returns a link to the current position in the run. If `appUrl` is null, returns only the URL
 * fragment.
 */
function buildCurrentLink(
  { player, stepSelection }: PlayerHandle,
  appUrl: string | null,
  settings: LinkUiSettings,
): string {
  const ui = { rate: player.rateUs(), ...settings };
  const step = stepSelection.getState();
  const link = { run: player.run(), at: player.position(), play: false, title: '', ui };
  return (appUrl ?? '') + formatRoute({ ...link, kind: 'run', screen: SANDBOX_SCREEN, step });
}

/**
 * Shows the saved run. If the page contains no run, plays the run of `#q=1`.
 */
function mountStage(playing: PlayerHandle, saved: ParsedScenarioFile | null): SandboxPage {
  const { player } = playing;
  const appUrl = saved?.page ?? null;
  if (saved) {
    const { run, at, rateUs } = saved;
    document.title = `${run.scenario.title}: Redoscope`;
    if (rateUs !== null) player.setRate(rateUs);
    player.open(run, at ?? START_POSITION);
    player.markArrival();
    playing.stepSelection.setState(saved.step ?? null);
  } else if (!prefersReducedMotion()) player.play();
  const header = createBareHeader();
  const hasApp = appUrl !== null && !isSandboxedFrame();
  const chrome = {
    header,
    stage: createElement('main', undefined),
    openQuestions: null,
    openMenu: () => {},
  };
  const stage = new SandboxPage(document.body, playing, chrome);
  const currentLink = (): string => buildCurrentLink(playing, appUrl, stage.choices.linkUi);
  if (hasApp) header.root.append(createOpenInAppLink(currentLink));
  stage.show(true);
  mountSeekProgress(player);
  installTermPopover(player, { appUrl: isSandboxedFrame() ? null : appUrl, opensNewTab: true });
  // An open definition takes Escape first.
  listenForStepKeys(stage);
  mountLinkNotices(player, header.root);
  return stage;
}

const showProblem = (problem: string): void =>
  document.body.append(createElement('p', undefined, problem));

/** The console API exists at once, even while a large run is being prepared. */
function mountStandalone(saved: ParsedScenarioFile | null): void {
  const playing = createSandboxPlayer(
    prefersReducedMotion,
    describeActWithTime,
    createSixCopiesRun(),
    SIX_COPIES_START_POSITION,
  );
  const { player, stats } = playing;
  let stage: SandboxPage | undefined;
  mountOpeningProgress();
  const mounted = openWhenPrepared(
    saved?.run ?? player.run(),
    () => {
      stage = mountStage(playing, saved);
    },
    () => showProblem(OPENING_STOPPED_MESSAGE),
  );
  const currentLink = (): string =>
    buildCurrentLink(playing, saved?.page ?? null, stage?.choices.linkUi ?? {});
  const console = installConsoleApi(window, {
    player,
    links: { currentLink },
    stats,
    version: APP_VERSION,
    loaded: Promise.all([mounted, loadDetails()]).then(() => player.settled()),
    verdict: () => EMPTY_VERDICT,
  });
  console.setDisplayList(() => stage?.displayList() ?? []);
  console.setReady();
}

guardAgainstStrayKeys();
guardAgainstStrayClicks();
guardSlidersFromSwipes();
followForcedDarkMode();
const scenarioText = document.getElementById('run')?.textContent ?? '';
const parsed = scenarioText.trim() === '' ? null : parseScenarioFile(scenarioText);
// Clear the body, because a copy saved with the browser's "Save page" command contains previously
// rendered content.
document.body.replaceChildren();
if (parsed?.ok === false) showProblem(parsed.problem);
else mountStandalone(parsed?.value ?? null);
