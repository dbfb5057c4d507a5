/** Finds the state of every copy in the volume. */

import { recordState } from '../../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { getSegment } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { countGroupCopies } from '../../../status/cluster/group-copies.ts';
import { areNodesConnected } from '../../../status/components/nodes.ts';
import { isSegmentBehind } from '../../../status/components/segment-lag.ts';
import { isSegmentEmpty } from '../../../status/components/segments.ts';
import type { Context } from '../context.ts';
import { healthOf } from '../machine.ts';
import { databasesInGroup } from '../tiles/databases.ts';
import type { CopyModel, CopyState, RepairModel, VolumeModel } from '../tiles/volume-model.ts';
import { marksRequest } from './drawn-request.ts';
import { landedGroupOf, newGroupsOf } from './new-group.ts';
import { waitingWrites } from './waiting-writes.ts';

/** At 1 TB, the marks of one repair have gone before a node that is killed afterward is replaced. */
const REBUILT_MARK_US = seconds(30);

function isJustRebuilt({ view, inspect }: Context, { id, member, slot }: SegmentView): boolean {
  if (member === slot) return false;
  const { hydratedUs } = inspect((world) => getSegment(world, id).context);
  return hydratedUs !== null && view.timeUs - hydratedUs < REBUILT_MARK_US;
}

/** A copy can fail by itself, on a node whose other copies work. */
function faultOf(segment: SegmentView, ofNode?: CopyState): CopyState | undefined {
  if (isSegmentEmpty(segment)) return 'destroyed';
  const isDown = segment.state === 'down' || segment.simulated === 'disk-failure';
  return ofNode ?? (isDown ? 'down' : undefined);
}

function repairsOf({ view, inspect }: Context): readonly RepairModel[] {
  return view.groups.flatMap(({ places, segments }) =>
    places.flatMap(({ replacement }): RepairModel | [] => {
      if (!replacement?.doneAtUs) return [];
      const { doneAtUs, percent } = replacement;
      const source = segments.find(({ id }) => id === replacement.source);
      const target = segments.find(({ id }) => id === replacement.segment);
      if (!source || !target || faultOf(source) || faultOf(target)) return [];
      if (!areNodesConnected(view, source.host, target.host)) return [];
      const { hydration } = inspect((world) => getSegment(world, target.id).context);
      // A copy stands still while it waits for its source to answer.
      const totalUs = hydration?.sinceUs && hydration.chunks * hydration.chunkUs;
      const copied = percent / 100;
      return {
        from: { node: source.host, segment: source.id },
        to: { node: target.host, segment: target.id },
        copied,
        copiedAt: (shownUs) => (totalUs ? Math.min(1, 1 - (doneAtUs - shownUs) / totalUs) : copied),
      };
    }),
  );
}

/** Returns the LSN that each group's copies show: the drawn write's last, or else a waiting write's. */
function writtenLsns(context: Context): ReadonlyMap<GroupId, Lsn> {
  const { write, lsnsPerColumn, options } = context;
  if (lsnsPerColumn > 1 || options.follows === 'read' || !marksRequest(options)) return new Map();
  const writes = [...waitingWrites(context).toReversed(), ...(write ? [write] : [])];
  return new Map(writes.flatMap(({ logged }) => logged.map(({ group, lsn }) => [group, lsn])));
}

function writeState({ view }: Context, segment: SegmentView, lsn: Lsn): CopyState {
  const { isStored, isDurable, isAnnulled } = recordState(view, segment, lsn);
  if (isAnnulled) return 'idle';
  if (!isStored) return isSegmentBehind(segment) ? 'behind' : 'awaited';
  return isDurable ? 'durable' : 'pending';
}

/** Returns a function that finds a copy's state. The first state that applies is shown. */
function createStateFinder(context: Context, repairs: readonly RepairModel[]) {
  const { view } = context;
  const sources = new Set(repairs.map(({ from }) => from.segment));
  const faults = new Map<string, CopyState>();
  for (const host of view.hosts)
    if (healthOf(host) !== 'up') faults.set(host.id, host.state === 'lost' ? 'destroyed' : 'down');
  const lsns = writtenLsns(context);
  const counts = countGroupCopies(view);
  const newGroups = newGroupsOf(context);
  function restingState(segment: SegmentView): CopyState {
    if (counts[segment.group]?.shortfall) return 'no quorum';
    if (isSegmentBehind(segment)) return 'behind';
    if (isJustRebuilt(context, segment)) return 'rebuilt';
    return newGroups.includes(segment.group) ? 'new' : 'idle';
  }
  return (segment: SegmentView): CopyState => {
    const fault = faultOf(segment, faults.get(segment.host));
    if (fault) return fault;
    if (segment.percent !== null) return 'target';
    if (sources.has(segment.id)) return 'source';
    if (segment.damage.length > 0) return 'corrupted';
    const lsn = lsns.get(segment.group);
    return lsn === undefined ? restingState(segment) : writeState(context, segment, lsn);
  };
}

const hasNoWrittenGroup = ({ lsnsPerColumn, options, hides }: Context): boolean =>
  lsnsPerColumn > 1 || !marksRequest(options) || hides('followed group');

export function deriveVolume(context: Context): VolumeModel {
  const { view, group: written, options } = context;
  const repairs = repairsOf(context);
  const stateOf = createStateFinder(context, repairs);
  const pickedGroup = view.groups[options.pickedGroup ?? -1]?.id ?? null;
  const copies = new Map<string, CopyModel[]>(view.hosts.map(({ id }) => [id, []]));
  const add = (segment: SegmentView): void => {
    const { id, group, host } = segment;
    copies.get(host)?.push({ id, group, state: stateOf(segment), isPicked: group === pickedGroup });
  };
  // Listing replacements last keeps a node's other squares in their places when one arrives.
  const replacements: SegmentView[] = [];
  for (const { segments } of view.groups)
    for (const segment of segments)
      if (segment.member === segment.slot) add(segment);
      else replacements.push(segment);
  replacements.forEach(add);
  return {
    copies,
    groupCount: view.groups.length,
    writtenGroup: hasNoWrittenGroup(context) ? null : written.id,
    landedGroup: landedGroupOf(context),
    pickedGroup,
    groupsWithoutQuorum: countGroupCopies(view).flatMap(({ id, shortfall }) =>
      shortfall > 0 ? id : [],
    ),
    repairs,
    databasesIn: (id) => databasesInGroup(context, id),
  };
}
