/**
 * Assembles the application layer, which sits between the simulation engine and the UI.
 *
 * `createApp` connects the player (`player/`), which advances the run, to the store (`store/`),
 * which holds the UI state. The feeds (`feeds/`) copy data from the player into the store, and the
 * commands (`commands/`) implement user actions. It also sets up URL syncing, the SQL runner, the
 * lessons, and the `window.redoscope` API. The browser is accessed through `Platform`,
 * so tests can run the whole app in Node.
 */

import { isLogScreen, isOperationsScreen, isPracticeName } from '../lessons/names.ts';
import { describeActWithTime } from '../scenario/acts/acts.ts';
import { describeUserData } from '../scenario/files/user-data.ts';
import { DEFAULT_RUN } from '../scenario/presets.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import { Emitter } from '../sim/engine/emitter.ts';
import { ReplayThread, type ReplayWorker } from './background/replay-thread.ts';
import { focusStatusGroup } from './browser/group-focus.ts';
import { hideStaleDescription } from './browser/scenario-description.ts';
import { connectStore } from './browser/store-reactions.ts';
import type { FrameScheduler } from './clock/frame-scheduler.ts';
import type { Command, CommandShell } from './commands/command.ts';
import { createCommands } from './commands/commands.ts';
import {
  type ConsoleApi,
  type ConsoleApiHandle,
  installConsoleApi,
} from './console/console-api.ts';
import { holdPlaybackUnderCourse } from './course/hold-playback.ts';
import { type AnnouncerInput, initialAnnouncerState, nextAnnouncement } from './feeds/announcer.ts';
import { createFilterPredicate, isEmptyFilter } from './feeds/filter-match.ts';
import { createPausePredicate } from './feeds/pause-on.ts';
import { SummaryFeed } from './feeds/summary-feed.ts';
import { keepSqlDrafts } from './keep/keep-sql-drafts.ts';
import { KeptWork } from './keep/kept-work.ts';
import { LessonPlayer } from './lessons/lesson-player.ts';
import type { LessonDeps } from './lessons/question-lesson.ts';
import { SizeSwitcher } from './lessons/size-switcher.ts';
import { castTourOfLessons } from './lessons/tour-steps.ts';
import { OwnStatementReader } from './own-statement/reader.ts';
import { createPlayer, type PlayerHandle, type PlayerHooks } from './player/create-player.ts';
import { isWorthSkippingAhead } from './player/guided-pace.ts';
import { paceSkipsIdleTime } from './player/pace-mode.ts';
import { isUserChosenRate } from './player/playback.ts';
import { PracticeController } from './practice/practice-controller.ts';
import { QuestionController } from './questions/question-controller.ts';
import type { LoadScreen, QuestionServices } from './questions/runner/question-deps.ts';
import type { Grain, RunPlayer } from './run/run-player.ts';
import { BackgroundChecker } from './selectors/background-checker.ts';
import type { CheckerVerdict } from './selectors/verdict.ts';
import { type ParseSql, SqlRunner } from './sql-console/sql-runner.ts';
import type { StatementStepsDeps } from './sql-console/statement-steps.ts';
import { type AppStore, createAppStore } from './store/app-store.ts';
import { createSettingsStorage, type KeyValueStorage } from './store/storage.ts';
import { TourDraft } from './tours/tour-draft.ts';
import { frontEndOf } from './url/fragment.ts';
import { keepWord } from './url/keep-word.ts';
import { LinkSync } from './url/link-sync.ts';
import type { UrlAdapter } from './url/session-history.ts';
import { listScreenUserData } from './user-data/route-user-data.ts';

/** The services that the app needs from its environment, which is either a browser or a test. */
export interface Platform {
  readonly frames: FrameScheduler;
  readonly addressBar: UrlAdapter;
  readonly storage: () => KeyValueStorage | null;
  /** True if the page owns its tab. An embed must neither show nor replace the work that the tab keeps. */
  readonly keepsWork?: boolean;
  /** Returns the system's reduced-motion preference. The user's motion setting can override it. */
  readonly reducedMotion: () => boolean;
  readonly focus: Pick<CommandShell, 'focusRegion' | 'focusFilter' | 'focusedEntity'>;
  readonly page: Pick<CommandShell, 'print' | 'reload'>;
  /** Overrides the default SQL parser, which is loaded lazily when the first statement runs. */
  readonly parse?: ParseSql;
  readonly loadScreen?: LoadScreen;
  /** The object on which the console API is installed. In a browser, this is `window`. */
  readonly target: { redoscope?: ConsoleApi };
  readonly version: string;
  /** Starts a worker for replays. Without it, they run on the main thread. */
  readonly spawnWorker?: (() => ReplayWorker) | null;
}

/** The services behind the UI, created once per page load. */
export interface AppServices
  extends Pick<PlayerHandle, 'player' | 'director' | 'frames' | 'reducedMotion'> {
  readonly playing: PlayerHandle;
  readonly store: AppStore;
  readonly commands: readonly Command[];
  readonly links: LinkSync;
  readonly kept: KeptWork;
  readonly tourDraft: TourDraft;
  readonly sqlRunner: SqlRunner;
  /** Opens a `sql` act in the stepper. */
  stepThrough(intervention: Intervention): Promise<void>;
  readonly ownStatement: OwnStatementReader;
  readonly lessons: LessonPlayer;
  readonly questions: QuestionController;
  readonly practice: PracticeController;
  /** Opens the sandbox's 10 GB or 1 TB database. */
  readonly sizes: SizeSwitcher;
  readonly replayThread: ReplayThread;
  readonly api: ConsoleApiHandle;
  /** Subscribes a display of the time to playback. Returns a function that unsubscribes. */
  onClockTick(listener: () => void): () => void;
  /** Subscribes to screen reader announcements. Returns a function that unsubscribes. */
  onAnnouncement(listener: (sentence: string) => void): () => void;
  /** Sends a sentence to the page's status region, for screen readers. */
  announce(sentence: string): void;
  /** Opens the link in the URL, if any. */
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

/** True if playback should skip idle time between key events. */
function isGuided(store: AppStore, player: RunPlayer): boolean {
  const { settings, screen } = store.getState();
  if (screen.kind === 'practice') return false;
  const isSandbox = screen.kind === 'first' || screen.kind === 'workbench';
  const isWanted = !isSandbox || paceSkipsIdleTime(settings.pace, player);
  if (!isWanted) return false;
  const view = player.view();
  // Behind cut links, a lesson's action plays until its timeout, which takes minutes in slow motion.
  const hasOnlyCutLinks = !isSandbox && view.groups.every(({ writesOk }) => writesOk);
  return hasOnlyCutLinks || isWorthSkippingAhead(view);
}

function isMotionReduced(store: AppStore, platform: Platform): boolean {
  const { motion } = store.getState().settings;
  return motion === 'system' ? platform.reducedMotion() : motion === 'reduced';
}

function createKeptWork(platform: Platform, frames: FrameScheduler, store: AppStore): KeptWork {
  const kept = new KeptWork(platform.keepsWork ? platform.addressBar : null, frames, store);
  keepSqlDrafts(kept, store);
  return kept;
}

/**
 * Checking a shorter run costs less than starting a worker. Outside lessons, the checker keeps up
 * with playback, so the worker is needed later.
 */
const MIN_WORKER_CHECK_EVENTS = { lesson: 1_000, other: 5_000 };

/**
 * A question or an incident plays briefly and fast, and shows no invariants, so it is checked once
 * it pauses. The first screen and the sandbox can play indefinitely, and a chapter can wait for a
 * violation, so they are checked as they play.
 */
function showsLesson(store: AppStore): boolean {
  const { hidesTools, screen } = store.getState();
  return hidesTools && !['first', 'chapter'].includes(screen.kind);
}

const createChecker = (
  playing: PlayerHandle,
  store: AppStore,
  onChange: () => void,
): BackgroundChecker =>
  new BackgroundChecker({ ...playing, onChange, waitsForPause: () => showsLesson(store) });

/** Practice and an edited log open like a question, so loading that question also loads their code. */
function createLessons(
  deps: QuestionServices & Pick<LessonDeps, 'stepper' | 'recordSelection' | 'director' | 'kept'>,
) {
  const loadScreen: LoadScreen = async (name, hasLesson) => {
    await Promise.all([
      deps.loadScreen?.(name, hasLesson),
      isPracticeName(name) && practice.load(),
      isLogScreen(name) && lessons.log.load(),
    ]);
  };
  const questions = new QuestionController({ ...deps, loadScreen });
  const practice = new PracticeController({ ...deps, questions });
  const sizes = new SizeSwitcher({ ...deps, questions, practice });
  const lessons = new LessonPlayer({ ...deps, questions, practice }, sizes);
  return { questions, practice, lessons, sizes };
}

/** Lets the stepper return to the SQL, and returns the way into it. Their code loads on first use. */
function connectStatementSteps(
  deps: StatementStepsDeps & Pick<AppServices, 'questions'>,
): AppServices['stepThrough'] {
  const load = () => deps.questions.reportFailure(import('./sql-console/statement-steps.ts'));
  deps.stepper.returnToSql = () => void load().then((code) => code?.returnToSql(deps));
  return async (intervention) =>
    (await deps.store.getState().load(load()))?.stepThroughStatement(deps, intervention);
}

/** Updates the parts of the store that follow the run, at every refresh. */
function keepStoreCurrent(
  feed: SummaryFeed,
  services: Pick<AppServices, 'player' | 'store' | 'sqlRunner' | 'ownStatement'>,
): void {
  const { player, store, sqlRunner, ownStatement } = services;
  // The operators' screens have no console, and finding a reply replays the run, which would stall
  // an incident's fast playback.
  feed.onRefresh(() => showsOperationsScreen(store) || sqlRunner.refresh());
  feed.onRefresh(() => focusStatusGroup(player, store, ownStatement));
  store.subscribe(({ tab }, before) => {
    if (tab !== before.tab) focusStatusGroup(player, store, ownStatement);
  });
  feed.onRefresh(() => hideStaleDescription(player, store));
}

type HookDeps = Pick<AppServices, 'player' | 'store' | 'reducedMotion'> & { feed: SummaryFeed };

const playerHooks = (
  { player, store, feed, reducedMotion }: HookDeps,
  questions: AppServices['questions'],
): PlayerHooks => ({
  reducedMotion,
  pausePredicate: () => buildPausePredicate(player, store, feed),
  keepsRate: (rateUs) => isUserChosenRate(rateUs) || store.getState().settings.pace === 'constant',
  skipsIdleTime: () => !questions.playsIdleTime() && isGuided(store, player),
  describeAct: describeActWithTime,
  onNothingAhead: (grain) =>
    store.getState().toast(NOTHING_PENDING_MESSAGES[grain], { tone: 'problem' }),
});

const copyScreenLink = (app: Pick<AppServices, 'links' | 'questions'>): Promise<void> =>
  app.links.copyLinkOrOpenShare(describeUserData(listScreenUserData(app)));

/**
 * Creates and connects the app's services. The caller may pass a player that is already running.
 */
export function createApp(
  platform: Platform,
  playing = createPlayer(platform.frames, DEFAULT_RUN),
): AppServices {
  const { target, version, storage, addressBar: address } = platform;
  const store = createAppStore(createSettingsStorage(storage));
  connectStore(playing.player, store);
  holdPlaybackUnderCourse(playing, store);
  const { player, director, frames } = playing;
  const kept = createKeptWork(platform, frames, store);
  const core = { ...playing, store, kept };
  const announcements = new Emitter<string>();
  const announce = announcements.emit;
  const reducedMotion = (): boolean => isMotionReduced(store, platform);
  const checker: BackgroundChecker = createChecker(playing, store, () => {
    feed.refresh();
    if (store.getState().screen.kind === 'chapter') lessons.questions.refresh();
  });
  const verdict = (): CheckerVerdict => checker.verdict;
  const ownStatement = new OwnStatementReader(player);
  const feed: SummaryFeed = new SummaryFeed({ ...core, verdict });
  const lessons = createLessons({ ...platform, ...core, reducedMotion, checkerVerdict: verdict });
  const links = new LinkSync({ ...core, ...lessons, reducedMotion, address, storage });
  castTourOfLessons({ ...core, ...lessons, links });
  const sqlRunner = new SqlRunner({ ...core, parse: platform.parse ?? parseSqlLazily });
  playing.setHooks(playerHooks({ ...core, feed, reducedMotion }, lessons.questions));
  keepStoreCurrent(feed, { player, store, sqlRunner, ownStatement });
  const say = (sentence: string): void => {
    if (!lessons.questions.isSkipping()) announce(sentence);
  };
  feed.onRefresh(createAnnouncer({ ...core, feed }, say));
  let resolveLoaded = (): void => {};
  const loaded = new Promise<void>((resolve) => {
    resolveLoaded = resolve;
  });
  const shell: CommandShell = {
    ...platform.focus,
    ...platform.page,
    announce,
    copyLink: () => copyScreenLink({ ...lessons, links }),
  };
  const api = installConsoleApi(target, { ...core, links, version, loaded, verdict });
  const replayThread = new ReplayThread(frames, platform.spawnWorker);
  void startCheckerWhenReady({ ...core, api, replayThread }, checker);
  return {
    playing,
    player,
    director,
    store,
    links,
    kept,
    tourDraft: new TourDraft(storage),
    sqlRunner,
    stepThrough: connectStatementSteps({ ...core, ...lessons }),
    ownStatement,
    ...lessons,
    replayThread,
    onClockTick: feed.onTick,
    frames,
    reducedMotion,
    onAnnouncement: announcements.subscribe,
    announce,
    commands: createCommands({ ...core, shell, ...lessons }, lessons.practice),
    api,
    start: async () => {
      await autoplayUnlessLinked(platform.addressBar, { player, store, reducedMotion });
      const restoreWord = keepWord(address, playing.word);
      await Promise.all([links.start(), kept.start()]);
      restoreWord();
      // Only the workbench shows the events' sentences. Elsewhere, they serve Search and screen
      // readers, so the first picture does not wait for them.
      if (store.getState().hidesTools) void api.api.ready.then(() => feed.loadNarration());
      else await feed.loadNarration();
      // If the link requires a long seek, the UI stays usable during it, but the console API's
      // `ready` waits until it ends.
      void player.settled().then(resolveLoaded);
    },
  };
}

function showsOperationsScreen(store: AppStore): boolean {
  const { hidesTools, lesson } = store.getState();
  return hidesTools && isOperationsScreen(lesson);
}

/** Starts playback if the workbench was opened without a link, unless reduced motion is on. */
async function autoplayUnlessLinked(
  addressBar: UrlAdapter,
  { player, store, reducedMotion }: Pick<AppServices, 'player' | 'store' | 'reducedMotion'>,
): Promise<void> {
  if (frontEndOf(addressBar.href()) !== 'default' || store.getState().hidesTools) return;
  // Playback would cancel the seek to the opening moment.
  await player.settled();
  if (!reducedMotion()) player.play();
}

/**
 * Starts the invariant checker once the app is ready. The checker simulates the run a second time,
 * so it must not delay startup.
 */
async function startCheckerWhenReady(
  services: Pick<AppServices, 'api' | 'player' | 'store' | 'replayThread'>,
  checker: BackgroundChecker,
): Promise<void> {
  const { api, player, store, replayThread } = services;
  await api.api.ready;
  const { ThreadedChecker } = await import('./background/threaded-checker.ts');
  const prefersThread = (): boolean =>
    showsLesson(store)
      ? replayThread.isReady || player.cachedRange().to >= MIN_WORKER_CHECK_EVENTS.lesson
      : player.cachedRange().to >= MIN_WORKER_CHECK_EVENTS.other;
  checker.start((run) => new ThreadedChecker(run, replayThread, prefersThread));
}

function buildPausePredicate(
  player: RunPlayer,
  store: AppStore,
  feed: SummaryFeed,
): ReturnType<typeof createPausePredicate> {
  const { pauseOn, filter, selection, followedTxn } = store.getState();
  if (pauseOn.length === 0) return null;
  const placement = player.run().scenario.config;
  const passes = createFilterPredicate(filter, { selection, followedTxn, placement });
  return createPausePredicate(pauseOn, {
    view: () => player.view(),
    passesFilter: (event) => !isEmptyFilter(filter) && feed.narrator.rows(event).some(passes),
  });
}

/**
 * Returns a callback to run on each summary refresh. The callback sends the next screen reader
 * announcement, if there is one.
 */
function createAnnouncer(
  { player, store, frames, feed }: Omit<HookDeps, 'reducedMotion'> & Pick<AppServices, 'frames'>,
  say: (sentence: string) => void,
): () => void {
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
    // An incident announces its own outcome, which a description of its last event would interrupt.
    // In practice, that description could give the answer away. An edited log shows no run.
    if (
      result.message !== null &&
      !showsOperationsScreen(store) &&
      !['practice', 'log'].includes(store.getState().screen.kind)
    )
      say(result.message);
  };
}
