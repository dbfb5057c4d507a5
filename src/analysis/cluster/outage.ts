/** Finds where the log of an unreachable storage node stopped, and how much it has missed since. */
import { max, sum } from 'd3-array';
import { isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import { getSegment } from '../../sim/aurora/view/view-actors.ts';
import { hostOfSegment, initialHostOf } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { countIssuedLsns } from '../../status/components/issued-lsns.ts';
import { formatCount, formatNumber } from '../../text/format.ts';
import type { Context } from './context.ts';
import { recordMark } from './marks.ts';
import type { Note, StoppedLog, Wordings } from './model.ts';
import {
  leadingLsns,
  MAX_COLUMNS,
  marksWrites,
  RECORDS_PER_WRITE,
  rowValueIn,
} from './values/history.ts';

/** Writes are counted one by one, so a longer gap is given in records. */
const MAX_COUNTED_RECORDS = 5_000;

export const DESTROYED_NOTICE: Note = {
  wordings: ['its log and pages are gone', 'its data is gone', 'data gone', 'empty'],
  tone: 'fail',
};

const logOf = ({ inspect }: Context, { id }: SegmentView) =>
  inspect((world) => getSegment(world, id).context.log);

/** Returns the longest log of a peer that still has what followed the segment's last record. */
function findGap(context: Context, segment: SegmentView) {
  const { group, highest } = segment;
  const peers = context.view.groups[group]?.segments ?? [];
  const end = max(peers, ({ scl }) => scl) ?? 0;
  const peer =
    end > highest ? peers.find(({ scl, floor }) => scl === end && floor <= highest) : segment;
  const log = peer && logOf(context, peer);
  const count = log && log.length - log.firstIndex(({ lsn }) => lsn > highest);
  return { after: highest, end, log, count };
}

type Gap = ReturnType<typeof findGap>;

function countWrites(gaps: readonly Gap[]): number {
  const writes = new Set<number>();
  for (const { log, count = 0 } of gaps)
    for (const { kind, txn } of log?.slice(log.length - count) ?? [])
      if (kind === 'undo') writes.add(txn);
  return writes.size;
}

function countWordings(count: number, unit: string): Wordings {
  const amount = formatCount(count, unit);
  const number = formatNumber(count);
  // Beside the row's values, a number without a unit reads as writes.
  const bare = unit === 'write' ? [`missed ${number}`, `−${number}`] : [`−${amount}`];
  const short = count === 1 ? [] : bare;
  return [`missed ${amount}`, ...short, 'missed', '×'];
}

function missedWordings({ view, lsnsPerColumn }: Context, gaps: readonly Gap[]): Wordings {
  const discarded = gaps.find(({ log }) => !log);
  // Once the peers have discarded the records, only a single group's LSNs tell how many there were.
  if (discarded)
    return view.groups.length > 1
      ? ['missed writes', 'missed']
      : countWordings(
          countIssuedLsns(view.volume.ranges, discarded.after, discarded.end),
          'record',
        );
  const records = sum(gaps, ({ count }) => count);
  const writes = lsnsPerColumn === 1 && records <= MAX_COUNTED_RECORDS ? countWrites(gaps) : 0;
  return writes > 0 ? countWordings(writes, 'write') : countWordings(records, 'record');
}

function lastRecords(context: Context, segment: SegmentView, vdl: Lsn): StoppedLog['columns'] {
  const { log, aboveGap } = context.inspect((world) => getSegment(world, segment.id).context);
  const records = [...log.slice(log.length - MAX_COLUMNS * RECORDS_PER_WRITE), ...aboveGap];
  const leading = marksWrites(context) ? leadingLsns(context, records) : null;
  return records
    .filter(({ lsn }) => leading?.has(lsn) ?? true)
    .slice(-MAX_COLUMNS)
    .map((record) => ({
      lsn: record.lsn,
      issuedUs: null,
      followsJump: false,
      isAnnulled: isRecordAnnulled(context.view, record.lsn, record.group),
      value: context.hasManyRows ? undefined : rowValueIn(context, record),
      isSettled: record.lsn <= Math.min(segment.scl, vdl),
      mark: recordMark(context, segment, record, vdl),
    }));
}

/** `segments` are those of one unreachable node. Returns undefined until it has missed a record. */
export function deriveStoppedLog(
  context: Context,
  segments: readonly SegmentView[],
  vdl: Lsn,
): StoppedLog | undefined {
  // A picture with SCLs already says how far each log reaches.
  if (context.shows('scls') || context.hides('logs')) return undefined;
  const members = segments.filter(({ percent, state }) => percent === null && state !== 'absent');
  const gaps = members.map((each) => findGap(context, each)).filter(({ count }) => count !== 0);
  const lastLsn = max(members, ({ highest }) => highest);
  const latest = members.find(({ highest }) => highest === lastLsn);
  if (!latest || gaps.length === 0) return undefined;
  return {
    lastLsn: latest.highest,
    missedToLsn: Math.max(...gaps.map(({ end }) => end)),
    missed: missedWordings(context, gaps),
    // Under an axis, a record must stay at its LSN.
    columns: context.shows('axis') ? [] : lastRecords(context, latest, vdl),
  };
}

/** For a node without a segment, names the node that now has its place in the only protection group. */
export function replacedNotice({ view, group, placement }: Context, host: HostView): Note | null {
  if (view.groups.length > 1) return null;
  const place = group.places.find(
    ({ slot }) => initialHostOf(placement, group.id, slot) === host.id,
  );
  if (!place) return null;
  return {
    wordings: [`replaced by ${hostOfSegment(placement, place.segment)}`, 'replaced'],
    tone: 'plain',
  };
}
