/** Says how the copies differ, and where the log's durable part ends. */
import { groups as groupBy, min, sum } from 'd3-array';
import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import type { CopyRun, LogCopies } from '../../../analysis/log/model.ts';
import { describeBlockingRecord, describeHeldVdl } from '../../../analysis/wording/lsns.ts';
import { describeMergedReplies } from '../../../analysis/wording/recovery-lsns.ts';
import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { knownVdl } from '../../../status/components/durable-lsn.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { capitalize, formatList, plural, spellCount } from '../../../text/format.ts';
import type { Lsn } from '../drawing/view-types.ts';
import {
  formatRunCount,
  ownWriteWordings,
  stopFootnotes,
  stopWordings,
  unloggedWordings,
} from './log-text.ts';

const MAX_NAMED_COPIES = 3;

function describeState({ tracks, runs }: LogCopies, state: 'lost' | 'missed' | 'fetched') {
  const affected = tracks.flatMap(({ name }, row) => {
    const own = runs[row]?.filter((run) => run.state === state) ?? [];
    // A mixed run can hide fetched records behind missed ones.
    const hidesSome = (run: CopyRun) =>
      state === 'fetched' && run.state === 'missed' && run.isMixed;
    const hasMore = own.some((run) => run.hasMore) || !!runs[row]?.some(hidesSome);
    return own.length > 0
      ? { name, records: formatRunCount({ count: sum(own, (run) => run.count), hasMore }) }
      : [];
  });
  const byAmount = groupBy(affected, ({ records }) => (state === 'lost' ? '' : records));
  const parts = byAmount.length > 2 ? [['records', affected] as const] : byAmount;
  return parts.map(([records, copies]) => {
    const { length } = copies;
    const subject =
      length > MAX_NAMED_COPIES
        ? spellCount(length, 'copy', 'copies')
        : formatList(copies.map(({ name }) => name));
    if (state === 'lost') return `${subject} lost ${plural(length, 'its disk', 'their disks')}`;
    if (state === 'fetched') return `${subject} fetched ${records} from peers`;
    return `${subject} ${plural(length, 'lacks', 'lack')} ${records}`;
  });
}

function describeDifferences(copies: LogCopies): string {
  const { view, group, groups } = copies;
  if (groups.length === 0) return `Group ${group} does not exist yet.`;
  const [gravest = 'no copy is missing a record', ...lacking] = [
    ...describeState(copies, 'lost'),
    ...describeState(copies, 'missed'),
  ];
  const scope = view.groups.length > 1 && group !== 'all' ? `in group ${group}, ` : '';
  return [scope + gravest, ...lacking, ...describeState(copies, 'fetched')]
    .map((text) => `${capitalize(text)}.`)
    .join(' ');
}

/** Returns, for each group, the segments that hold all of the group's records up to an LSN. */
function segmentsCompleteTo(
  lsn: Lsn,
  groups: readonly GroupView[],
  entries: readonly RedoRecordHistory[],
): readonly (readonly SegmentView[])[] {
  const last = new Map<number, Lsn>();
  for (let i = entries.length - 1; i >= 0 && last.size < groups.length; i--) {
    const entry = entries[i];
    if (!entry || entry.annulled || last.has(entry.group)) continue;
    // For a record above `lsn`, use its backlink to the group's previous record. That previous
    // record may already have been evicted from `entries`.
    const groupLsn = entry.lsn > lsn ? entry.prevSegmentLsn : entry.lsn;
    if (groupLsn <= lsn && (groups.length > 1 || entry.group === groups[0]?.id))
      last.set(entry.group, groupLsn);
  }
  return groups.map(({ id, pgcl, segments }) => {
    const needed = last.get(id) ?? Math.min(pgcl, lsn);
    return segments.filter(({ scl }) => scl >= needed);
  });
}

/** Explains a VDL that is unknown, is held back, or came from merged replies. Otherwise returns null. */
function explainDurableLsn({ view, entries, durableLsn }: LogCopies): string | null {
  if (knownVdl(view) === null) {
    const id = findRecoveringInstance(view)?.id;
    if (!id) return 'Only the writer knew the VDL, so the next writer must compute it again.';
    return `${id === 'W' ? 'The writer' : id} is asking the storage nodes for their SCLs to find the VDL.`;
  }
  const blocking = describeBlockingRecord(view);
  if (blocking) return `${blocking}. ${describeHeldVdl(view)}`;
  const merge = entries.findLast(({ lsn, annulled }) => lsn <= durableLsn && !annulled)?.merge;
  return merge ? describeMergedReplies(merge) : null;
}

/** Gives the VDL, and what holds it back or else how many copies are complete up to it. */
export function describeDurableLsn(copies: LogCopies): string {
  const { view, groups, entries, durableLsn } = copies;
  const explanation = explainDurableLsn(copies);
  if (explanation) return explanation;
  const complete = segmentsCompleteTo(durableLsn, groups, entries);
  const count = min(complete, ({ length }) => length) ?? 0;
  const allEqual = complete.every(({ length }) => length === count);
  const counted = capitalize(
    `${allEqual ? '' : 'at least '}${spellCount(count, 'copy', 'copies')}`,
  );
  const groupSuffix = groups.length === 1 ? ` of group ${groups[0]?.id}` : ' of each group';
  const subject = view.groups.length === 1 ? counted : counted + groupSuffix;
  return `The durable LSN (VDL) is ${durableLsn}. ${subject} ${plural(count, 'is', 'are')} complete up to it.`;
}

export const logCaption = (copies: LogCopies): string =>
  copies.isWorkedExample && copies.groups.length > 0
    ? describeDurableLsn(copies)
    : describeDifferences(copies);

/** Describes the picture for screen readers, exports and the table. */
export function describeLog(copies: LogCopies): string {
  if (copies.groups.length === 0) return describeDifferences(copies);
  const tags = [
    ...copies.ownWrites.map((own) => ownWriteWordings(own, copies)),
    ...copies.stops.map(stopWordings),
  ];
  const texts = [...unloggedWordings(copies).slice(0, 1), ...tags.map(([text = '']) => text)];
  const sentences = texts.map((text) => `${capitalize(text)}.`);
  return [
    describeDifferences(copies),
    ...sentences,
    describeDurableLsn(copies),
    ...stopFootnotes(copies),
  ].join(' ');
}
