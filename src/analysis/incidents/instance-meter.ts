/** Measures the CloudWatch metrics of one instance, a second at a time. */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Instance } from '../../sim/aurora/instance/instance.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Replica } from '../../sim/aurora/replica/replica.ts';
import { listConnections } from '../../sim/aurora/system/connections.ts';
import { historyListLength } from '../../sim/aurora/writer/min-read-point.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { type Micros, millis, seconds } from '../../sim/engine/time.ts';
import { WRITE_STATEMENT_KINDS } from '../writes/write-record.ts';
import type { MetricName } from './cloudwatch-metrics.ts';

export type MetricValues = Partial<Record<MetricName, number | null>>;

class Durations {
  count = 0;
  #totalUs = 0;

  add(us: Micros): void {
    this.count++;
    this.#totalUs += us;
  }

  get meanMs(): number | null {
    return this.count === 0 ? null : this.#totalUs / this.count / millis(1);
  }
}

const newSecond = () => ({
  queries: 0,
  deadlocks: 0,
  blocked: new Set<SessionId>(),
  commits: new Durations(),
  writes: new Durations(),
  selects: new Durations(),
  lags: new Durations(),
});

/** Returns the running totals that the instance keeps itself. */
function totalsOf(instance: Instance, atUs: Micros) {
  const { hits, misses } = instance.role === 'writer' ? instance.counters : instance;
  const queuedUs = instance.vcpusFreeUs.reduce((sum, us) => sum + Math.max(0, us - atUs), 0);
  return { hits, misses, cpuUs: instance.cpu.totalUs - queuedUs };
}

/** A total starts again from zero when the instance recovers or changes its role. */
const increase = (before: number, now: number): number => (now < before ? now : now - before);

export class InstanceMeter {
  readonly #running = new Map<SessionId, { kind: Statement['kind']; startUs: Micros }>();
  #second = newSecond();
  #totals = { hits: 0, misses: 0, cpuUs: 0 };
  #startedUs: Micros = 0;
  #stalledSinceUs: Micros | null = null;

  observe({ envelope, accepted, notes, sent, timeUs }: AuroraEvent): void {
    if (envelope.type === 'ROLE' && accepted) this.#startedUs = timeUs;
    for (const note of notes) this.#observeNote(note, envelope, timeUs);
    for (const { type, message } of sent) {
      if (type === 'REPLY') this.#observeReply(message, timeUs);
      else if (type === 'FORWARDED' && message.answer.kind === 'ran')
        this.#observeReply(message.answer.reply, timeUs);
    }
  }

  #observeNote(note: AuroraNote, { type, message }: AuroraEvent['envelope'], atUs: Micros): void {
    const second = this.#second;
    switch (note.type) {
      case 'statement': {
        second.queries++;
        const statement =
          type === 'QUERY' ? message.statement : type === 'FORWARD' && message.wants;
        if (typeof statement === 'object')
          this.#running.set(note.session, { kind: statement.kind, startUs: atUs });
        break;
      }
      // A forwarded statement counts on the writer, which runs it.
      case 'forwarded':
        this.#running.delete(note.session);
        break;
      case 'commit-returned':
        second.commits.add(note.waitedUs);
        break;
      case 'read-view':
        second.lags.add(note.lagUs);
        break;
      case 'lock-wait':
        second.blocked.add(note.session);
        break;
      case 'deadlock':
        second.deadlocks++;
    }
  }

  #observeReply({ session, problem }: QueryReply, atUs: Micros): void {
    const running = session === null ? undefined : this.#running.get(session);
    if (session === null || running === undefined) return;
    this.#running.delete(session);
    if (problem !== null) return;
    if (running.kind === 'select') this.#second.selects.add(atUs - running.startUs);
    else if (WRITE_STATEMENT_KINDS.includes(running.kind))
      this.#second.writes.add(atUs - running.startUs);
  }

  /** Returns the values of the second that ends at `atUs`, and starts the next one. */
  sample(instance: Instance, writerVdl: Lsn, atUs: Micros): MetricValues {
    const { queries, deadlocks, blocked, commits, writes, selects, lags } = this.#second;
    const [before, now] = [this.#totals, totalsOf(instance, atUs)];
    const hits = increase(before.hits, now.hits);
    const requests = hits + increase(before.misses, now.misses);
    const connections = listConnections(instance);
    const forwarded = instance.role === 'writer' ? instance.forwarded.map(({ id }) => id) : [];
    this.#totals = now;
    this.#second = newSecond();
    for (const { id, txn } of connections)
      if (txn?.state === 'LOCK WAIT') this.#second.blocked.add(id);
    return {
      CPUUtilization: (100 * increase(before.cpuUs, now.cpuUs)) / seconds(instance.settings.vcpus),
      DatabaseConnections: connections.filter(({ id, isOpen }) => isOpen && !forwarded.includes(id))
        .length,
      Queries: queries,
      CommitThroughput: commits.count,
      CommitLatency: commits.meanMs,
      DMLThroughput: writes.count,
      DMLLatency: writes.meanMs,
      SelectThroughput: selects.count,
      SelectLatency: selects.meanMs,
      BufferCacheHitRatio: requests === 0 ? null : (100 * hits) / requests,
      EngineUptime: Math.floor((atUs - this.#startedUs) / seconds(1)),
      Deadlocks: deadlocks,
      BlockedTransactions: blocked.size,
      ...(instance.role === 'writer'
        ? { RollbackSegmentHistoryListLength: historyListLength(instance) }
        : { AuroraReplicaLag: this.#lagMs(instance, lags, writerVdl, atUs) }),
    };
  }

  /**
   * Returns the mean lag of the redo that the replica applied in this second. If it applied none
   * although it is behind, returns how long that has been so, in whole seconds.
   */
  #lagMs({ vdl }: Replica, lags: Durations, writerVdl: Lsn, atUs: Micros): number {
    const isStalled = lags.count === 0 && vdl < writerVdl;
    this.#stalledSinceUs = isStalled ? (this.#stalledSinceUs ?? atUs) : null;
    return lags.meanMs ?? (atUs - (this.#stalledSinceUs ?? atUs)) / millis(1);
  }
}
