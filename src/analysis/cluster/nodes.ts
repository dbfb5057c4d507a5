import { SLOW_HOST_FACTOR } from '../../sim/aurora/cluster/network.ts';
import type { HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { nodeStatusInCluster } from '../../status/components/empty-nodes.ts';
import { isOutOfService, isSegmentEmpty, segmentStatus } from '../../status/components/segments.ts';
import type { Context } from './context.ts';
import { gossipNote, gossipRange } from './healing/catch-up.ts';
import type { Column } from './log.ts';
import { deriveMachine, healthOf, isCut, statusNote } from './machine.ts';
import { deriveMarks } from './marks.ts';
import type { NodeModel, Note, QuorumCount, SegmentModel, WireState } from './model.ts';
import { DESTROYED_NOTICE, deriveStoppedLog, replacedNotice } from './outage.ts';
import { deriveRebuild, isReadInView, rebuildNote } from './rebuild.ts';
import type { ValueRecord } from './value-model.ts';
import { deriveLogWrite, deriveMerge, hasJustMerged } from './values/page-work.ts';
import { deriveNodeValues } from './values/pages.ts';

/** The parts of the model that a node's row depends on. */
export interface RowInputs {
  readonly columns: readonly Column[];
  readonly count: QuorumCount | null;
  readonly vdl: Lsn;
  readonly valueRecord: ValueRecord | null;
}

function segmentModel(context: Context, segment: SegmentView): SegmentModel {
  const { view, group, hides } = context;
  const status = segmentStatus(view, segment);
  // A segment is briefly catching up after most writes, which is no problem.
  const isRoutine = status.icon === null || status.name === 'catching up' || isOutOfService(status);
  return {
    id: segment.id,
    group: segment.group,
    isFollowed: segment.group === group.id && !hides('followed group'),
    isTail: segment.kind === 'tail',
    problem: isRoutine ? null : status,
  };
}

function segmentNote(context: Context, segment: SegmentView, isCounted: boolean): Note | null {
  const { percent, scl, damage, kind } = segment;
  if (percent !== null)
    return { wordings: [`copying, ${percent}%`, `${percent}%`], tone: 'gossip', icon: 'copy' };
  const { problem } = segmentModel(context, segment);
  if (problem)
    return statusNote(problem, ...damage.slice(0, 1).map(({ page }) => `page ${page} corrupted`));
  if (context.shows('scls'))
    return { wordings: [`SCL ${scl}`, `${scl}`], tone: isCounted ? 'ack' : 'plain' };
  if (context.group.places.some((place) => place.struck && place.segment === segment.id))
    return { wordings: ['not counted'], tone: 'warn' };
  return kind === 'tail'
    ? { wordings: ['log only', 'tail'], tone: 'plain' }
    : gossipNote(context, segment);
}

export function wireState(
  context: Context,
  host: HostView,
  count: QuorumCount | null,
  segment: SegmentView | undefined,
): WireState | null {
  const { writer, lsnsPerColumn } = context;
  if (context.hides('wires')) return null;
  if (!writer || healthOf(writer) === 'down' || writer.state === 'restarting') return null;
  const isSilent = segment && (segment.simulated === 'disk-failure' || isSegmentEmpty(segment));
  if (isCut(writer, host) || (isSilent && lsnsPerColumn === 1)) return 'broken';
  const isCounted = count?.ackOrder?.includes(host.id) ?? isCountedIn(count, host);
  return isCounted && !context.request.read && lsnsPerColumn === 1 && !isReadInView(context)
    ? 'acked'
    : 'idle';
}

/** True if the disk is destroyed, or if the node has restarted without the row's copies. */
const isEmptied = ({ state }: HostView, segments: readonly SegmentView[]): boolean =>
  state === 'lost' || (segments.length > 0 && segments.every(isSegmentEmpty));

function hostNote(
  { view, shows }: Context,
  host: HostView,
  segments: readonly SegmentView[],
): Note | null {
  const status = nodeStatusInCluster(view, host);
  // A node that is cut off from only some machines still reports its SCL.
  const hasScl = shows('scls') && healthOf(host) === 'up' && host.cutFrom.length > 0;
  if (status.name === 'slow' && !hasScl) return statusNote(status, `${SLOW_HOST_FACTOR}× slower`);
  if (status.icon && !hasScl) return statusNote(status);
  if (isEmptied(host, segments)) return { wordings: ['empty'], tone: 'fail' };
  return segments.length === 0 ? { wordings: ['spare'], tone: 'plain' } : null;
}

const isCountedIn = (count: QuorumCount | null, { id }: HostView): boolean =>
  count !== null &&
  count.unit !== 'nodes up' &&
  count.sets.some(({ sectors }) => sectors.some(({ isCounted, host }) => isCounted && host === id));

/**
 * Returns the segment whose state a row shows, which is the one in the followed protection group.
 * In a run of raw records, a node's only segment is shown even if it is in another group.
 */
const describedSegment = ({ group, hasRawRecords }: Context, segments: readonly SegmentView[]) =>
  segments.findLast((segment) => segment.group === group.id) ??
  (hasRawRecords && segments.length === 1 ? segments[0] : undefined);

type DiskContents = Pick<NodeModel, 'marks' | 'scl' | 'segments' | 'copied'> & Partial<NodeModel>;

const EMPTY_DISK: DiskContents = { marks: null, scl: null, segments: [], copied: null };

function diskOf(
  context: Context,
  host: HostView,
  segments: readonly SegmentView[],
  { columns, vdl, valueRecord }: RowInputs,
): DiskContents {
  const replaced = segments.length === 0 && replacedNotice(context, host);
  if (replaced) return { ...EMPTY_DISK, diskNotice: replaced, condition: 'replaced' };
  if (isEmptied(host, segments)) return { ...EMPTY_DISK, diskNotice: DESTROYED_NOTICE };
  if (host.segments.length === 0) return EMPTY_DISK;
  const isStopped = healthOf(host) !== 'up';
  const followed = describedSegment(context, segments);
  const percent = followed?.percent ?? null;
  return {
    marks: context.hides('logs') ? null : deriveMarks(context, segments, columns, vdl),
    scl: followed && percent === null && context.shows('scls') ? followed.scl : null,
    segments: segments.map((segment) => segmentModel(context, segment)),
    stopped: isStopped ? deriveStoppedLog(context, segments, vdl) : undefined,
    // One row's value after another would look like writes to a disk that gets none.
    ...(!(isStopped && context.hasManyRows) && deriveNodeValues(context, segments, valueRecord)),
    copied: percent && percent / 100,
  };
}

/**
 * Says what a node is doing. Only a closed node needs this note, because an opened one draws it.
 */
function activityNote(
  { hides }: Context,
  { marks }: DiskContents,
  rebuild: NodeModel['rebuild'],
  routine: Note | null,
): Note | null {
  if (rebuild) return rebuildNote(rebuild);
  return marks?.includes('queued') && !hides('ack order')
    ? { wordings: ['writing its log', 'logging'], tone: 'plain', isInLane: true }
    : routine;
}

function mergeNote(context: Context, host: HostView, merge: NodeModel['merge']): Note | null {
  if (merge) return { wordings: ['merging redo', 'merging'], tone: 'ack' };
  return hasJustMerged(context, host) ? { wordings: ['redo merged', 'merged'], tone: 'ack' } : null;
}

const ORDINALS = ['1st', '2nd', '3rd'];

/** Says whether a node's ack was one of those that made the quorum. */
function ackNote(
  { request, hides }: Context,
  count: QuorumCount | null,
  host: HostView,
): Note | null {
  if (hides('ack order')) return null;
  if (!count?.ackOrder || !request.change || !isCountedIn(count, host)) return null;
  const k = count.ackOrder.indexOf(host.id);
  return k < 0
    ? { wordings: ['ack not needed', 'extra ack'], tone: 'plain' }
    : { wordings: [`${ORDINALS[k] ?? `${k + 1}th`} ack`], tone: 'ack' };
}

/** A row with one of a node's many copies shows only the simulated fault of that copy. */
function withFaultOf(host: HostView, [only, other]: readonly SegmentView[]): HostView {
  if (!host.simulated || !only || other) return host;
  const { simulated, failsPartly, ...rest } = host;
  return only.simulated ? { ...rest, simulated: only.simulated } : rest;
}

export function deriveNode(
  context: Context,
  node: HostView,
  segments: readonly SegmentView[],
  inputs: RowInputs,
): NodeModel {
  const { options, lsnsPerColumn } = context;
  const host = withFaultOf(node, segments);
  const followed = describedSegment(context, segments);
  const rebuild = deriveRebuild(context, host);
  const disk = diskOf(context, host, segments, inputs);
  const ownNote = followed && segmentNote(context, followed, isCountedIn(inputs.count, host));
  const isOpen = host.id === options.opened?.id;
  const merge = deriveMerge(context, host);
  const routine = mergeNote(context, host, merge) ?? ackNote(context, inputs.count, host);
  const activity = isOpen ? null : activityNote(context, disk, rebuild, routine);
  const note = hostNote(context, host, segments) ?? ownNote ?? activity;
  const machine = deriveMachine(context, host, note);
  // Under load, every protection group is being written.
  const isInUse = followed !== undefined || (segments.length > 0 && lsnsPerColumn > 1);
  const isIdle = !isInUse && !rebuild && !context.shows('all nodes') && machine.health === 'up';
  return {
    ...machine,
    ...disk,
    gossip: gossipRange(context, followed),
    isDim: isIdle && !isOpen,
    wire: isInUse ? wireState(context, host, inputs.count, followed) : null,
    ...(!rebuild && !disk.builtValue?.hasRedo && { builtValue: null }),
    rebuild,
    merge,
    ...(disk.marks?.includes('queued') && { logWrite: deriveLogWrite(context, host) }),
    ...(options.selections && { selection: options.selections[host.id] }),
  };
}
