/**
 * Embed mode shows a run in an iframe on another site, using a reduced version of the landing page.
 * `mountEmbed` is the entry point. `embed-params.ts` parses the options in the URL, and
 * `embed-code.ts` generates the HTML that users copy.
 *
 * The parent page communicates through `postMessage`. `messages.ts` defines the protocol,
 * `parent-messaging.ts` sends and receives the messages, `commands.ts` executes requests, and
 * `EmbedNotifier` emits events. See docs/embedding.md.
 */

import { browserFrameScheduler } from '../../app/browser/browser.ts';
import {
  createPlayer,
  DEFAULT_PLAYER_HOOKS,
  type PlayerHandle,
} from '../../app/player/create-player.ts';
import { needsManualRecovery } from '../../app/selectors/manual-recovery.ts';
import type { EntityRef } from '../../app/store/app-store.ts';
import { parseOpened } from '../../app/store/opened-text.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { formatRoute, type RunRoute } from '../../app/url/route.ts';
import { createElement } from '../../graphics/host/dom.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { findLinkInText } from '../../scenario/links/link.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { loadDetails } from '../landing/details/load-details.ts';
import { LandingPage } from '../landing/landing-page.ts';
import type { OpenedChoice } from '../landing/opened-choice.ts';
import { mountSeekProgressBanner } from '../landing/seek-progress-banner.ts';
import { installTermPopover } from '../landing/terms/term-popover.ts';
import { createEmbedCommands } from './commands.ts';
import styles from './embed.module.css';
import { createEmbedHeader, embedMargins, openFleetInApp } from './embed-chrome.ts';
import { EmbedNotifier } from './embed-notifier.ts';
import { type EmbedParams, parseEmbedParams } from './embed-params.ts';
import { type ParsedEmbedLink, parseEmbedLink, rateOf } from './embed-route.ts';
import { followEmbeddedTour } from './embed-tour.ts';
import { emitEmbedEvent, forwardKeysToParent, listenForEmbedRequests } from './parent-messaging.ts';
import { onceVisible, pauseWhenOffscreen } from './visibility.ts';

const PRACTICE_NEEDS_APP = 'This practice problem needs the full app. Choose “Open in Redoscope”.';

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
    ...DEFAULT_PLAYER_HOOKS,
    reducedMotion,
    skipsIdleTime: () => !needsManualRecovery(playerHandle.player.view()),
    describeAct: describeActWithTime,
  });
  const { player } = playerHandle;
  player.setRate(rateOf(link));
  player.open(run, at ?? undefined, params.until?.timeUs);
  playerHandle.stepSelection.setState(params.plays ? null : step);
  if (params.plays && !reducedMotion())
    onceVisible(document.body, async () => {
      // Seeking to a late start position can take more than one frame.
      if (await player.settled()) player.play();
    });
  return playerHandle;
}

/** Mounts the landing page with the embed header, and connects it to the parent page. */
function mountStage(
  { link, tour, problems }: ParsedEmbedLink,
  params: EmbedParams,
  playerHandle: PlayerHandle,
): void {
  const { player } = playerHandle;
  let opened: OpenedChoice | undefined;
  let currentLink = (): string => {
    const step = playerHandle.stepSelection.getState();
    const ui = { ...link.ui, ...opened?.linkUi };
    return (
      browserUrl.base() +
      formatRoute({ ...link, step, ui, run: player.run(), at: player.position() })
    );
  };
  let selected = '';
  const select = ({ kind, id }: EntityRef): void => {
    if (selected === `${kind} ${id}`) return;
    selected = `${kind} ${id}`;
    emitEmbedEvent('select', { kind, id });
  };
  const header = createEmbedHeader(problems, () => currentLink());
  const stage = new LandingPage(document.body, playerHandle, {
    header,
    // Use `<main>` only outside an iframe, because the parent page has its own main landmark.
    stage:
      parent === window
        ? createElement('main', undefined)
        : Object.assign(createElement('div', undefined), { role: 'group' }),
    openQuestions: null,
    openMenu: select,
    openFleet: () => openFleetInApp(browserUrl.base(), player),
    margins: embedMargins(params.show),
  });
  // Listen for clicks as well, because some browsers do not focus a button when it is clicked.
  for (const eventType of ['focusin', 'click'])
    stage.root.addEventListener(eventType, ({ target }) => {
      const { kind, target: id } = (target as HTMLElement).dataset;
      if (kind && id) select({ kind: kind as EntityRef['kind'], id });
    });
  stage.root.classList.add(styles['embedded'] ?? '');
  stage.root.dataset['show'] = params.show;
  opened = stage.opened;
  opened.show(parseOpened(link.ui['open']));
  stage.show(true);
  const headline = stage.root.querySelector('#headline') as Node;
  if (tour) currentLink = followEmbeddedTour(tour, playerHandle, stage);
  mountSeekProgressBanner(player);
  installTermPopover(player, { appUrl: browserUrl.base(), opensNewTab: true });
  const notifier = new EmbedNotifier(player, () => stage.says, problems);
  // A click can change the caption without changing the player's position.
  new MutationObserver(() => notifier.scheduleFlush()).observe(headline, { childList: true });
  listenForEmbedRequests(createEmbedCommands(player, notifier));
  if (player.run().scenario.config.engine !== ENGINE_VERSION)
    void import('./older-engine.ts').then(({ mountOlderEngineNotice }) =>
      mountOlderEngineNotice(playerHandle, header),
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

/**
 * Mounts an embedded run as specified by the URL fragment. An embed does not write to browser
 * storage.
 */
export async function mountEmbed(root: HTMLElement, reducedMotion: () => boolean): Promise<void> {
  // An embed is controlled through `postMessage`, so remove the console API.
  delete window.redoscope;
  const params = parseEmbedParams(location.hash);
  watchHashChanges(params);
  forwardKeysToParent();
  const parsed = parseEmbedLink(params);
  root.replaceChildren();
  const lesson = findLinkInText(location.hash);
  if (lesson.startsWith('#q=practice-')) {
    showProblem(PRACTICE_NEEDS_APP, { ...params, run: lesson, problems: [] });
    return;
  }
  if (!parsed.ok) {
    showProblem(parsed.problem, params);
    return;
  }
  const { link } = parsed.value;
  applyTheme(params.theme ?? link.ui['theme']);
  // The `ready` event must describe the link's own screen.
  if (parsed.value.tour || link.step !== null || link.ui['open']) await loadDetails();
  mountStage(parsed.value, params, startPlayback(link, params, reducedMotion));
}
