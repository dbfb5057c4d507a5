/** Measures what one submission of SQL cost in storage, apart from the work of other sessions. */
import { sort, sum } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Instance } from '../../../sim/aurora/instance/instance.ts';
import { bufferCacheOf } from '../../../sim/aurora/instance/surviving-cache.ts';
import type { GroupId, LogRecord } from '../../../sim/aurora/volume/record.ts';
import { recordBytes } from '../../../sim/aurora/volume/record-bytes.ts';
import type { PageNo, SessionId } from '../../../sim/database/ids.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { pagesUsedOnReplica, pagesUsedOnWriter, type RunningStatement } from './pages-used.ts';

/** Each record and each page counts once, however many segments received it or steps used it. */
export interface StatementCost {
  readonly records: number;
  readonly bytes: number;
  /** How many segments the records go to. It differs between groups while one is being repaired. */
  readonly copies: readonly number[];
  readonly bytesOfAllCopies: number;
  readonly groupsWritten: readonly GroupId[];
  readonly groupsRead: readonly GroupId[];
  readonly pagesFromCache: number;
  readonly pagesFromStorage: number;
  /** How many of the pages from storage a node had to build by applying redo records. */
  readonly pagesReconstructed: number;
  /** The size of the buffer cache that served the pages, or 0 if no page was used. */
  readonly cacheCapacity: number;
}

/** The states of the instance that received an event. */
export interface InstanceChange {
  readonly before: Instance;
  readonly after: Instance;
}

type PageSource = 'cache' | 'storage' | 'reconstructed' | 'created';

const ascending = (values: Iterable<number>): readonly number[] => sort(new Set(values));

/** Receives every event that reaches an instance while the submission runs. */
export class CostMeter {
  readonly #copiesByRecord = new Map<LogRecord, number>();
  readonly #unsent = new Set<LogRecord>();
  readonly #pages = new Map<PageNo, PageSource>();
  readonly #groupsRead = new Set<GroupId>();
  #cacheCapacity = 0;

  read(event: AuroraEvent, running: RunningStatement, change: InstanceChange): void {
    this.#readRedo(event, running.session, change.after);
    this.#readFetchedPage(event, running.session, change.before);
    this.#readCachedPages(event, running, change);
  }

  #readRedo({ notes, sent }: AuroraEvent, session: SessionId, instance: Instance): void {
    if (instance.role !== 'writer') return;
    for (const note of notes) {
      if (note.type !== 'mtr-closed' || note.session !== session) continue;
      for (const record of note.records) {
        this.#copiesByRecord.set(record, instance.groups.at(record.group)?.members.length ?? 0);
        this.#unsent.add(record);
      }
    }
    if (this.#unsent.size === 0) return;
    const batch = sent.find((each) => each.type === 'WRITE');
    for (const record of batch?.message.records ?? []) this.#unsent.delete(record);
  }

  #readFetchedPage({ envelope, accepted }: AuroraEvent, session: SessionId, instance: Instance) {
    if (envelope.type !== 'PAGE' || !accepted) return;
    const { request, applied } = envelope.message;
    const read = instance.reads.find((each) => each.request === request);
    if (!read?.sessions.includes(session)) return;
    this.#groupsRead.add(read.group);
    this.#cacheCapacity = bufferCacheOf(instance).capacity;
    if (this.#pages.get(read.page) !== 'reconstructed')
      this.#pages.set(read.page, applied > 0 ? 'reconstructed' : 'storage');
  }

  #readCachedPages(event: AuroraEvent, running: RunningStatement, change: InstanceChange): void {
    const cache = bufferCacheOf(change.before);
    for (const page of pagesUsed(event, running, change)) {
      this.#cacheCapacity = cache.capacity;
      // A page that a split has just formatted was never read.
      if (!this.#pages.has(page))
        this.#pages.set(page, peekPage(cache, page) ? 'cache' : 'created');
    }
  }

  /**
   * Inside a transaction, the reply can overtake the statement's last batch, so waiting records
   * count. After a lost connection they do not, because they may have died with the writer.
   */
  total(isConnectionLost: boolean): StatementCost {
    const sent = [...this.#copiesByRecord].filter(
      ([record]) => !(isConnectionLost && this.#unsent.has(record)),
    );
    const records = sent.map(([record]) => record);
    const count = (source: PageSource): number =>
      [...this.#pages.values()].filter((each) => each === source).length;
    return {
      records: records.length,
      bytes: sum(records, recordBytes),
      copies: ascending(sent.map(([, copies]) => copies)),
      bytesOfAllCopies: sum(sent, ([record, copies]) => recordBytes(record) * copies),
      groupsWritten: ascending(records.map(({ group }) => group)),
      groupsRead: ascending(this.#groupsRead),
      pagesFromCache: count('cache'),
      pagesFromStorage: count('storage') + count('reconstructed'),
      pagesReconstructed: count('reconstructed'),
      cacheCapacity: this.#cacheCapacity,
    };
  }
}

function pagesUsed(
  event: AuroraEvent,
  running: RunningStatement,
  { before, after }: InstanceChange,
): readonly PageNo[] {
  if (before.role === 'writer')
    return after.role === 'writer' ? pagesUsedOnWriter(event, running, before, after) : [];
  return after.role === 'writer' ? [] : pagesUsedOnReplica(event, running, before, after);
}
