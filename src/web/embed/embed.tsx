/**
 * Embed mode shows a run, a lesson or a tour in an iframe on another site. `mountEmbed` is the entry
 * point. `embed-params.ts` parses the options in the URL, and `embed-code.ts` generates the HTML that
 * users copy. A plain run needs only the sandbox. For a lesson, `shell/start-embed.tsx` starts
 * the app's own services and screens, which load only then.
 *
 * The parent page communicates through `postMessage`. `messages.ts` defines the protocol,
 * `parent-messaging.ts` sends and receives the messages, `commands.ts` executes requests, and
 * `EmbedNotifier` emits events. See docs/embedding.md.
 */

import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { createPlayer, type PlayerHandle } from '../../app/player/create-player.ts';
import { isWorthSkippingAhead } from '../../app/player/guided-pace.ts';
import { MAX_PACED_RATE } from '../../app/player/playback.ts';
import { OPENING_STOPPED_MESSAGE, openWhenPrepared } from '../../app/run/large-run.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { formatRoute, type RunRoute } from '../../app/url/route.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { renderRoot } from '../frame/root.tsx';
import { mountOpeningProgress, mountSeekProgress } from '../frame/seek-progress.ts';
import { installTermPopover } from '../frame/terms/term-popover.ts';
import { SandboxContext } from '../kit/hooks/sandbox.ts';
import { createEmbedCommands } from './commands.ts';
import { EmbedHeader } from './embed-chrome.tsx';
import { forwardKeysToParent, releaseKeysWhenHidden } from './embed-keys.ts';
import { EmbedNotifier } from './embed-notifier.ts';
import { type EmbedParams, parseEmbedParams } from './embed-params.ts';
import { type EmbeddedLesson, type EmbeddedRun, parseEmbedLink, rateOf } from './embed-route.ts';
import { followEmbeddedTour } from './embed-tour.ts';
import { OnceVisible, RunView, TourView } from './embedded-run.tsx';
import { showLinkView, withShownView } from './link-view.ts';
import { emitEmbedEvent, listenForEmbedRequests } from './parent-messaging.ts';
import { listenForSelections } from './selections.ts';
import { timelineMarksOf } from './timeline-marks.ts';
import { createEmbedScheduler } from './visibility.ts';

const LESSON_LOAD_ERROR = 'This lesson could not be loaded. Check your connection and reload.';

/** Opens the run at the start of its time range. */
function openRun(link: RunRoute, params: EmbedParams, reducedMotion: () => boolean): PlayerHandle {
  const { run, at, step } = link;
  const playerHandle: PlayerHandle = createPlayer(createEmbedScheduler(), run, {
    reducedMotion,
    skipsIdleTime: () => isWorthSkippingAhead(playerHandle.player.view()),
    // The reader cannot change the link's speed, and “Skip the wait” may be hidden with the caption.
    keepsRate: (rateUs) => rateUs > MAX_PACED_RATE,
    describeAct: describeActWithTime,
  });
  const { player } = playerHandle;
  player.setRate(rateOf(link));
  player.open(run, at ?? undefined, params.until?.timeUs);
  player.markArrival();
  playerHandle.stepSelection.setState(params.plays ? null : step);
  return playerHandle;
}

/** Mounts the sandbox with the embed header, and connects it to the parent page. */
function mountStage(
  { link, tour, problems }: EmbeddedRun,
  params: EmbedParams,
  playerHandle: PlayerHandle,
): void {
  const { player, director } = playerHandle;
  const sandbox = new SandboxController(playerHandle);
  // The marks must see the run's events from the first.
  timelineMarksOf(playerHandle);
  showLinkView(link, sandbox);
  const followed = tour && followEmbeddedTour(tour, sandbox);
  const getLink = followed
    ? followed.appLink
    : () => browserUrl.base() + formatRoute(withShownView(link, sandbox));
  // Seeking to a late start position can take more than one frame.
  const play = (): void => void player.settled().then((isThere) => isThere && director.play());
  const run = (
    <RunView
      show={params.show}
      problems={problems}
      offeredLesson={link.offeredLesson}
      getLink={getLink}
    />
  );
  renderRoot(
    <SandboxContext value={sandbox}>
      {followed ? <TourView tour={followed}>{run}</TourView> : run}
      {params.plays && !playerHandle.reducedMotion() ? <OnceVisible start={play} /> : null}
    </SandboxContext>,
  );
  mountSeekProgress(playerHandle);
  installTermPopover(director, { appUrl: browserUrl.base(), opensNewTab: true });
  const notifier = new EmbedNotifier(player, () => sandbox.says, problems);
  // The parent page also receives the stages at which a press does not stop.
  const { stepper } = playerHandle;
  stepper.subscribe(() => stepper.isPlayingThrough() && notifier.flush());
  // A click can change the caption without changing the player's position.
  sandbox.state.subscribe((now, before) => {
    if (now.caption?.headline !== before.caption?.headline) notifier.scheduleFlush();
  });
  listenForEmbedRequests(createEmbedCommands(playerHandle, notifier));
}

/**
 * Shows why the run cannot be opened. There is no fallback run, so that the embedding page's author
 * sees the error.
 */
function showProblem(problem: string, { problems, run }: EmbedParams): void {
  const appLink = (): string => browserUrl.base() + run;
  renderRoot(<EmbedHeader isAlone problems={[problem, ...problems]} getLink={appLink} />);
  listenForEmbedRequests(problem);
  emitEmbedEvent('ready', { problems: [problem, ...problems] });
}

function applyTheme(theme: unknown): void {
  const { dataset } = document.documentElement;
  if (theme === 'light' || theme === 'dark') dataset['theme'] = theme;
  else delete dataset['theme'];
}

/**
 * Handles changes that the parent page makes to the URL fragment. A theme change is applied in
 * place, and any other change reloads the embed.
 */
function watchHashChanges(params: EmbedParams): void {
  const keyWithoutTheme = (value: EmbedParams): string => JSON.stringify({ ...value, theme: null });
  addEventListener('hashchange', () => {
    const next = parseEmbedParams(location.hash);
    if (keyWithoutTheme(next) === keyWithoutTheme(params)) applyTheme(next.theme);
    else location.reload();
  });
}

/** Mounts the embed that the URL fragment describes. An embed does not write to browser storage. */
export async function mountEmbed(
  reducedMotion: () => boolean,
  startLesson: (lesson: EmbeddedLesson) => Promise<void>,
): Promise<void> {
  // An embed is controlled through `postMessage`, so remove the console API.
  delete window.redoscope;
  const params = parseEmbedParams(location.hash);
  watchHashChanges(params);
  forwardKeysToParent();
  listenForSelections();
  const parsed = parseEmbedLink(params, innerHeight);
  const fail = (problem: string): void => showProblem(problem, params);
  if (!parsed.ok) return fail(parsed.problem);
  const embedded = parsed.value;
  const isRun = embedded.kind === 'run';
  applyTheme(params.theme ?? (isRun ? embedded.link.ui['theme'] : embedded.theme));
  if (!isRun || embedded.tour) releaseKeysWhenHidden();
  if (!isRun)
    return startLesson(embedded).catch((error: unknown) => {
      reportError(error);
      fail(LESSON_LOAD_ERROR);
    });
  const { link, tour } = embedded;
  renderRoot(null);
  // The `ready` event must describe the link's own screen.
  if (tour || link.step !== null || link.ui['open'] || hasTiles(link.run.scenario.config))
    await loadDetails();
  mountOpeningProgress();
  return openWhenPrepared(
    link.run,
    () => mountStage(embedded, params, openRun(link, params, reducedMotion)),
    () => fail(OPENING_STOPPED_MESSAGE),
  );
}
