import { MysqlCommitHistory } from '../../analysis/history/commits/mysql-commits.ts';
import {
  type MysqlTimeline,
  mysqlInterventions,
  openMysqlTimeline,
} from '../../scenario/comparison/mirrored.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { type BaselineView, buildBaselineView } from '../../sim/mysql/view.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { hasSameScenarioAndSeed } from './run-history.ts';
import type { RunPlayer } from './run-player.ts';

/** Time it may take of a frame that plays, and of a moment in which nothing else happens. */
const PLAYING_BUDGET_MS = 2;
const IDLE_BUDGET_MS = 6;
/** Events between two looks at the clock. */
const CHUNK_SIZE = 64;

interface MysqlRunDeps {
  readonly player: RunPlayer;
  readonly frames: FrameScheduler;
}

/**
 * The player's run on the other system, at the time that the player shows: played on, sought back and
 * forked with it, a little at a time and only while somebody watches. It may lie behind, and says so.
 */
export class MirroredMysqlRun {
  readonly #deps: MysqlRunDeps;
  readonly #listeners = new Set<() => void>();
  #run: Run | null = null;
  #timeline: MysqlTimeline | null = null;
  #commits = new MysqlCommitHistory();
  #readCount = 0;
  #version = 0;
  #view: BaselineView | null = null;
  #isCaughtUp = false;
  #cancelTimer: (() => void) | null = null;
  #unsubscribe: (() => void) | null = null;

  constructor(deps: MysqlRunDeps) {
    this.#deps = deps;
  }

  /** What it has committed up to the furthest moment computed. */
  get commits(): MysqlCommitHistory {
    return this.#commits;
  }

  /** Raised by every move: who has seen this number has seen everything. */
  readonly version = (): number => this.#version;

  /** Whether it stands where the player does. */
  get isCaughtUp(): boolean {
    return this.#isCaughtUp;
  }

  get timeUs(): Micros {
    return this.#timeline?.position.timeUs ?? 0;
  }

  /** What may be shown of it; null before anybody watched. */
  view(): BaselineView | null {
    if (this.#timeline === null) return null;
    this.#view ??= buildBaselineView(this.#timeline.kernel);
    return this.#view;
  }

  /** Follows the player as long as somebody watches; calls back after every move. Returns what ends that. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    if (this.#unsubscribe === null) {
      const { player, frames } = this.#deps;
      const unsubscribers = [
        player.subscribe(() => this.#catchUp()),
        frames.onVisibilityChange(() => this.#catchUp()),
      ];
      this.#unsubscribe = () => {
        for (const unsubscribe of unsubscribers) unsubscribe();
      };
      this.#catchUp();
    }
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#cancelTimer?.();
      this.#cancelTimer = null;
      this.#unsubscribe?.();
      this.#unsubscribe = null;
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
    // While it plays, the next frame brings it here again.
    if (!arrived && !playing) this.#cancelTimer = frames.after(0, () => this.#catchUp());
    this.#view = null;
    this.#version++;
    for (const listener of this.#listeners) listener();
  }

  /** The timeline of this run: another one for another world, the same one replanned for other acts. */
  #syncRun(run: Run): MysqlTimeline {
    const before = this.#run;
    this.#run = run;
    if (this.#timeline === null || before === null || !hasSameScenarioAndSeed(before, run)) {
      this.#timeline = openMysqlTimeline(run);
      this.#resetCommits(0);
    } else if (before !== run) {
      this.#timeline.setInterventions(mysqlInterventions(run));
      // What was read of a future that is no more cannot be taken out again.
      if (this.#timeline.edgeCount < this.#readCount)
        this.#resetCommits(this.#timeline.oldestCachedCount - 1);
    }
    return this.#timeline;
  }

  #resetCommits(readCount: number): void {
    this.#commits = new MysqlCommitHistory();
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
