import type { MysqlClientRecorder } from '../../analysis/account/mysql/mysql-clients.ts';
import { MysqlRecording } from '../../analysis/account/mysql/mysql-recording.ts';
import { ApplierLog } from '../../analysis/compare/clusters/replica-race/applier-log.ts';
import { MysqlCommitHistory } from '../../analysis/compare/mysql-commits.ts';
import { memoize } from '../../base/memoize.ts';
import { withAllActions } from '../../scenario/acts/left-out.ts';
import {
  comparedInterventions,
  createComparedTimeline,
} from '../../scenario/compare/fair-faults.ts';
import type { MysqlTimeline } from '../../scenario/compare/mirrored.ts';
import type { Run } from '../../scenario/run.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import { type BaselineKernel, type BaselineView, buildBaselineView } from '../../sim/mysql/view.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { hasSameScenarioAndSeed } from '../run/run-history.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** The compute budget per slice during playback. `IDLE_BUDGET_MS` applies otherwise. */
const PLAYING_BUDGET_MS = 2;
const IDLE_BUDGET_MS = 6;
/** Drawing after every slice of a long catch-up would take longer than the simulation. */
const PROGRESS_INTERVAL_MS = 1_500;
/** The number of events to simulate between deadline checks. */
const CHUNK_SIZE = 16;

interface MysqlRunDeps {
  readonly player: Pick<RunPlayer, 'run' | 'state' | 'shownUs' | 'edge' | 'subscribe'>;
  readonly frames: FrameScheduler;
}

/**
 * Runs the player's scenario and interventions on mirrored MySQL, for comparison with Aurora. It
 * follows the player's playback, seeks and forks in short time slices, and only while it has
 * subscribers, so it can lag (see `isCaughtUp`).
 */
export class MirroredMysqlRun {
  /** The pace of the replica's appliers, up to the furthest position computed. */
  readonly appliers = new ApplierLog();
  readonly #deps: MysqlRunDeps;
  readonly #changes = new Emitter();
  #run: Run | null = null;
  #timeline: MysqlTimeline | null = null;
  #commits = new MysqlCommitHistory();
  #recording: MysqlRecording | null = null;
  /** Where `#runAhead` stopped. A slice could be over before a replay from a keyframe got there. */
  #ahead: ReturnType<BaselineKernel['save']> | null = null;
  #wanted: { readonly run: Run; readonly timeUs: Micros } | null = null;
  #readCount = 0;
  #view: BaselineView | null = null;
  #isCaughtUp = false;
  /** While the simulation has work left and the player is not playing, subscribers are next called then. */
  #progressDueMs = 0;
  #cancelTimer: (() => void) | null = null;
  #subscriptions: (() => void)[] = [];

  constructor(deps: MysqlRunDeps) {
    this.#deps = deps;
  }

  /** The commits up to the furthest position computed. */
  get commits(): MysqlCommitHistory {
    return this.#commits;
  }

  /** What clients experienced up to the same position. Null until a change of the run is followed. */
  get clients(): MysqlClientRecorder | null {
    return this.#run === this.#deps.player.run() ? (this.#recording?.clients ?? null) : null;
  }

  /** True if this simulation has reached the player's current time. */
  get isCaughtUp(): boolean {
    return this.#isCaughtUp;
  }

  /** Callers may read it or fork its kernel, but must not move it. Null before the first subscription. */
  get timeline(): MysqlTimeline | null {
    return this.#timeline;
  }

  get timeUs(): Micros {
    return this.#timeline?.position.timeUs ?? 0;
  }

  /** Returns the current MySQL state, or null before the first subscription. */
  view(): BaselineView | null {
    if (this.#timeline === null) return null;
    this.#view ??= buildBaselineView(this.#timeline.kernel);
    return this.#view;
  }

  /**
   * Calls the listener after updates, and returns a function that unsubscribes. The first
   * subscriber starts the simulation.
   */
  readonly subscribe = (listener: () => void): (() => void) => {
    const { player, frames } = this.#deps;
    const unsubscribe = this.#changes.subscribe(listener);
    if (this.#subscriptions.length === 0) {
      const catchUp = (): void => this.#catchUp();
      this.#subscriptions = [player.subscribe(catchUp), frames.onVisibilityChange(catchUp)];
      catchUp();
    }
    return () => {
      unsubscribe();
      if (this.#changes.hasListeners) return;
      this.#cancelTimer?.();
      for (const stop of this.#subscriptions.splice(0)) stop();
    };
  };

  /** Resolves once this simulation has reached the player's time, which a hidden page postpones. */
  whenCaughtUp = (): Promise<void> =>
    this.#until(() => this.#isCaughtUp && this.#deps.frames.isVisible());

  /** Simulates up to a time that the paused player has yet to reach. It gives up if the run changes. */
  async reach(timeUs: Micros): Promise<void> {
    const run = this.#deps.player.run();
    this.#wanted = { run, timeUs };
    const reached = this.#until(
      () => this.#run !== run || (this.#timeline?.edge.timeUs ?? 0) >= timeUs,
    );
    this.#catchUp();
    await reached;
  }

  async #until(isDone: () => boolean): Promise<void> {
    let wake = (): void => undefined;
    const unsubscribe = this.subscribe(() => wake());
    while (!isDone())
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    unsubscribe();
  }

  /** `isResumed` is true for a slice that only continues the previous one's work. */
  #catchUp(isResumed = false): void {
    const { player, frames } = this.#deps;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    if (!frames.isVisible()) return;
    const playing = player.state() === 'playing';
    const deadlineMs = frames.now() + (playing ? PLAYING_BUDGET_MS : IDLE_BUDGET_MS);
    const timeline = this.#syncRun(player.run());
    const to = endOfInstant(Math.floor(player.shownUs()));
    timeline.restoreKeyframe(to);
    const wasCaughtUp = this.#isCaughtUp;
    this.#isCaughtUp = this.#advance(timeline, to, deadlineMs);
    // During playback, the player's next frame calls `#catchUp` again, so no timer is needed.
    const hasMore = !playing && !(this.#isCaughtUp && this.#runAhead(timeline, deadlineMs));
    if (hasMore) this.#cancelTimer = frames.after(0, () => this.#catchUp(true));
    this.#view = null;
    const isSameMoment = this.#isCaughtUp ? wasCaughtUp && isResumed : !wasCaughtUp;
    const isSeeking = player.state() === 'seeking';
    this.#notify(hasMore || isSeeking, isSameMoment || isSeeking);
  }

  /** While work is left, a passing or unchanged moment is reported only at intervals. */
  #notify(hasMore: boolean, canWait: boolean): void {
    const nowMs = this.#deps.frames.now();
    if (hasMore && canWait && nowMs < this.#progressDueMs) return;
    this.#progressDueMs = hasMore ? nowMs + PROGRESS_INTERVAL_MS : 0;
    this.#changes.emit();
  }

  /** Returns false if the deadline came first. */
  #advance(timeline: MysqlTimeline, to: Position, deadlineMs: number): boolean {
    let arrived = false;
    do {
      arrived = timeline.advanceTo(to, CHUNK_SIZE);
      this.#readNewEvents(timeline);
    } while (!arrived && this.#deps.frames.now() < deadlineMs);
    return arrived;
  }

  /** Simulates as far as Aurora has been played, so that both rows of the strip end together. */
  #runAhead(timeline: MysqlTimeline, deadlineMs: number): boolean {
    const wantedUs = this.#wanted?.run === this.#run ? this.#wanted.timeUs : 0;
    const timeUs = Math.max(this.#deps.player.edge().timeUs, wantedUs);
    if (timeline.edge.timeUs >= timeUs && !this.#ahead) return true;
    const { kernel } = timeline;
    const [present, to] = [kernel.save(), endOfInstant(timeUs)];
    if (this.#ahead) kernel.restore(this.#ahead);
    timeline.restoreKeyframe(to);
    const arrived = this.#advance(timeline, to, deadlineMs);
    this.#ahead = arrived ? null : kernel.save();
    kernel.restore(present);
    return arrived;
  }

  /**
   * Returns the timeline for `run`. A different scenario or seed needs a new timeline; different
   * interventions only reschedule the existing one.
   */
  #syncRun(run: Run): MysqlTimeline {
    const before = this.#run;
    this.#run = run;
    if (before !== run) this.#ahead = null;
    if (this.#timeline === null || before === null || !hasSameScenarioAndSeed(before, run)) {
      this.#timeline = createComparedTimeline(run);
      this.#recording = new MysqlRecording(this.#timeline);
      this.#resetCommits(0);
      this.appliers.truncate(0);
    } else if (before !== run) {
      this.#timeline.setInterventions(comparedInterventions(run));
      this.appliers.truncate(this.#timeline.edgeCount);
      // The commit history cannot drop commits from a discarded future, so it has to be rebuilt.
      if (this.#timeline.edgeCount < this.#readCount)
        this.#resetCommits(this.#timeline.oldestCachedCount - 1);
    }
    return this.#timeline;
  }

  #resetCommits(readCount: number): void {
    const earlier = this.#commits.recoveries.filter(({ count }) => count <= readCount);
    this.#commits = new MysqlCommitHistory(earlier);
    this.#readCount = readCount;
  }

  #readNewEvents(timeline: MysqlTimeline): void {
    while (this.#readCount < timeline.edgeCount) {
      this.#readCount++;
      const event = timeline.eventAt(this.#readCount);
      if (event === null) continue;
      this.#commits.read(event);
      this.appliers.read(event);
    }
  }
}

const mirroredRuns = new WeakMap<MysqlRunDeps['player'], MirroredMysqlRun>();

/** Returns the player's one MySQL simulation, whose results survive a switch to another view. */
export function mirroredRunOf({ player, frames }: MysqlRunDeps): MirroredMysqlRun {
  const mirrored = mirroredRuns.get(player) ?? new MirroredMysqlRun({ player, frames });
  mirroredRuns.set(player, mirrored);
  return mirrored;
}

const originalOf = memoize(withAllActions);

/** Returns a simulation of the run with its left-out action put back. It stays at the furthest moment played. */
export const createOriginalMysqlRun = ({ player, frames }: MysqlRunDeps): MirroredMysqlRun =>
  new MirroredMysqlRun({
    frames,
    player: {
      run: () => originalOf(player.run()),
      state: () => player.state(),
      shownUs: () => player.edge().timeUs,
      edge: () => player.edge(),
      subscribe: (listener) => player.subscribe(listener),
    },
  });
