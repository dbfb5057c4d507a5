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
import { OPENING_STOPPED_MESSAGE, openWhenPrepared } from '../../app/run/large-run.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { createSandboxPlayer } from '../../app/sandbox/sandbox-player.ts';
import { EMPTY_VERDICT } from '../../app/selectors/verdict.ts';
import { SANDBOX_SCREEN } from '../../app/store/navigation/screen.ts';
import { formatRoute } from '../../app/url/route.ts';
import { followForcedDarkMode } from '../../graphics/host/forced-dark.ts';
import type { DisplayItem } from '../../graphics/scene/drawing/display-list.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { type ParsedScenarioFile, parseScenarioFile } from '../../scenario/files/file.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { START_POSITION } from '../../sim/engine/time.ts';
import { guardAgainstStrayClicks } from '../frame/double-click.ts';
import { renderRoot, rootElement } from '../frame/root.tsx';
import { mountOpeningProgress, mountSeekProgress } from '../frame/seek-progress.ts';
import { guardSlidersFromSwipes } from '../frame/swipes.ts';
import { installTermPopover } from '../frame/terms/term-popover.ts';
import { SandboxContext } from '../kit/hooks/sandbox.ts';
import { loadAccount } from '../sandbox/account-loader.ts';
import { SavedRun } from './saved-run.tsx';
import { listenForStepKeys } from './step-keys.ts';

/**
 * True in a sandboxed iframe, which may be unable to navigate or open tabs. Links to the app are
 * omitted there.
 */
const isSandboxedFrame = (): boolean => origin === 'null' && parent !== window;

/** Without `appUrl`, the link is only a fragment. */
function buildCurrentLink({ playing, choices }: SandboxController, appUrl: string | null): string {
  const { player, stepSelection } = playing;
  const ui = { rate: player.rateUs(), ...choices.linkUi };
  const step = stepSelection.getState();
  const link = { run: player.run(), at: player.position(), play: false, title: '', ui };
  return (appUrl ?? '') + formatRoute({ ...link, kind: 'run', screen: SANDBOX_SCREEN, step });
}

/** If the page contains no run, plays the run of `#q=1`. */
function showRun(
  sandbox: SandboxController,
  saved: ParsedScenarioFile | null,
  setDisplayList: (read: () => readonly DisplayItem[]) => void,
): void {
  const { playing } = sandbox;
  const { player, director } = playing;
  const appUrl = saved?.page ?? null;
  if (saved) {
    const { run, at, rateUs } = saved;
    document.title = `${run.scenario.title}: Redoscope`;
    if (rateUs !== null) player.setRate(rateUs);
    player.open(run, at ?? START_POSITION);
    player.markArrival();
    playing.stepSelection.setState(saved.step ?? null);
  } else if (!prefersReducedMotion()) director.play();
  const hasApp = appUrl !== null && !isSandboxedFrame();
  const getLink = (): string => buildCurrentLink(sandbox, appUrl);
  renderRoot(
    <SandboxContext value={sandbox}>
      <SavedRun getLink={hasApp ? getLink : null} setDisplayList={setDisplayList} />
    </SandboxContext>,
  );
  mountSeekProgress(playing);
  installTermPopover(director, { appUrl: isSandboxedFrame() ? null : appUrl, opensNewTab: true });
  // An open definition takes Escape first.
  listenForStepKeys(sandbox);
}

const showProblem = (problem: string): void => renderRoot(<p>{problem}</p>);

/** The console API exists at once, even while a large run is being prepared. */
function mountStandalone(saved: ParsedScenarioFile | null): void {
  const playing = createSandboxPlayer(
    prefersReducedMotion,
    describeActWithTime,
    createSixCopiesRun(),
    SIX_COPIES_START_POSITION,
  );
  const { player } = playing;
  const sandbox = new SandboxController(playing, { loadAccount });
  let displayList = (): readonly DisplayItem[] => [];
  mountOpeningProgress();
  const mounted = openWhenPrepared(
    saved?.run ?? player.run(),
    () =>
      showRun(sandbox, saved, (read) => {
        displayList = read;
      }),
    () => showProblem(OPENING_STOPPED_MESSAGE),
  );
  const currentLink = (): string => buildCurrentLink(sandbox, saved?.page ?? null);
  const console = installConsoleApi(window, {
    ...playing,
    links: { currentLink },
    version: APP_VERSION,
    loaded: Promise.all([mounted, loadDetails()]).then(() => player.settled()),
    verdict: () => EMPTY_VERDICT,
  });
  console.setDisplayList(() => displayList());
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
document.body.replaceChildren(rootElement());
renderRoot(null);
if (parsed?.ok === false) showProblem(parsed.problem);
else mountStandalone(parsed?.value ?? null);
