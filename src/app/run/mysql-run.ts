import { MysqlCommitHistory } from '../../analysis/compare/mysql-commits.ts';
import {
  comparedInterventions,
  createComparedTimeline,
} from '../../scenario/comparison/fair-faults.ts';
import type { MysqlTimeline } from '../../scenario/comparison/mirrored.ts';
import type { Run } from '../../scenario/run.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { type BaselineView, buildBaselineView } from '../../sim/mysql/view.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { hasSameScenarioAndSeed } from './run-history.ts';
import type { RunPlayer } from './run-player.ts';

/** The compute budget per slice during playback. `IDLE_BUDGET_MS` applies otherwise. */
const PLAYING_BUDGET_MS = 2;
const IDLE_BUDGET_MS = 6;
/** The number of events to simulate between deadline checks. */
const CHUNK_SIZE = 16;

interface MysqlRunDeps {
  readonly player: RunPlayer;
  readonly frames: FrameScheduler;
}

/**
 * Runs the player's scenario and interventions on mirrored MySQL, for comparison with Aurora. It
 * follows the player's playback, seeks and forks in short time slices, and only while it has
 * subscribers, so it can lag (see `isCaughtUp`).
 */
export class MirroredMysqlRun {
  readonly #deps: MysqlRunDeps;
  readonly #changes = new Emitter();
  #run: Run | null = null;
  #timeline: MysqlTimeline | null = null;
  #commits = new MysqlCommitHistory();
  #readCount = 0;
  #version = 0;
  #view: BaselineView | null = null;
  #isCaughtUp = false;
  #cancelTimer: (() => void) | null = null;
  #subscriptions: (() => void)[] = [];

  constructor(deps: MysqlRunDeps) {
    this.#deps = deps;
  }

  /** The commits up to the furthest position computed. */
  get commits(): MysqlCommitHistory {
    return this.#commits;
  }

  /** Returns a counter that increases on every update, for change detection. */
  readonly version = (): number => this.#version;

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
   * Calls the listener after every update, and returns a function that unsubscribes. The first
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

  #catchUp(): void {
    const { player, frames } = this.#deps;
    this.#cancelTimer?.();
    this.#cancelTimer = null;
    if (!frames.isVisible()) return;
    const playing = player.state() === 'playing';
    const deadlineMs = frames.now() + (playing ? PLAYING_BUDGET_MS : IDLE_BUDGET_MS);
    const timeline = this.#syncRun(player.run());
    const to = endOfInstant(Math.floor(player.shownUs()));
    timeline.restoreKeyframe(to);
    let arrived = false;
    do {
      arrived = timeline.advanceTo(to, CHUNK_SIZE);
      this.#readNewEvents(timeline);
    } while (!arrived && frames.now() < deadlineMs);
    this.#isCaughtUp = arrived;
    // During playback, the player's next frame calls `#catchUp` again, so no timer is needed.
    if (!arrived && !playing) this.#cancelTimer = frames.after(0, () => this.#catchUp());
    this.#view = null;
    this.#version++;
    this.#changes.emit();
  }

  /**
   * Returns the timeline for `run`. A different scenario or seed needs a new timeline; different
   * interventions only reschedule the existing one.
   */
  #syncRun(run: Run): MysqlTimeline {
    const before = this.#run;
    this.#run = run;
    if (this.#timeline === null || before === null || !hasSameScenarioAndSeed(before, run)) {
      this.#timeline = createComparedTimeline(run);
      this.#resetCommits(0);
    } else if (before !== run) {
      this.#timeline.setInterventions(comparedInterventions(run));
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
      if (event !== null) this.#commits.read(event);
    }
  }
}

const mirroredRuns = new WeakMap<RunPlayer, MirroredMysqlRun>();

/** Returns the player's one MySQL simulation, whose results survive a switch to another view. */
export function mirroredRunOf({ player, frames }: MysqlRunDeps): MirroredMysqlRun {
  const mirrored = mirroredRuns.get(player) ?? new MirroredMysqlRun({ player, frames });
  mirroredRuns.set(player, mirrored);
  return mirrored;
}
