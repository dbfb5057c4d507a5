/**
 * Embed mode shows a run, a lesson or a tour in an iframe on another site. `mountEmbed` is the entry
 * point. `embed-params.ts` parses the options in the URL, and `embed-code.ts` generates the HTML that
 * users copy. A plain run needs only the sandbox. For a lesson, `shell/start-embed.ts` starts
 * the app's own services and screens, which load only then.
 *
 * The parent page communicates through `postMessage`. `messages.ts` defines the protocol,
 * `parent-messaging.ts` sends and receives the messages, `commands.ts` executes requests, and
 * `EmbedNotifier` emits events. See docs/embedding.md.
 */

import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { browserFrameScheduler } from '../../app/browser/browser.ts';
import { createPlayer, type PlayerHandle } from '../../app/player/create-player.ts';
import { isWorthSkippingAhead } from '../../app/player/guided-pace.ts';
import { MAX_PACED_RATE } from '../../app/player/playback.ts';
import { OPENING_STOPPED_MESSAGE, openWhenPrepared } from '../../app/run/large-run.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { formatRoute, type RunRoute } from '../../app/url/route.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { LAST_ENGINE_WITH_FAILOVER_BUGS } from '../../sim/aurora/settings/engine-version.ts';
import { mountOpeningProgress, mountSeekProgress } from '../frame/seek-progress.ts';
import { installTermPopover } from '../frame/terms/term-popover.ts';
import type { SandboxPage } from '../sandbox/sandbox-page.ts';
import { createEmbedCommands } from './commands.ts';
import styles from './embed.module.css';
import { createEmbedHeader } from './embed-chrome.ts';
import { forwardKeysToParent, releaseKeysWhenHidden } from './embed-keys.ts';
import { EmbedNotifier } from './embed-notifier.ts';
import { type EmbedParams, parseEmbedParams } from './embed-params.ts';
import { type EmbeddedLesson, type EmbeddedRun, parseEmbedLink, rateOf } from './embed-route.ts';
import { createEmbedStage, reportSelections, showLinkView } from './embed-stage.ts';
import { followEmbeddedTour } from './embed-tour.ts';
import { emitEmbedEvent, listenForEmbedRequests } from './parent-messaging.ts';
import { onceVisible, pauseWhenOffscreen } from './visibility.ts';

const LESSON_LOAD_ERROR = 'This lesson could not be loaded. Check your connection and reload.';

/**
 * Opens the run at the start of its time range. If autoplay is requested, playback starts when the
 * embed becomes visible.
 */
function startPlayback(
  link: RunRoute,
  params: EmbedParams,
  reducedMotion: () => boolean,
): PlayerHandle {
  const { run, at, step } = link;
  const playerHandle: PlayerHandle = createPlayer(pauseWhenOffscreen(browserFrameScheduler), run, {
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
  if (params.plays && !reducedMotion())
    onceVisible(document.body, async () => {
      // Seeking to a late start position can take more than one frame.
      if (await player.settled()) player.play();
    });
  return playerHandle;
}

/** Mounts the sandbox with the embed header, and connects it to the parent page. */
function mountStage(
  { link, tour, problems }: EmbeddedRun,
  params: EmbedParams,
  playerHandle: PlayerHandle,
): void {
  const { player } = playerHandle;
  let page: SandboxPage | undefined;
  let currentLink = (): string => {
    const step = playerHandle.stepSelection.getState();
    const { record: _record, pg: _pg, ...linkUi } = link.ui;
    const ui = { ...linkUi, ...page?.choices.linkUi, ...playerHandle.recordSelection.linkUi() };
    return (
      browserUrl.base() +
      formatRoute({ ...link, step, ui, run: player.run(), at: player.position() })
    );
  };
  const header = createEmbedHeader(problems, () => currentLink());
  const stage = createEmbedStage(playerHandle, header, params.show, reportSelections());
  page = stage;
  showLinkView(link, stage, playerHandle);
  stage.show(true);
  const headline = stage.root.querySelector('#headline') as Node;
  if (tour) currentLink = followEmbeddedTour(tour, playerHandle, stage);
  mountSeekProgress(player);
  installTermPopover(player, { appUrl: browserUrl.base(), opensNewTab: true });
  const notifier = new EmbedNotifier(player, () => stage.says, problems);
  // The parent page also receives the stages at which a press does not stop.
  const { stepper } = playerHandle;
  stepper.subscribe(() => stepper.isPlayingThrough() && notifier.flush());
  // A click can change the caption without changing the player's position.
  new MutationObserver(() => notifier.scheduleFlush()).observe(headline, { childList: true });
  listenForEmbedRequests(createEmbedCommands(player, notifier));
  if (link.offeredLesson || player.run().scenario.config.engine <= LAST_ENGINE_WITH_FAILOVER_BUGS)
    void import('./link-notices.ts').then(({ mountLinkNotices }) =>
      mountLinkNotices(player, header, link.offeredLesson),
    );
}

/**
 * Shows why the run cannot be opened. There is no fallback run, so that the embedding page's author
 * sees the error.
 */
function showProblem(problem: string, { problems, run }: EmbedParams): void {
  const appLink = (): string => browserUrl.base() + run;
  const header = createEmbedHeader([problem, ...problems], appLink);
  header.classList.add(styles['errorOnly'] ?? '');
  document.body.append(header);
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
  root: HTMLElement,
  reducedMotion: () => boolean,
  startLesson: (lesson: EmbeddedLesson) => Promise<void>,
): Promise<void> {
  // An embed is controlled through `postMessage`, so remove the console API.
  delete window.redoscope;
  const params = parseEmbedParams(location.hash);
  watchHashChanges(params);
  forwardKeysToParent();
  const parsed = parseEmbedLink(params, innerHeight);
  const fail = (problem: string): void => {
    root.replaceChildren();
    showProblem(problem, params);
  };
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
  root.replaceChildren();
  // The `ready` event must describe the link's own screen.
  if (tour || link.step !== null || link.ui['open'] || hasTiles(link.run.scenario.config))
    await loadDetails();
  mountOpeningProgress();
  return openWhenPrepared(
    link.run,
    () => mountStage(embedded, params, startPlayback(link, params, reducedMotion)),
    () => fail(OPENING_STOPPED_MESSAGE),
  );
}
