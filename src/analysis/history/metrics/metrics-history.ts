import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import {
  type AckedCommit,
  AckedCommitHistory,
  type MessageTraffic,
} from '../commits/acked-commits.ts';
import {
  LsnProgressHistory,
  type LsnProgressSample,
  type ReplicaLagSample,
} from './lsn-history.ts';
import { SegmentHealthHistory, type SegmentHealthSample } from './segment-health-history.ts';

/** What the charts are drawn from. */
export interface RunMetrics {
  /** Since when everything is known: the run's beginning, or what is left of its accounts. */
  readonly fromUs: Micros;
  /** In the order of their answers. */
  readonly commits: readonly AckedCommit[];
  readonly lsnProgress: readonly LsnProgressSample[];
  readonly lags: readonly ReplicaLagSample[];
  readonly segmentHealth: readonly SegmentHealthSample[];
  readonly sent: MessageTraffic;
}

/** What can be measured of a run, event by event. It keeps the newest thousand commits or so. */
export class MetricsHistory implements RunMetrics {
  readonly #commits = new AckedCommitHistory();
  readonly #lsnProgress = new LsnProgressHistory();
  readonly #segmentHealth: SegmentHealthHistory;
  #fromUs: Micros | null = null;
  #startedMidRun = false;

  constructor(config: ClusterConfig) {
    this.#segmentHealth = new SegmentHealthHistory(config);
  }

  get fromUs(): Micros {
    return Math.max(this.#fromUs ?? 0, this.#commits.fromUs, this.#lsnProgress.fromUs);
  }
  get commits(): readonly AckedCommit[] {
    return this.#commits.all;
  }
  get lsnProgress(): readonly LsnProgressSample[] {
    return this.#lsnProgress.samples;
  }
  get lags(): readonly ReplicaLagSample[] {
    return this.#lsnProgress.lags;
  }
  get segmentHealth(): readonly SegmentHealthSample[] {
    return this.#segmentHealth.samples;
  }
  get sent(): MessageTraffic {
    return this.#commits.sent;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, n, notes } = event;
    this.#startedMidRun ||= this.#fromUs === null && count > 1;
    this.#fromUs ??= count > 1 ? timeUs : 0;
    const at: Position = { timeUs, n };
    this.#commits.read(event);
    for (const note of notes) {
      this.#lsnProgress.read(note, at);
      this.#segmentHealth.read(note, at);
    }
  }

  /** For a history that began in the middle of a run: how things stand at the last event it read. */
  syncWithView(view: ClusterView, at: Position): void {
    if (!this.#startedMidRun) return;
    this.#startedMidRun = false;
    this.#segmentHealth.syncWithView(view, at);
  }
}
