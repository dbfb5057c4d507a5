/**
 * Starts the app inside an embed, to play a lesson or a tour that contains one. The services and the
 * screens are the app's own. There is no storage, history, console API, service worker or Share
 * panel.
 */
import { type AppServices, createApp, type Platform } from '../../app/app.ts';
import { APP_VERSION } from '../../app/console/version.ts';
import { browserReplayWorker } from '../../app/lab/threads.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { screenNamed } from '../../app/store/navigation/screen.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { createEmbedCommands } from '../embed/commands.ts';
import { bindEmbedHeader, NEEDS_APP_TEXT } from '../embed/embed-chrome.tsx';
import { EmbedNotifier } from '../embed/embed-notifier.ts';
import { type EmbeddedLesson, isSizedForRun } from '../embed/embed-route.ts';
import { currentAppLink, needsApp, prepareForHost, stepAlone } from '../embed/lesson-controls.ts';
import { listenForEmbedRequests } from '../embed/parent-messaging.ts';
import { reportSelection } from '../embed/selections.ts';
import { createEmbedScheduler } from '../embed/visibility.ts';
import { mountSeekProgress } from '../frame/seek-progress.ts';
import { installTermPopover } from '../frame/terms/term-popover.ts';
import type { PageServices } from '../kit/hooks/page.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';
import { EmbeddedApp } from './embedded-app.tsx';
import { followTours } from './follow-tours.ts';
import { listenForShortcuts } from './keyboard-shortcuts.ts';
import { moduleOf } from './module-of.ts';
import { createPageServices } from './page.ts';
import { loadScreen } from './screen-modules.ts';
import { renderPage } from './shell.tsx';

const ignore = (): void => {};

function createEmbedPlatform(fragment: string, reducedMotion: () => boolean): Platform {
  return {
    frames: createEmbedScheduler(),
    addressBar: {
      ...browserUrl,
      href: () => browserUrl.base() + fragment,
      state: () => ({}),
      write: ignore,
      writeSession: ignore,
      onNavigate: ignore,
      onUnload: ignore,
    },
    storage: () => null,
    reducedMotion,
    focus: { focusRegion: ignore, focusFilter: ignore, focusedEntity: () => null },
    page: { print: () => print(), reload: () => location.reload() },
    loadScreen: (name, hasLesson) => loadScreen(moduleOf(screenNamed(name), hasLesson)),
    spawnWorker: browserReplayWorker(),
    target: {},
    version: APP_VERSION,
  };
}

/** Whatever the app would open on top of the lesson, or in its place, opens in a new tab. */
function createEmbedPage(app: AppServices, started: Promise<void>, problems: readonly string[]) {
  const page = createPageServices(app, started, new SandboxController(app.playing));
  const appLink = (): string => currentAppLink(app);
  const openTab = (url: string): void => void open(url, '_blank', 'noopener');
  const openLink = (fragment: string): void => openTab(browserUrl.base() + fragment);
  return {
    ...page,
    EmbedHeader: bindEmbedHeader({ problems, getLink: appLink }),
    headerActions: {
      ...page.headerActions,
      share: () => openTab(appLink()),
      openTools: () => openTab(appLink()),
      openQuestions: () => openLink(questionFragment('course')),
      openLink,
      openMenu: reportSelection,
      inspect: reportSelection,
    },
  } satisfies PageServices;
}

function listenForInput(page: PageServices, isTour: boolean): void {
  const { links, lessons } = page;
  if (isTour) followTours(page);
  else
    listenForTourKeys(
      links.tours,
      () => 'embed',
      (direction) => stepAlone(page.app, direction),
    );
  // Of the app's commands, an embed has only Undo and Redo, for the edits of a log.
  const commands = page.commands.filter(({ id }) => id === 'undo' || id === 'redo');
  listenForShortcuts({ store: page.store, commands }, () => lessons.log.editor() !== null);
  const isWithin = ({ target }: Event, selector: string) =>
    target instanceof Element ? target.closest(selector) : null;
  addEventListener('keydown', (event) => {
    const isChoice = /^[1-9]$/.test(event.key) && !event.repeat && !hasBrowserModifier(event);
    if (isChoice && !isWithin(event, 'input:not([type=range]), textarea, [role=dialog]'))
      lessons.choose(Number(event.key) - 1);
  });
  // Following a link inside the frame would add an entry to the host page's history.
  const openInNewTab = (event: Event): void => {
    const anchor = isWithin(event, 'a[href]:not([target], [download])');
    if (anchor) Object.assign(anchor, { target: '_blank', rel: 'noopener' });
  };
  addEventListener('click', openInNewTab, { capture: true });
  // The wheel scrolls the host page instead of zooming the picture. A pinch still zooms.
  const options = { capture: true, passive: true };
  addEventListener('wheel', (event) => event.ctrlKey || event.stopPropagation(), options);
}

function captionOf({ store, viewExports, questions }: PageServices): string {
  const state = store.getState();
  if (needsApp(state)) return state.linkProblem?.message ?? NEEDS_APP_TEXT;
  // A workbench view in the picture's place exports no caption of its own.
  return viewExports.overrides?.caption() ?? questions.guide.step().caption?.headline ?? '';
}

/** A frame that loaded on a hidden slide may turn out to be sized for the sandbox. */
function matchFrameOnceShown(app: AppServices, { kind }: EmbeddedLesson): void {
  const match = (): void => {
    if (innerHeight === 0) return;
    removeEventListener('resize', match);
    if (!isSizedForRun(innerHeight)) return;
    if (kind === 'moment') prepareForHost(app, kind);
    else if (kind === 'tour') location.reload();
  };
  addEventListener('resize', match);
  match();
}

export async function startEmbeddedLesson(
  link: EmbeddedLesson,
  reducedMotion: () => boolean,
): Promise<void> {
  const app = createApp(createEmbedPlatform(link.fragment, reducedMotion));
  const { store, player, director, links, questions } = app;
  store.getState().setHidesTools(true);
  // The embed applies its theme itself, and has no settings to change.
  store.setState({ applyLinkTheme: ignore });
  store.subscribe((state) => {
    // Presentation mode would hide the link to the app.
    if (state.presenting) state.setPresenting(false);
    if (needsApp(state) && player.isPlaying() && !player.isWaiting()) director.pause();
  });
  links.suspendUrlUpdates();
  const started = app.start();
  const page = createEmbedPage(app, started, link.problems);
  listenForInput(page, link.kind === 'tour');
  installTermPopover(director, { appUrl: browserUrl.base(), opensNewTab: true });
  // The sandbox must be able to take over at once, for a tour's moment or a host's request.
  await Promise.all(
    [started, link.kind !== 'lesson' && [loadDetails(), loadScreen('first')]].flat(),
  );
  matchFrameOnceShown(app, link);
  const state = store.getState();
  if (!needsApp(state)) await loadScreen(moduleOf(state.screen, questions.question !== null));
  renderPage(page, <EmbeddedApp Header={page.EmbedHeader} />);
  mountSeekProgress(app.playing);
  const errors = state.toasts.filter(({ tone }) => tone === 'problem').map(({ text }) => text);
  const problems = [...link.problems, ...errors].concat(state.linkProblem?.message ?? []);
  const notifier = new EmbedNotifier(player, () => captionOf(page), [...new Set(problems)]);
  // A lesson's caption can change without any change to the player.
  const changes = { childList: true, characterData: true, subtree: true };
  new MutationObserver(() => notifier.scheduleFlush()).observe(document.body, changes);
  listenForEmbedRequests(
    state.linkProblem?.message ??
      createEmbedCommands(app, notifier, () => prepareForHost(app, link.kind)),
  );
}
