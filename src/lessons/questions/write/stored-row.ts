/** What becomes of the user's row on one storage node after the commit (SIGMOD'17 §3.2). */

import { pageImage, rowLine, rowText } from '../../../analysis/cluster-model/inside/page-image.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../../analysis/requests/write/write-lifecycle.ts';
import { hasCommitted } from '../../../analysis/requests/write/write-outcome.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { segmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Lsn, PageNo } from '../../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { memoize } from '../../../sim/engine/memoize.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { eventsSince } from '../../story/word-requests.ts';

export interface StoredRow {
  readonly write: WriteLifecycle;
  readonly host: string;
  readonly segment: SegmentId;
  readonly page: PageNo;
  /** The LSN of the redo record that changed the row. */
  readonly lsn: Lsn;
  /** The LSN of the last record that the page on disk includes. */
  readonly pageLsn: Lsn;
  readonly key: string;
  readonly text: string;
  /** True once the node's page on disk includes the record. */
  readonly isOnPage: boolean;
  /** True once the node has garbage-collected the record. */
  readonly isDiscarded: boolean;
  /** False if the page on disk has another value, which may be from another session's later update. */
  readonly isTextOnPage: boolean;
  readonly sinceCommitUs: Micros;
}

/** Returns the redo record with which the user's statement changed its row, if the note logs it. */
export const userRowRecordIn = (note: AuroraNote): LogRecord | undefined =>
  note.type === 'mtr-closed' && note.session === FIRST_CONSOLE_SESSION
    ? note.records.find(({ delta }) => delta.kind === 'put-row')
    : undefined;

/** True if the note reports a new version of the page on disk that includes the record. */
export const writesPage = (note: AuroraNote, { page, lsn }: Pick<LogRecord, 'page' | 'lsn'>) =>
  (note.type === 'coalesced' && note.page === page && note.to >= lsn) ||
  (note.type === 'collected' && note.floor >= lsn);

const isCommitted = (write: WriteLifecycle | null): boolean =>
  write !== null && hasCommitted(write);

function findCommittedWrite(events: readonly AuroraEvent[]): WriteLifecycle | null {
  let write: WriteLifecycle | null = null;
  for (const event of events) {
    const next: WriteLifecycle | null = write ? followWrite(write, event) : startWrite(event);
    // The last acks arrive after the commit. A later failover does not concern this write.
    if (isCommitted(write) && !isCommitted(next)) break;
    if (next?.session === FIRST_CONSOLE_SESSION) write = next;
  }
  return isCommitted(write) ? write : null;
}

function computeStoredRow(moment: QuestionMoment): StoredRow | null {
  const { view, group, inspect } = moment;
  const sent = pastInterventions(moment).findLast(({ act }) => act.op === 'sql');
  const events = eventsSince(moment, sent?.at.timeUs);
  const write = findCommittedWrite(events);
  const record =
    write && events.flatMap(({ notes }) => notes.map(userRowRecordIn)).findLast(Boolean);
  if (!write || record?.delta.kind !== 'put-row') return null;
  const { page, lsn, delta } = record;
  const holders = group.segments.filter(({ host, kind, scl }) => {
    const node = findHostView(view, host);
    return kind === 'full' && scl >= lsn && node !== undefined && isNodeReachable(node);
  });
  const holder = holders.find(({ host }) => host === write.storedBy) ?? holders[0];
  if (!holder) return null;
  const { stored } = inspect((world) => segmentPageView(world, holder.id, page));
  const { key, text } = rowLine(delta.row);
  return {
    ...{ write, host: holder.host, segment: holder.id, page, lsn, key, text: rowText(delta.row) },
    pageLsn: stored.lsn,
    isOnPage: stored.lsn >= lsn,
    isDiscarded: holder.floor >= lsn,
    isTextOnPage: pageImage(stored).lines.some((line) => line.key === key && line.text === text),
    sinceCommitUs: view.timeUs - (write.stages.at(-1)?.timeUs ?? 0),
  };
}

/** Returns null unless the user's latest write has committed, and a running node has its record. */
export const findStoredRow = memoize(computeStoredRow);
