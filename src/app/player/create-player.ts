import { createStore, type StoreApi } from 'zustand/vanilla';
import { changesPageOwnership } from '../../analysis/cluster/pages/page-allocation.ts';
import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { ReaderHistory } from '../../analysis/events/reader-history.ts';
import { RecentLogCollector } from '../../analysis/recovery/recent-log-events.ts';
import { LifecycleReader } from '../../analysis/requests/lifecycle-reader.ts';
import { WriteIndex } from '../../analysis/writes/write-index.ts';
import { createTimeline } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import {
  changesClusterStatus,
  isCommitEvent,
  keyEventKindOf,
} from '../../sim/aurora/narration/key-events.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import { DEFAULT_WORD } from '../../text/word.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { FrameStats, withFrameStats } from '../clock/frame-stats.ts';
import { Director } from '../director/director.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { type RunTimeline, type TimelineFactory, toRunTimeline } from '../run/run-timeline.ts';
import { LazyStepper } from '../stepper/lazy-stepper.ts';
import { RecordSelection } from '../stepper/record-selection.ts';
import { createStepSelection, type StepSelection } from '../stepper/step-selection.ts';
import { isUserChosenRate } from './playback.ts';
import { type PlayerDeps, TimelinePlayer } from './player.ts';

/** The callbacks that the app supplies to the player. */
export type PlayerHooks = Omit<PlayerDeps, 'open' | 'frames' | 'eventClassifier'>;

/** A player with its frame scheduler and statistics. It can run without the rest of the app. */
export interface PlayerHandle {
  readonly player: RunPlayer;
  readonly director: Director;
  /**
   * The player's frame scheduler. Other rendering code should use it too, so that its frames are
   * counted in `stats`.
   */
  readonly frames: FrameScheduler;
  readonly stats: FrameStats;
  /** Work outside the player that the user is waiting for. Background work gives way to it. */
  readonly awaitedWork: Set<object>;
  readonly stepSelection: StepSelection;
  readonly recordSelection: RecordSelection;
  /** The word that the reader's next write stores. It has passed through `cleanWord`. */
  readonly word: StoreApi<string>;
  readonly stepper: LazyStepper;
  /**
   * Reports each event when it is first simulated, which can be before it is played. During the call,
   * `player.inspect` sees the state just after the event.
   */
  readonly subscribeToNewEvents: Emitter<AuroraEvent>['subscribe'];
  /** True if views should show still frames instead of animating. */
  reducedMotion(): boolean;
  /** Replaces the hooks. The app calls this once its other services exist. */
  setHooks(newHooks: Partial<PlayerHooks>): void;
}

/**
 * Placeholder hooks for use until the app has loaded. They set no breakpoints and give every action
 * a generic description.
 */
export const DEFAULT_PLAYER_HOOKS: PlayerHooks = {
  pausePredicate: () => null,
  reducedMotion: () => false,
  skipsIdleTime: () => false,
  keepsRate: isUserChosenRate,
  describeAct: () => 'An earlier action',
  onNothingAhead: () => {},
};

const eventClassifier: PlayerDeps['eventClassifier'] = {
  isKeyEvent: (event) => keyEventKindOf(event) !== null,
  isCommit: isCommitEvent,
};

const isLandmark = (event: AuroraEvent): boolean =>
  event.envelope.type === 'INTERVENTION' ||
  changesClusterStatus(event) ||
  changesPageOwnership(event);

interface Readers {
  readonly writes: ReaderHistory<WriteIndex>;
  readonly lifecycles: ReaderHistory<LifecycleReader>;
  readonly recentLog: RecentLogCollector;
}

/** For the copy of a timeline, `source` has the readers of the original. */
function withReaders(
  timeline: Timeline<AuroraSystem>,
  source?: Readers,
): RunTimeline & typeof timeline {
  const writes = new ReaderHistory(timeline, new WriteIndex(), source?.writes);
  // Among tiles, each write has its own nodes, so the picture must not turn away from one too soon.
  const reader = new LifecycleReader(hasTiles(timeline.kernel.network.cluster.config));
  const lifecycles = new ReaderHistory(timeline, reader, source?.lifecycles);
  const recentLog = source?.recentLog.copyUpTo(timeline.edgeCount) ?? new RecentLogCollector();
  const readers = { writes, lifecycles, recentLog };
  const extended = toRunTimeline(timeline, buildClusterView, {
    writes: (count) => writes.at(count),
    lifecycles: () => lifecycles.at().latest(),
    copyBeforeAct: (index) => withReaders(timeline.copyBeforeIntervention(index), readers),
    copyUntil: (to) => withReaders(timeline.copyUpTo(to), readers),
  });
  timeline.onFork = () => {
    writes.truncate();
    lifecycles.truncate();
    recentLog.truncate(timeline.edgeCount);
  };
  timeline.onNewEvent = (event) => {
    writes.observe(event);
    lifecycles.observe(event);
    recentLog.observe(event);
    extended.listener?.(event);
  };
  return extended;
}

export const openTimeline = (run: Run) => withReaders(createTimeline(run, isLandmark));

/** Creates a player for the run, backed by the Aurora simulation. */
export function createPlayer(
  browserFrames: FrameScheduler,
  run: Run,
  hooks: Partial<PlayerHooks> = {},
  open: TimelineFactory = openTimeline,
): PlayerHandle {
  const stats = new FrameStats();
  const frames = withFrameStats(browserFrames, stats, () => player.state() === 'paused');
  const newEvents = new Emitter<AuroraEvent>();
  const deps = {
    ...DEFAULT_PLAYER_HOOKS,
    ...hooks,
    open: (opened: Run) => Object.assign(open(opened), { listener: newEvents.emit }),
    frames,
    eventClassifier,
  };
  const player: TimelinePlayer = new TimelinePlayer(deps, run);
  const stepSelection = createStepSelection();
  const word = createStore<string>(() => DEFAULT_WORD);
  const reducedMotion = (): boolean => deps.reducedMotion();
  const director = new Director(player, reducedMotion);
  return {
    player,
    director,
    word,
    frames,
    stats,
    awaitedWork: new Set(),
    stepSelection,
    recordSelection: new RecordSelection(player),
    stepper: new LazyStepper(player, director, stepSelection, word),
    subscribeToNewEvents: newEvents.subscribe,
    reducedMotion,
    setHooks: (newHooks) => Object.assign(deps, newHooks),
  };
}
