/** Judges a write by the value that its read-back returned. */

import { type RowChange, rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import {
  formatValue,
  type RowValue,
  valueInRecord,
} from '../../../analysis/requests/row/row-value.ts';
import type { WriteLifecycle } from '../../../analysis/requests/write/write-lifecycle.ts';
import { fateOf, isKept } from '../../../analysis/writes/write-fate.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import type { ReadMoment } from './step-moment.ts';

export interface ReadVerdict {
  readonly kind: 'kept' | 'overwritten' | 'lagging' | 'lost';
  readonly value: RowValue;
}

export function hasNoteSince(
  moment: ReadMoment,
  sinceUs: Micros,
  test: (note: AuroraNote) => boolean,
): boolean {
  for (const { notes, timeUs } of moment.eventsNewestFirst()) {
    if (timeUs < sinceUs) break;
    if (notes.some(test)) return true;
  }
  return false;
}

/** True if the SELECT was sent to a replica that had not yet applied the commit. */
export function wasLagging(moment: ReadMoment, { commitLsn }: WriteLifecycle): boolean {
  const { select } = moment.request;
  const replica = select && findInstanceView(moment.view, select.instance);
  if (!select || replica?.role !== 'replica' || commitLsn === null) return false;
  return (
    replica.readPoint < commitLsn ||
    hasNoteSince(
      moment,
      select.sinceUs,
      (note) => note.type === 'read-view' && note.replica === replica.id && note.from < commitLsn,
    )
  );
}

function judge(
  moment: ReadMoment,
  write: WriteLifecycle,
  change: RowChange,
  value: RowValue,
): ReadVerdict {
  const wasKept = isKept(fateOf(write));
  if (wasKept && value === change.after) return { kind: 'kept', value };
  if (!wasKept && value === change.before) return { kind: 'lost', value };
  const writesValue = (note: AuroraNote): boolean =>
    note.type === 'mtr-closed' &&
    note.records.some(
      (record) => record.lsn > change.lsn && valueInRecord(record, change) === value,
    );
  if (hasNoteSince(moment, write.sinceUs, writesValue)) return { kind: 'overwritten', value };
  if (value === change.after) return { kind: 'kept', value };
  return { kind: wasLagging(moment, write) ? 'lagging' : 'lost', value };
}

/** Returns null unless a read-back has its result. */
export function readVerdict(moment: ReadMoment): ReadVerdict | null {
  const { write, select } = moment.request;
  const change = write && rowChangeOf(write);
  const result = select?.reply?.result;
  if (!write || !change || result?.kind !== 'rows') return null;
  const [row] = result.rows;
  // A read-back selects the whole row, or only the written column.
  const column = row?.length === 1 ? 0 : change.column;
  return judge(moment, write, change, row ? formatValue(row[column]) : null);
}
