/**
 * Reconstructs the log before the history begins. The segments still show what they lack, and the
 * account shows when their nodes were away.
 */
import { min, pairs, sort } from 'd3-array';
import { hasLiveRecord, isRecordAnnulled } from '../../sim/aurora/view/record-state.ts';
import type { GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { hasLostDisk, statusOf } from './copy-state.ts';
import { lsnAt } from './landmarks.ts';
import type {
  CopyCounts,
  CopyState,
  LogSource,
  LogStretch,
  OwnBlock,
  StretchScope,
} from './model.ts';

const AWAY = ['down', 'restarting', 'isolated'];

/** A node may have stored a write that was under way when it left, however late that committed. */
function lastLsnSentBy(source: LogSource, us: number): Lsn {
  const commits = source.account?.commits;
  const k = commits?.firstIndex(({ sentUs }) => sentUs > us) ?? 0;
  if (!commits?.at(k)) return Infinity;
  return Math.max(lsnAt(source, us), (k && commits.at(k - 1)?.lsn) || 0);
}

/** Returns the LSNs that were committed while each node was away. */
const absencesOf = (source: LogSource, { tracks }: StretchScope) =>
  (source.account?.machines ?? [])
    .filter(({ id }) => tracks.some(({ name }) => name === id))
    .flatMap(({ id, spans }) =>
      spans
        .filter(({ status }) => AWAY.includes(status.name))
        .map(({ fromUs, toUs }) => ({
          host: id,
          above: lastLsnSentBy(source, fromUs),
          upTo: lsnAt(source, toUs),
        })),
    );

/**
 * During a recovery, a group's tail can be a mere upper bound. The disks are the better evidence,
 * unless the last record has no quorum yet, or a disk has been lost.
 */
const lastLsnOf = ({ tail, pgcl, segments }: GroupView): Lsn =>
  Math.max(
    tail > pgcl || segments.some(hasLostDisk) ? tail : 0,
    ...segments.map(({ highest }) => highest),
  );

/** Returns the LSN of each group's last record before the history. */
function olderTails({ history }: LogSource, groups: readonly GroupView[]) {
  const firsts = new Map<number, Lsn>();
  for (const { group, prevSegmentLsn } of history.entries)
    if (!firsts.has(group)) firsts.set(group, prevSegmentLsn);
  return new Map(groups.map((group) => [group.id, firsts.get(group.id) ?? lastLsnOf(group)]));
}

/** The index says how the write's last record in the group reached each segment. */
function ownState({ progress }: OwnBlock, { id }: SegmentView): CopyState | undefined {
  if (!progress?.stored.includes(id)) return undefined;
  return progress.gossiped.includes(id) ? 'fetched' : 'stored';
}

const knownState = (own: OwnBlock, segment: SegmentView) =>
  own.last === own.progress?.lastLsn ? ownState(own, segment) : undefined;

export function olderStretches(source: LogSource, scope: StretchScope): readonly LogStretch[] {
  const { view, history, firstLsn } = source;
  if (history.isComplete !== false) return [];
  const { groups, tracks, ownBlocks, durableLsn } = scope;
  const tails = olderTails(source, groups);
  const oldest = min(history.entries, ({ lsn }) => lsn) ?? Infinity;
  const end = Math.min(oldest - 1, Math.max(...tails.values(), ...ownBlocks.map((w) => w.last)));
  const absences = absencesOf(source, scope);
  const segments = groups.length === 1 ? groups.flatMap((group) => group.segments) : [];
  const cuts = [
    ...[firstLsn, end, durableLsn, ...scope.cuts, ...segments.map(({ scl }) => scl)],
    ...[...view.volume.ranges, ...absences].flatMap(({ above, upTo }) => [above, upTo]),
    ...[...ownBlocks, ...segments.flatMap(({ ahead }) => ahead)].flatMap(({ first, last }) => [
      first - 1,
      last,
    ]),
  ].filter((lsn) => firstLsn <= lsn && lsn <= end);
  const wasAway = (segment: SegmentView, lsn: Lsn, own: OwnBlock | undefined) => {
    // Among several groups, only these LSNs are known to be records of this one.
    const isRecord = view.groups.length === 1 || own || lsn === tails.get(segment.group);
    return (
      isRecord &&
      absences.some(({ host, above, upTo }) => host === segment.host && above < lsn && lsn <= upTo)
    );
  };
  const stateOf = (
    segment: SegmentView,
    lsn: Lsn,
    own: OwnBlock | undefined,
  ): CopyState | undefined => {
    if (own && isRecordAnnulled(view, lsn, own.group)) return ownState(own, segment) && 'annulled';
    if (hasLostDisk(segment)) return 'lost';
    if (!hasLiveRecord(segment, lsn)) return 'missed';
    return (own && knownState(own, segment)) ?? (wasAway(segment, lsn, own) ? 'fetched' : 'stored');
  };
  return pairs(sort(new Set(cuts))).flatMap(([above, last]) => {
    const own = ownBlocks.find((each) => each.first <= last && last <= each.last);
    const isAnnulled = isRecordAnnulled(view, last, own?.group);
    const written = own ? [[own.group, last] as const] : [...tails].filter(([, at]) => at > above);
    if (written.length === 0 || (isAnnulled && !own)) return [];
    const count = own || view.groups.length === 1 ? last - above : null;
    const cells = tracks.map(({ segmentOf }) => {
      const cell: CopyCounts = {};
      for (const [group, tail] of written) {
        const segment = segmentOf(group);
        const state = segment && stateOf(segment, Math.min(last, tail), own);
        if (state) cell[state] = count ?? 1;
      }
      return cell;
    });
    return {
      ...{ first: above + 1, last, cells, own, waitUs: 0 },
      kind: 'older',
      count,
      status: statusOf(last, isAnnulled, durableLsn),
    };
  });
}
