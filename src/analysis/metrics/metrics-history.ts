/**
 * The time series behind the Metrics view. `MetricsHistory` reads the events of one run and
 * combines its commits and its LSN progress (`lsn-history.ts`), and `charts` computes their statistics.
 * For statistics over many seeds, `latency-histograms.ts` collects
 * mergeable histograms (`histogram.ts`), and `latency-summary.ts` converts them to percentiles.
 */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import {
  type AckedCommit,
  AckedCommitHistory,
  type MessageTraffic,
} from '../writes/acked-commits.ts';
import { LsnProgressHistory, type LsnProgressSample } from './lsn-history.ts';

/** The time series from which the metrics charts are drawn. */
export interface RunMetrics {
  /**
   * The time from which all series are complete. It is later than 0 if reading started mid-run or
   * old entries were evicted.
   */
  readonly fromUs: Micros;
  /** The commits in the order in which they were acknowledged. */
  readonly commits: readonly AckedCommit[];
  readonly lsnProgress: readonly LsnProgressSample[];
  readonly sent: MessageTraffic;
  /** Each time that the writer went down or was fenced. */
  readonly writerFailures: readonly WriterFailure[];
  readonly nodeReturns: readonly NodeReturn[];
}

/** The end of a storage node's outage. */
export interface NodeReturn {
  readonly host: string;
  readonly outage: 'down' | 'partitioned';
  readonly atUs: Micros;
}

interface WriterFailure {
  readonly instance: string;
  readonly atUs: Micros;
}

/**
 * Builds a run's metrics from its events. Retains only recent data, including at least the last
 * 1,000 commits.
 */
export class MetricsHistory implements RunMetrics {
  readonly #commits = new AckedCommitHistory();
  readonly #lsnProgress = new LsnProgressHistory();
  readonly writerFailures: WriterFailure[] = [];
  readonly nodeReturns: NodeReturn[] = [];
  #fromUs: Micros | null = null;
  #writer: string | null = null;

  get fromUs(): Micros {
    return Math.max(this.#fromUs ?? 0, this.#commits.fromUs, this.#lsnProgress.fromUs);
  }
  get commits(): readonly AckedCommit[] {
    return this.#commits.all;
  }
  get lsnProgress(): readonly LsnProgressSample[] {
    return this.#lsnProgress.samples;
  }
  get sent(): MessageTraffic {
    return this.#commits.sent;
  }

  read(event: AuroraEvent): void {
    const { count, timeUs, n, notes, envelope } = event;
    this.#fromUs ??= count > 1 ? timeUs : 0;
    const at: Position = { timeUs, n };
    this.#commits.read(event);
    for (const note of notes) {
      this.#lsnProgress.read(note, at);
      this.#followWriter(note, envelope.to, at);
      if (note.type !== 'node' || (note.state !== 'up' && note.state !== 'connected')) continue;
      const outage = note.state === 'up' ? 'down' : 'partitioned';
      this.nodeReturns.push({ host: note.host, outage, atUs: timeUs });
    }
  }

  #followWriter(note: AuroraNote, actor: string, at: Position): void {
    if (note.type === 'commit-queued' || note.type === 'volume-opened') this.#writer = actor;
    const hasFailed = note.type === 'fenced' || (note.type === 'instance' && note.state === 'down');
    if (!hasFailed || note.instance !== this.#writer) return;
    this.writerFailures.push({ instance: note.instance, atUs: at.timeUs });
    this.#lsnProgress.endWriter(at);
    this.#writer = null;
  }
}
