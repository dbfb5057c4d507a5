/** Computes the writer's count toward a quorum (SIGMOD'17 §2.1, SIGMOD'18 §4.1). */

import type { GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize, type Quorum, satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { findHeldBackLsn } from '../../status/components/durable-lsn.ts';
import { isDownOrDestroyed } from '../../status/components/nodes.ts';
import { isOutOfService, segmentStatus } from '../../status/components/segments.ts';
import type { Context } from './context.ts';
import type { QuorumCount, QuorumSetCount } from './model.ts';
import { groupOfWrite } from './row.ts';
import { hasTiles } from './tiles/has-tiles.ts';

/** What is being counted, and which segments count. */
interface Tally extends Pick<QuorumCount, 'unit' | 'result' | 'awaitsWriteQuorum'> {
  readonly quorum: Quorum;
  /** The record whose acks are counted. */
  readonly lsn?: Lsn | undefined;
  counts(segment: SegmentView): boolean;
}

const operandsOf = (quorum: Quorum): readonly Quorum[] =>
  'k' in quorum ? [quorum] : 'and' in quorum ? quorum.and : quorum.or;

const membersOf = (quorum: Quorum): readonly string[] =>
  'k' in quorum ? quorum.of : operandsOf(quorum).flatMap(membersOf);

const meetsQuorum = ({ segments }: GroupView, quorum: Quorum, counts: Tally['counts']): boolean =>
  satisfiesQuorum(quorum, (id) => segments.some((each) => each.member === id && counts(each)));

function setName({ places, segments }: GroupView, members: readonly string[]): string {
  const replacements = places.flatMap(({ replacement }) => replacement?.member ?? []);
  if (replacements[0]) return members.includes(replacements[0]) ? 'new' : 'old';
  const hasTail = segments.some(({ member, kind }) => kind === 'tail' && members.includes(member));
  return hasTail ? 'any' : 'full';
}

/**
 * Counts both sets of a quorum that has two. More are too small to read, and a repair's two need an
 * explanation. The deciding set then stands for all: the worst if all are needed, or else the best.
 */
function countSets(context: Context, { quorum, counts }: Tally): readonly QuorumSetCount[] {
  const { view, group, placement, options } = context;
  const counted = group.segments.filter(counts).map(({ member }) => member);
  const operands = operandsOf(quorum);
  const isRepair = group.places.some(({ replacement }) => replacement);
  const showsEach =
    operands.length === 2 && !(isRepair && (options.joinsRepairSets || hasTiles(placement)));
  const sets = operands.map((operand) => {
    const members = membersOf(operand);
    const sectors = group.segments
      .filter(({ member }) => members.includes(member))
      .map((segment) => ({
        slot: segment.slot,
        host: segment.host,
        isCounted: counted.includes(segment.member),
        isDown: isOutOfService(segmentStatus(view, segment)),
      }));
    return {
      name: showsEach ? setName(group, members) : '',
      value: sectors.filter(({ isCounted }) => isCounted).length,
      needed: 'k' in operand ? operand.k : null,
      isMet: satisfiesQuorum(operand, (member) => counted.includes(member)),
      sectors,
    };
  });
  if (showsEach) return sets;
  sets.sort((a, b) => +a.isMet - +b.isMet || a.value - b.value);
  return 'or' in quorum ? sets.slice(-1) : sets.slice(0, 1);
}

const nodeTally = ({ view, group }: Context): Tally => ({
  unit: 'nodes up',
  result: null,
  quorum: group.write,
  counts: (segment) => !isOutOfService(segmentStatus(view, segment)),
});

function replyTally({ group, attempt, writer, isFollowingWrite }: Context): Tally {
  // The events of a long recovery may have left the cache, but the writer still has its replies.
  const replied =
    attempt()?.replies.map(({ segment }) => segment) ??
    writer?.recovery?.groups.find(({ id }) => id === group.id)?.answered;
  const counts = ({ id }: SegmentView): boolean => replied?.includes(id) ?? false;
  const tally = { unit: 'replies', result: null, counts } as const;
  const isMet = (quorum: Quorum): boolean => meetsQuorum(group, quorum, counts);
  const isBlocked = isFollowingWrite && writer?.state === 'recovering' && !group.writesOk;
  return isBlocked && isMet(group.read) && !isMet(group.write)
    ? { ...tally, quorum: group.write, awaitsWriteQuorum: true }
    : { ...tally, quorum: group.read };
}

function followedTally({ group, write }: Context): Tally | null {
  const progress = write?.groups.find(({ id }) => id === group.id);
  // A writer that counts each record's copies can reach a quorum with acks that no SCL shows.
  if (progress?.hasQuorum && progress.acked.length < minQuorumSize(group.write)) return null;
  return {
    unit: 'acks',
    result: write?.isDurable ? 'durable' : progress?.hasQuorum ? 'quorum' : null,
    quorum: group.write,
    lsn: progress?.lastLsn,
    counts: ({ id }) => progress?.acked.includes(id) ?? false,
  };
}

/** The meter follows the last record sent, so it lags until a new write leaves the writer. */
function hasUnsentWrite(context: Context): boolean {
  const { latestWrite: write, group, lsnsPerColumn, options } = context;
  const { meter } = group;
  // A picture that keeps another request does not show this one until it has a record in the group.
  if (options.keeps && !write?.groups.some(({ id }) => id === group.id)) return false;
  if (write?.stages.length !== 1 || write.reply || write.isInterrupted || lsnsPerColumn > 1)
    return false;
  const target = context.view.groups.length > 1 && groupOfWrite({ ...context, write });
  if (target && target.id !== group.id) return false;
  return !meter || (meter.durable && meter.lsn < (write.records[0] ?? Infinity));
}

/** Without a workload, the caption is about the record that holds back the VDL, so the count is too. */
function findAwaitedLsn({ view, group, options }: Context): Lsn | null {
  const { blockingRecord } = view.volume;
  const isIdle = !options.countsLatest && view.clients.every(({ kind }) => kind === 'console');
  return isIdle && blockingRecord?.group === group.id
    ? blockingRecord.lsn
    : findHeldBackLsn(view, group.id);
}

/** A writer has acks only from this LSN on. The SCLs below it come from its recovery. */
const firstOwnLsn = ({ view }: Context): Lsn => (view.volume.ranges.at(-1)?.upTo ?? 0) + 1;

/** Among tiles, the count stays with the drawn write, even if a later one reaches its group. */
function drawnLsn({ view, group, write, placement, options }: Context): Lsn | undefined {
  const { blockingRecord } = view.volume;
  if (!hasTiles(placement) || options.countsLatest) return undefined;
  if (blockingRecord?.group === group.id) return blockingRecord.lsn;
  if (options.keeps || write?.reply || write?.recovery) return undefined;
  return write?.groups.find(({ id }) => id === group.id)?.lastLsn;
}

/**
 * Under load, the latest record changes in every frame, so the count is of one that has settled. If
 * possible, that record follows a failed node's last ack, so that the node does not appear to be acking.
 */
function settledLsn(context: Context): Lsn {
  const { view, group, lsnsPerColumn } = context;
  const failed = group.segments.filter((each) => isOutOfService(segmentStatus(view, each)));
  const lsn = Math.max(view.volume.vdl - lsnsPerColumn, ...failed.map((each) => each.ackedScl + 1));
  return Math.max(firstOwnLsn(context), Math.min(group.pgcl, lsn));
}

/**
 * Counts the acks of the group's latest record. Returns null if the count would mislead, as it
 * would for a durable record in a group that can no longer accept writes.
 */
function latestTally(context: Context): Tally | null {
  const { view, group, lsnsPerColumn, options } = context;
  const { meter, writesOk, segments, pgcl } = group;
  const acks = { unit: 'acks', quorum: group.write } as const;
  if (hasUnsentWrite(context)) return { ...acks, result: null, counts: () => false };
  if (!meter || meter.lsn < firstOwnLsn(context) || (meter.durable && !writesOk)) return null;
  const isSettled = lsnsPerColumn > 1 && writesOk && !options.countsLatest;
  const lsn = isSettled
    ? settledLsn(context)
    : (drawnLsn(context) ?? findAwaitedLsn(context) ?? meter.lsn);
  const counts = ({ ackedScl }: SegmentView): boolean => ackedScl >= lsn;
  const { blockingRecord } = view.volume;
  // A writer that counts each record's copies also has acks from beyond a gap, which no SCL shows.
  if (blockingRecord?.lsn === lsn && blockingRecord.acked > segments.filter(counts).length)
    return null;
  if (lsn > pgcl) return { ...acks, lsn, result: null, counts };
  // The acks that made the record durable may have come from segments that were since replaced.
  if (!meetsQuorum(group, group.write, counts)) return null;
  return { ...acks, lsn, result: lsn <= view.volume.vdl ? 'durable' : 'quorum', counts };
}

function chooseTally(context: Context): Tally {
  if (context.isRecovery) return replyTally(context);
  if (context.options.countsNodes) return nodeTally(context);
  const { view, group, write, isFollowingWrite } = context;
  // A followed write may wait behind another group's record, whose acks are then the ones that matter.
  const isBehind =
    view.volume.blockingRecord?.group === group.id &&
    !!write?.groups[0] &&
    write.groups.every(({ id }) => id !== group.id);
  return (
    (isFollowingWrite && !isBehind ? followedTally : latestTally)(context) ?? nodeTally(context)
  );
}

/** The order of the acks is known only for the source's write. */
function ackOrderOf(
  { latestWrite: write, group, lsnsPerColumn }: Context,
  { lsn, quorum, counts }: Tally,
) {
  const progress = write?.groups.find(({ id, lastLsn }) => id === group.id && lastLsn === lsn);
  if (!progress || lsnsPerColumn > 1 || !('k' in quorum)) return {};
  const ackOrder = (progress.quorumAcks ?? progress.acked).flatMap(
    (id) => group.segments.find((each) => each.id === id && counts(each))?.host ?? [],
  );
  // A repair, or a writer that counts each record's copies, can leave the list short of a quorum.
  return progress.hasQuorum && ackOrder.length < quorum.k ? {} : { ackOrder };
}

export function deriveCount(context: Context): QuorumCount | null {
  const { view, group, writer, latestWrite, hides, options, lsnsPerColumn } = context;
  const isRunning = writer && !isDownOrDestroyed(writer) && writer.state !== 'restarting';
  if (!isRunning || hides('count') || options.follows === 'read') return null;
  const tally = chooseTally(context);
  const isReached = tally.result === 'durable' && lsnsPerColumn === 1;
  return {
    unit: tally.unit,
    result: tally.result,
    ...(tally.awaitsWriteQuorum && { awaitsWriteQuorum: true }),
    ...(group.segments.some((each) => segmentStatus(view, each).name === 'empty') && {
      hasEmptyNode: true,
    }),
    sets: countSets(context, tally),
    ...ackOrderOf(context, tally),
    operator: 'or' in tally.quorum ? 'or' : 'and',
    reachedUs: (isReached ? latestWrite?.stages[3]?.timeUs : null) ?? null,
    group: view.groups.length > 1 ? group.id : null,
  };
}
