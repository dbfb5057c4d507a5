import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import {
  AckedCommitHistory,
  type CommitMetric,
  type Traffic,
} from '../commits/answered-commits.ts';
import { SegmentHealthHistory, type SegmentHealthSample } from './copies-history.ts';
import { FrontierHistory, type FrontierSample, type LagSample } from './frontier-history.ts';

/** What the charts are drawn from. */
export interface Metrics {
  /** Since when everything is known: the run's beginning, or what is left of its accounts. */
  readonly fromUs: Micros;
  /** In the order of their answers. */
  readonly commits: readonly CommitMetric[];
  readonly frontier: readonly FrontierSample[];
  readonly lags: readonly LagSample[];
  readonly segmentHealth: readonly SegmentHealthSample[];
  readonly sent: Traffic;
}

/** What can be measured of a run, event by event. It keeps the newest thousand commits or so. */
export class MetricsHistory implements Metrics {
  readonly #commits = new AckedCommitHistory();
  readonly #frontier = new FrontierHistory();
  readonly #segmentHealth: SegmentHealthHistory;
  #fromUs: Micros | null = null;
  #beganLate = false;

  constructor(config: ClusterConfig) {
    this.#segmentHealth = new SegmentHealthHistory(config);
  }

  get fromUs(): Micros {
    return Math.max(this.#fromUs ?? 0, this.#commits.fromUs, this.#frontier.fromUs);
  }
  get commits(): readonly CommitMetric[] {
    return this.#commits.all;
  }
  get frontier(): readonly FrontierSample[] {
    return this.#frontier.frontier;
  }
  get lags(): readonly LagSample[] {
    return this.#frontier.lags;
  }
  get segmentHealth(): readonly SegmentHealthSample[] {
    return this.#segmentHealth.samples;
  }
  get sent(): Traffic {
    return this.#commits.sent;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, n, notes } = event;
    this.#beganLate ||= this.#fromUs === null && count > 1;
    this.#fromUs ??= count > 1 ? timeUs : 0;
    const at: Position = { timeUs, n };
    this.#commits.read(event);
    for (const note of notes) {
      this.#frontier.read(note, at);
      this.#segmentHealth.read(note, at);
    }
  }

  /** For a history that began in the middle of a run: how things stand at the last event it read. */
  agree(view: ClusterView, at: Position): void {
    if (!this.#beganLate) return;
    this.#beganLate = false;
    this.#segmentHealth.agree(view, at);
  }
}
