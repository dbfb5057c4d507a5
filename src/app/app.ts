import { describeActWithTime } from '../scenario/acts/acts.ts';
import { DEFAULT_RUN, PRESETS } from '../scenario/presets.ts';
import type { AuroraEvent } from '../sim/aurora/aurora-event.ts';
import { focusLatestWriteGroup } from './browser/group-focus.ts';
import { openInspectorOnSelect } from './browser/inspect-selected.ts';
import { openWorkbenchWhenNeeded } from './browser/needs-workbench.ts';
import { hideStaleDescription } from './browser/scenario-description.ts';
import { warnWhenSettingsNotSaved } from './browser/storage-warning.ts';
import type { FrameScheduler } from './clock/frame-scheduler.ts';
import type { Command, PageShell } from './commands/command.ts';
import { createCommands } from './commands/commands.ts';
import {
  type ConsoleApi,
  type ConsoleApiHandle,
  installConsoleApi,
} from './console/console-api.ts';
import { ActPreviewer } from './feeds/act-previewer.ts';
import { type AnnouncerInput, initialAnnouncerState, nextAnnouncement } from './feeds/announcer.ts';
import { createFilterPredicate, isEmptyFilter } from './feeds/filter-match.ts';
import { createPausePredicate } from './feeds/pause-on.ts';
import { SummaryFeed } from './feeds/summary-feed.ts';
import { createPlayer, DEFAULT_PLAYER_HOOKS, type PlayerHandle } from './player/create-player.ts';
import { QuestionController } from './questions/question-controller.ts';
import { type ParseSql, SqlRunner } from './replies/sql-runner.ts';
import type { Grain } from './run/player-interface.ts';
import type { RunPlayer } from './run/run-player.ts';
import { BackgroundChecker } from './selectors/background-checker.ts';
import { needsManualRecovery } from './selectors/manual-recovery.ts';
import { TimelineDataFeed } from './selectors/timeline-data-feed.ts';
import type { CheckerVerdict } from './selectors/verdict.ts';
import { type AppStore, createAppStore } from './store/app-store.ts';
import { createSettingsStorage, type KeyValueStorage } from './store/storage.ts';
import { StoryLoader } from './story/story-loader.ts';
import type { UrlAdapter } from './url/address-bar.ts';
import { LinkSync } from './url/link-sync.ts';

/** What the app needs of the world around it; a browser, or a test. */
export interface Platform {
  readonly frames: FrameScheduler;
  readonly addressBar: UrlAdapter;
  readonly storage: () => KeyValueStorage | null;
  /** What the system asks for; the setting may overrule it. */
  readonly reducedMotion: () => boolean;
  readonly focus: Pick<PageShell, 'focusRegion' | 'focusFilter' | 'focusedEntity'>;
  readonly page: Pick<PageShell, 'print' | 'reload'>;
  /** Reads SQL in place of the parser that is loaded with the first statement. */
  readonly parse?: ParseSql;
  /** Where the console API goes: the window. */
  readonly target: { redoscope?: ConsoleApi };
  readonly version: string;
}

/** Everything behind the page, made once. */
export interface AppServices {
  readonly playing: PlayerHandle;
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly commands: readonly Command[];
  readonly links: LinkSync;
  readonly sqlRunner: SqlRunner;
  /** Says what an act would do before it is done. */
  readonly actionPreview: ActPreviewer;
  /** The story, once somebody asks for it. */
  readonly story: StoryLoader;
  readonly questions: QuestionController;
  readonly api: ConsoleApiHandle;
  /** What the timeline is painted from. */
  readonly timelineFeed: TimelineDataFeed;
  /** Frames whose figures `frameStats()` reports: for whoever else draws. */
  readonly frames: FrameScheduler;
  /** Calls back with each sentence for the status region; returns what stops it. */
  onAnnouncement(listener: (sentence: string) => void): () => void;
  /** A sentence for the status region. */
  announce(sentence: string): void;
  reducedMotion(): boolean;
  /** Opens what the address says. Comes true when links and words are there, which the first picture does without. */
  start(): Promise<void>;
}

const parseSqlLazily: ParseSql = async (text) => {
  const { parseSql } = await import('../sql/parse-sql.ts');
  return parseSql(text);
};

const NOTHING_PENDING_MESSAGES: Readonly<Record<Grain, string>> = {
  event: 'No events are pending. Send a write or a read first.',
  beat: 'No key events are pending. Send a write or a read first.',
  commit: 'No commit is pending. Send a write first.',
};

/** Sentences for screen readers, from whoever has one to whoever shows it. */
class AnnouncementBus {
  readonly #listeners = new Set<(sentence: string) => void>();
  readonly announce = (sentence: string): void => {
    for (const listener of this.#listeners) listener(sentence);
  };
  readonly subscribe = (listener: (sentence: string) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };
}

/** Whether stretches are left out in which nothing worth telling happens. */
function isGuided(store: AppStore, player: RunPlayer): boolean {
  const { settings, isLanding, story } = store.getState();
  const isShortened = isLanding && !needsManualRecovery(player.view());
  return settings.pace === 'guided' || story !== null || isShortened;
}

/** Creates the store, with the subscriptions that react to its own changes. */
function createWiredStore(platform: Platform): AppStore {
  const store = createAppStore(createSettingsStorage(platform.storage));
  openWorkbenchWhenNeeded(store);
  openInspectorOnSelect(store);
  warnWhenSettingsNotSaved(store);
  return store;
}

/** Puts the parts together, around a run that may be playing already. */
export function createApp(
  platform: Platform,
  playing = createPlayer(platform.frames, DEFAULT_RUN, DEFAULT_PLAYER_HOOKS),
): AppServices {
  const store = createWiredStore(platform);
  const { player, frames, stats } = playing;
  const announcements = new AnnouncementBus();
  const { announce } = announcements;
  const reducedMotion = (): boolean => {
    const { motion } = store.getState().settings;
    return motion === 'system' ? platform.reducedMotion() : motion === 'reduced';
  };
  const timelineFeed: TimelineDataFeed = new TimelineDataFeed(player);
  const checker: BackgroundChecker = new BackgroundChecker({
    player,
    frames,
    onChange: () => feed.refresh(),
  });
  const verdict = (): CheckerVerdict => checker.verdict;
  const feed: SummaryFeed = new SummaryFeed({ player, store, frames, verdict });
  const story: StoryLoader = new StoryLoader({
    player,
    store,
    frames,
    verdict,
    reducedMotion,
    announce,
  });
  const questions = new QuestionController({ player, store, reducedMotion });
  const links = new LinkSync({
    player,
    store,
    frames,
    story,
    questions,
    address: platform.addressBar,
  });
  const sqlRunner = new SqlRunner({ player, store, parse: platform.parse ?? parseSqlLazily });
  const actionPreview = new ActPreviewer({ player, store, frames, announce });
  playing.setHooks({
    scenarios: () => PRESETS,
    reducedMotion,
    pausePredicate: () =>
      anyOf(buildPausePredicate(player, store, feed), story.createPausePredicate()),
    skipsIdleTime: () => !questions.isMultiPhasePlayback() && isGuided(store, player),
    onSliceComputed: () => timelineFeed.data(),
    describeAct: describeActWithTime,
    onNothingAhead: (grain) =>
      store.getState().toast(NOTHING_PENDING_MESSAGES[grain], { tone: 'problem' }),
  });
  feed.onRefresh(() => sqlRunner.refresh());
  feed.onRefresh(() => focusLatestWriteGroup(player, store));
  feed.onRefresh(() => hideStaleDescription(player, store));
  feed.onRefresh(createAnnouncer({ player, store, frames, feed, say: announce }));
  // What came of a step is more than the event that it came with, and the last word is what is heard.
  feed.onRefresh(() => story.refresh());
  let resolveLoaded = (): void => {};
  const loaded = new Promise<void>((resolve) => {
    resolveLoaded = resolve;
  });
  const shell: PageShell = {
    ...platform.focus,
    ...platform.page,
    announce,
    copyLink: () => links.copyLinkOrOpenShare(),
  };
  const { target, version } = platform;
  const api = installConsoleApi(target, { player, links, stats, version, loaded, verdict });
  void startCheckerWhenReady(api, checker);
  return {
    playing,
    player,
    store,
    links,
    sqlRunner,
    actionPreview,
    story,
    questions,
    timelineFeed,
    frames,
    reducedMotion,
    onAnnouncement: announcements.subscribe,
    announce,
    commands: createCommands({ player, store, shell, story }),
    api,
    start: async () => {
      autoplayUnlessLinked(platform.addressBar, { player, store, reducedMotion });
      await loadDeferredModules(platform.addressBar, { links, feed, track: timelineFeed });
      // The page answers on the way to a far moment; scripts wait for its end.
      void player.settled().then(resolveLoaded);
    },
  };
}

/** Without a link, all tools open cold: playing. */
function autoplayUnlessLinked(
  addressBar: UrlAdapter,
  { player, store, reducedMotion }: Pick<AppServices, 'player' | 'store' | 'reducedMotion'>,
): void {
  if (addressBar.fragment().length > 1 || store.getState().isLanding) return;
  if (!reducedMotion()) player.play();
}

/** Brings what can come a moment later, and opens the link that the page was opened by. */
async function loadDeferredModules(
  addressBar: UrlAdapter,
  { links, feed, track }: { links: LinkSync; feed: SummaryFeed; track: TimelineDataFeed },
): Promise<void> {
  const [codec, { parseFleetLinkOptions }, { narrateEvent }, { TimelineDataReader }] =
    await Promise.all([
      import('../scenario/links/link.ts'),
      import('./browser/fleet-link-options.ts'),
      import('../sim/aurora/narration/narrate.ts'),
      import('./selectors/timeline-data-reader.ts'),
    ]);
  // From then on the address tells what was done meanwhile, which is no link to be opened.
  const fragment = addressBar.fragment();
  links.start({ ...codec, parseFleetLinkOptions });
  track.setReader(new TimelineDataReader());
  if (fragment.length > 1) await links.handleNavigation(fragment);
  feed.setNarrator(narrateEvent);
}

/** The checker carries the run out a second time: nobody has to wait for it to begin. */
async function startCheckerWhenReady(
  { api }: ConsoleApiHandle,
  checker: BackgroundChecker,
): Promise<void> {
  await api.ready;
  const { RunInvariantChecker } = await import('./selectors/run-checker.ts');
  checker.setCheckerClass(RunInvariantChecker);
}

function buildPausePredicate(
  player: RunPlayer,
  store: AppStore,
  feed: SummaryFeed,
): ReturnType<typeof createPausePredicate> {
  const { pauseOn, filter, selection, followedTxn } = store.getState();
  if (pauseOn.length === 0) return null;
  const passes = createFilterPredicate(filter, { selection, followedTxn });
  return createPausePredicate(pauseOn, {
    view: () => player.view(),
    passesFilter: (event) => !isEmptyFilter(filter) && feed.narrator.rows(event).some(passes),
  });
}

type EventPredicate = ((event: AuroraEvent) => boolean) | null;

/** Each looks at every event: it keeps count of what it saw. */
function anyOf(...predicates: readonly EventPredicate[]): EventPredicate {
  const active = predicates.filter((predicate) => predicate !== null);
  if (active.length === 0) return null;
  return (event) => active.map((predicate) => predicate(event)).includes(true);
}

interface AnnouncerDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: FrameScheduler;
  readonly feed: SummaryFeed;
  say(sentence: string): void;
}

/** Says what the announcer finds worth saying, at each refresh of the summary. */
function createAnnouncer({ player, store, frames, feed, say }: AnnouncerDeps): () => void {
  const currentInput = (): AnnouncerInput => {
    const caption = feed.narrator.currentRow(player);
    return {
      nowMs: frames.now(),
      state: player.state(),
      count: player.count(),
      view: player.view(),
      sentence: caption?.sentence ?? '',
      isKeyEvent: caption !== null && caption.beat !== null,
    };
  };
  let announcerState = initialAnnouncerState(currentInput());
  return () => {
    const { verbosity } = store.getState().settings;
    const result = nextAnnouncement(announcerState, currentInput(), verbosity);
    announcerState = result.nextState;
    if (result.message !== null) say(result.message);
  };
}
