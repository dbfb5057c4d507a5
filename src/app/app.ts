import { describeActWithTime } from '../scenario/acts/acts.ts';
import { DEFAULT_RUN, PRESETS } from '../scenario/presets.ts';
import type { AuroraEvent } from '../sim/aurora/aurora-happening.ts';
import { type ParseSql, SqlRunner } from './answers/sql-runner.ts';
import { dropStaleDescription } from './browser/description.ts';
import { leadFocus } from './browser/focus.ts';
import { inspectSelected } from './browser/inspect-selected.ts';
import { openToolsWhenNeeded } from './browser/needs-tools.ts';
import { warnWhenSettingsNotSaved } from './browser/not-kept.ts';
import type { Frames } from './clock/frames.ts';
import type { Command, Shell } from './commands/command.ts';
import { createCommands } from './commands/commands.ts';
import { type ApiHandle, type ConsoleApi, installConsole } from './console/console-api.ts';
import { type AnnouncedMoment, announce, freshMemory } from './feeds/announcer.ts';
import { isOpenFilter, passing } from './feeds/filter-match.ts';
import { Foresight } from './feeds/foresight.ts';
import { pauseTest } from './feeds/pause-on.ts';
import { SummaryFeed } from './feeds/summary-feed.ts';
import { ALONE, beginPlaying, type Playing } from './player/begin-playing.ts';
import { QuestionController } from './questions/asking.ts';
import { Checking } from './reading/checking.ts';
import { waitsForSomebody } from './reading/standstill.ts';
import { TrackFeed } from './reading/track-feed.ts';
import type { CheckerVerdict } from './reading/verdict.ts';
import type { Grain } from './run/contract.ts';
import type { RunPlayer } from './run/run-player.ts';
import { type AppStore, createAppStore } from './store/app-store.ts';
import { type KeyValue, settingsStorage } from './store/storage.ts';
import { StoryShelf } from './story/story-shelf.ts';
import type { Address } from './url/address-bar.ts';
import { LinkSync } from './url/link.ts';

/** What the app needs of the world around it; a browser, or a test. */
export interface Platform {
  readonly frames: Frames;
  readonly address: Address;
  readonly storage: () => KeyValue | null;
  /** What the system asks for; the setting may overrule it. */
  readonly reducedMotion: () => boolean;
  readonly focus: Pick<Shell, 'focusRegion' | 'focusFilter' | 'focused'>;
  readonly page: Pick<Shell, 'print' | 'reload'>;
  /** Reads SQL in place of the parser that is loaded with the first statement. */
  readonly parse?: ParseSql;
  /** Where the console API goes: the window. */
  readonly target: { redoscope?: ConsoleApi };
  readonly version: string;
}

/** Everything behind the page, made once. */
export interface AppParts {
  readonly playing: Playing;
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly commands: readonly Command[];
  readonly links: LinkSync;
  readonly sqlRunner: SqlRunner;
  /** Says what an act would do before it is done. */
  readonly foresight: Foresight;
  /** The story, once somebody asks for it. */
  readonly story: StoryShelf;
  readonly questions: QuestionController;
  readonly api: ApiHandle;
  /** What the timeline is painted from. */
  readonly track: TrackFeed;
  /** Frames whose figures `frameStats()` reports: for whoever else draws. */
  readonly frames: Frames;
  /** Calls back with each sentence for the status region; returns what stops it. */
  listen(listener: (sentence: string) => void): () => void;
  /** A sentence for the status region. */
  announce(sentence: string): void;
  reducedMotion(): boolean;
  /** Opens what the address says. Comes true when links and words are there, which the first picture does without. */
  start(): Promise<void>;
}

const parseLater: ParseSql = async (text) => {
  const { parseSql } = await import('../sql/parse-sql.ts');
  return parseSql(text);
};

const NOTHING_AHEAD: Readonly<Record<Grain, string>> = {
  event: 'No events are pending. Send a write or a read first.',
  beat: 'No key events are pending. Send a write or a read first.',
  commit: 'No commit is pending. Send a write first.',
};

/** Sentences for screen readers, from whoever has one to whoever shows it. */
class Voice {
  readonly #listeners = new Set<(sentence: string) => void>();
  readonly announce = (sentence: string): void => {
    for (const listener of this.#listeners) listener(sentence);
  };
  readonly listen = (listener: (sentence: string) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };
}

/** Whether stretches are left out in which nothing worth telling happens. */
function isGuided(store: AppStore, player: RunPlayer): boolean {
  const { settings, isLanding, story } = store.getState();
  const isShortened = isLanding && !waitsForSomebody(player.view());
  return settings.pace === 'guided' || story !== null || isShortened;
}

/** Puts the parts together, around a run that may be playing already. */
export function createApp(
  platform: Platform,
  playing = beginPlaying(platform.frames, DEFAULT_RUN, ALONE),
): AppParts {
  const store = createAppStore(settingsStorage(platform.storage));
  openToolsWhenNeeded(store);
  inspectSelected(store);
  warnWhenSettingsNotSaved(store);
  const { player, frames, stats } = playing;
  const voice = new Voice();
  const reducedMotion = (): boolean => {
    const { motion } = store.getState().settings;
    return motion === 'system' ? platform.reducedMotion() : motion === 'reduced';
  };
  const track: TrackFeed = new TrackFeed(player);
  const checking: Checking = new Checking({ player, frames, changed: () => feed.refresh() });
  const verdict = (): CheckerVerdict => checking.verdict;
  const feed: SummaryFeed = new SummaryFeed({ player, store, frames, verdict });
  const story: StoryShelf = new StoryShelf({
    player,
    store,
    frames,
    verdict,
    reducedMotion,
    announce: voice.announce,
  });
  const questions = new QuestionController({ player, store, reducedMotion });
  const links = new LinkSync({
    player,
    store,
    frames,
    story,
    questions,
    address: platform.address,
  });
  const sqlRunner = new SqlRunner({ player, store, parse: platform.parse ?? parseLater });
  const foresight = new Foresight({ player, store, frames, announce: voice.announce });
  playing.surround({
    scenarios: () => PRESETS,
    reducedMotion,
    pauseAt: () => any(pauseAt(player, store, feed), story.pauseTest()),
    guided: () => !questions.isPaced() && isGuided(store, player),
    computed: () => track.track(),
    describeAct: describeActWithTime,
    nothingAhead: (grain) => store.getState().toast(NOTHING_AHEAD[grain], { tone: 'problem' }),
  });
  feed.onRefresh(() => sqlRunner.refresh());
  feed.onRefresh(() => leadFocus(player, store));
  feed.onRefresh(() => dropStaleDescription(player, store));
  feed.onRefresh(announcer({ player, store, frames, feed, say: voice.announce }));
  // What came of a step is more than the event that it came with, and the last word is what is heard.
  feed.onRefresh(() => story.refresh());
  let setLoaded = (): void => {};
  const loaded = new Promise<void>((resolve) => {
    setLoaded = resolve;
  });
  const shell: Shell = {
    ...platform.focus,
    ...platform.page,
    announce: voice.announce,
    copyLink: () => links.copyLinkHere(),
  };
  const { target, version } = platform;
  const api = installConsole(target, { player, links, stats, version, loaded, verdict });
  void checkOnceReady(api, checking);
  return {
    playing,
    player,
    store,
    links,
    sqlRunner,
    foresight,
    story,
    questions,
    track,
    frames,
    reducedMotion,
    listen: voice.listen,
    announce: voice.announce,
    commands: createCommands({ player, store, shell, story }),
    api,
    start: async () => {
      open(platform.address, { player, store, reducedMotion });
      await load(platform.address, { links, feed, track });
      // The page answers on the way to a far moment; scripts wait for its end.
      void player.settled().then(setLoaded);
    },
  };
}

/** Without a link, all tools open cold: playing. */
function open(
  address: Address,
  { player, store, reducedMotion }: Pick<AppParts, 'player' | 'store' | 'reducedMotion'>,
): void {
  if (address.fragment().length > 1 || store.getState().isLanding) return;
  if (!reducedMotion()) player.play();
}

/** Brings what can come a moment later, and opens the link that the page was opened by. */
async function load(
  address: Address,
  { links, feed, track }: { links: LinkSync; feed: SummaryFeed; track: TrackFeed },
): Promise<void> {
  const [codec, { parseFleetLinkOptions }, { narrateEvent }, { TrackReader }] = await Promise.all([
    import('../scenario/links/link.ts'),
    import('./browser/fleet-sight.ts'),
    import('../sim/aurora/narration/narrate.ts'),
    import('./reading/track.ts'),
  ]);
  // From then on the address tells what was done meanwhile, which is no link to be opened.
  const fragment = address.fragment();
  links.use({ ...codec, parseFleetLinkOptions });
  track.use(new TrackReader());
  if (fragment.length > 1) await links.went(fragment);
  feed.use(narrateEvent);
}

/** The checker carries the run out a second time: nobody has to wait for it to begin. */
async function checkOnceReady({ api }: ApiHandle, checking: Checking): Promise<void> {
  await api.ready;
  const { RunChecker } = await import('./reading/run-checker.ts');
  checking.use(RunChecker);
}

function pauseAt(
  player: RunPlayer,
  store: AppStore,
  feed: SummaryFeed,
): ReturnType<typeof pauseTest> {
  const { pauseOn, filter, selection, followedTxn } = store.getState();
  if (pauseOn.length === 0) return null;
  const passes = passing(filter, { selection, followedTxn });
  return pauseTest(pauseOn, {
    view: () => player.view(),
    passesFilter: (event) => !isOpenFilter(filter) && feed.narrator.rows(event).some(passes),
  });
}

type Test = ((event: AuroraEvent) => boolean) | null;

/** Each looks at every event: it keeps count of what it saw. */
function any(...tests: readonly Test[]): Test {
  const active = tests.filter((test) => test !== null);
  if (active.length === 0) return null;
  return (event) => active.map((test) => test(event)).includes(true);
}

interface AnnouncerParts {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly frames: Frames;
  readonly feed: SummaryFeed;
  say(sentence: string): void;
}

/** Says what the announcer finds worth saying, at each refresh of the summary. */
function announcer({ player, store, frames, feed, say }: AnnouncerParts): () => void {
  const present = (): AnnouncedMoment => {
    const caption = feed.narrator.present(player);
    return {
      nowMs: frames.now(),
      state: player.state(),
      count: player.count(),
      view: player.view(),
      sentence: caption?.sentence ?? '',
      beat: caption !== null && caption.beat !== null,
    };
  };
  let memory = freshMemory(present());
  return () => {
    const { verbosity } = store.getState().settings;
    const result = announce(memory, present(), verbosity);
    memory = result.memory;
    if (result.message !== null) say(result.message);
  };
}
