/** The inside of an instance: its buffer cache, and the redo of its latest transaction. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { getInstance } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { type Lsn, type PageNo, SYSTEM_TXN } from '../../../sim/database/ids.ts';
import { type PageCache, peekPage } from '../../../sim/database/pages/page-cache.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { valueInPage, valueInRecord } from '../../requests/row/row-value.ts';
import type { InstanceInterior, InstanceRecord } from '../interior-model.ts';
import type { ClusterSource, Opened } from '../options.ts';
import { pageImage, rowLine } from './page-image.ts';
import type { Followed } from './row-in-node.ts';

const MAX_RECORDS = 6;

function recordName({ kind, delta }: LogRecord): string {
  if (kind === 'data') return delta.kind.endsWith('row') ? 'row' : 'page';
  return kind === 'clr' ? 'rollback' : kind;
}

/** Returns the records that a writer produced in an event, or that a replica received. */
function recordsIn({ envelope, notes }: AuroraEvent, isWriter: boolean): readonly LogRecord[] {
  if (isWriter) return notes.flatMap((note) => (note.type === 'mtr-closed' ? note.records : []));
  return envelope.type === 'STREAM' ? envelope.message.records : [];
}

/** Reads what the instance has done since it last started or changed its role. */
function readActivity(events: readonly AuroraEvent[], id: string, isWriter: boolean) {
  const all = events.filter(({ envelope, accepted }) => envelope.to === id && accepted);
  const start = all.findIndex(({ notes }) => notes.some(({ type }) => type === 'instance'));
  const records = new Map<Lsn, { record: LogRecord; atUs: Micros }>();
  const outcomes = new Map<Lsn, Pick<InstanceRecord, 'state' | 'atUs'>>();
  let evicted: InstanceInterior['evicted'] = null;
  for (const event of start < 0 ? all : all.slice(0, start)) {
    const { notes, timeUs: atUs } = event;
    for (const record of recordsIn(event, isWriter)) records.set(record.lsn, { record, atUs });
    for (const note of notes)
      switch (note.type) {
        case 'replica-applied':
          outcomes.set(note.lsn, { state: 'applied', atUs });
          break;
        case 'replica-skipped':
          outcomes.set(note.lsn, { state: 'skipped', atUs });
          break;
        case 'evicted':
          evicted ??= { page: note.page, atUs };
      }
  }
  const sorted = [...records.values()].sort((a, b) => a.record.lsn - b.record.lsn);
  return { records: sorted, outcomes, evicted };
}

function shownPage(cache: PageCache | null, no: PageNo | undefined, row: Followed['row']) {
  const page = cache && no !== undefined && peekPage(cache, no);
  if (!page) return { page: null, absentPage: no ?? null, row: null };
  const value = row?.page === no ? { key: row.shownKey, value: valueInPage(page, row) } : null;
  return { page: pageImage(page), absentPage: null, row: value };
}

export function deriveInstanceInterior(
  source: ClusterSource,
  instance: InstanceView,
  opened: Opened,
  { read, row }: Followed,
  events: readonly AuroraEvent[],
): InstanceInterior {
  const { id, readPoint } = instance;
  const context = source.inspect((world) => getInstance(world, id).context);
  const isWriter = context.role === 'writer';
  const isRunning = instance.state !== 'down' && instance.state !== 'restarting';
  const hasCache = isRunning || instance.cache.length > 0;
  const cached = instance.cache;
  const activity = readActivity(isRunning ? events : [], id, isWriter);
  // A replica may never process what it received before it reattached.
  const known = activity.records.filter(
    ({ record: { lsn } }) => isWriter || lsn > readPoint || activity.outcomes.has(lsn),
  );
  const { write } = source;
  const latest =
    known.findLast(({ record }) => record.txn === write?.txn) ??
    known.findLast(({ record }) => record.txn !== SYSTEM_TXN);
  const txn = latest?.record.txn;
  const own = known.filter(({ record }) => record.txn === txn).slice(-MAX_RECORDS);
  const candidates = [
    read?.instance === id ? read.page : undefined,
    own.findLast(({ record }) => record.delta.kind === 'put-row')?.record.page,
    cached.find(({ kind }) => kind === 'leaf')?.page,
  ];
  const isCached = (no?: PageNo): boolean => cached.some(({ page }) => page === no);
  const no = opened.page ?? row?.page ?? candidates.find(isCached);
  const cache = context.role === 'writer' ? context.db.cache : context.cache;
  const rowValueIn = (record: LogRecord) => (row ? valueInRecord(record, row) : undefined);
  const records = own.map(({ record, atUs }): InstanceRecord => {
    const { lsn, delta } = record;
    const outcome: Pick<InstanceRecord, 'state' | 'atUs'> = isWriter
      ? { state: lsn > readPoint ? 'pending' : 'durable', atUs }
      : (activity.outcomes.get(lsn) ?? { state: 'waiting', atUs });
    const isShown = record.page === no && (isWriter || outcome.state === 'applied');
    const lineId = isShown && delta.kind === 'put-row' ? rowLine(delta.row).id : null;
    return { lsn, name: recordName(record), value: rowValueIn(record), lineId, ...outcome };
  });
  return {
    kind: 'instance',
    isWriter,
    isRunning,
    hasCache,
    capacity: instance.cacheCapacity,
    cache: cached
      .map(({ page, durable }) => ({ page, isChanged: !durable }))
      .sort((a, b) => a.page - b.page),
    ...shownPage(hasCache ? cache : null, no, row),
    isPageChosen: hasCache && opened.page !== undefined,
    records,
    statement: isWriter && write && write.txn === txn ? write.text : '',
    evicted: isCached(activity.evicted?.page) ? null : activity.evicted,
  };
}
