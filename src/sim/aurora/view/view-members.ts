import type { Micros } from '../../engine/time.ts';
import { findRepairWork, type GroupRepairWork } from '../control/repair-state.ts';
import type { Segment } from '../storage/segment.ts';
import { hydrationPercent } from '../storage/segment-hydrate.ts';
import type { ControlPlaneView, QuorumSlotView, ReplacementView } from '../volume/control-views.ts';
import type { Membership, Replacement, SlotAssignment } from '../volume/membership.ts';
import { parseSegmentId, type SegmentId } from '../volume/topology.ts';
import type { SegmentView } from './view.ts';
import { getControlPlane, getSegment, type World } from './view-actors.ts';

/**
 * Builds the view of a quorum slot: its current segment and the progress of its replacement, if
 * any.
 */
export function quorumSlotView(
  world: World,
  { away }: Membership,
  assignment: SlotAssignment,
): QuorumSlotView {
  const { slot, member, replacement } = assignment;
  return {
    slot,
    member: parseSegmentId(member).member,
    segment: member,
    struck: away.includes(slot),
    replacement: replacement && replacementView(world, replacement),
  };
}

function replacementView(world: World, { segment: id, hydrated }: Replacement): ReplacementView {
  const { context } = getSegment(world, id);
  const nowUs = world.position.timeUs;
  const percent = hydrationPercent(context, nowUs);
  const work = findRepairWork(getControlPlane(world).context.repair, context.group);
  return {
    member: parseSegmentId(id).member,
    segment: id,
    host: context.host,
    percent: percent ?? (hydrated || context.scl > 0 ? 100 : 0),
    hydrated,
    ...(work?.priorMembership && { awaitsReports: true }),
    doneAtUs: hydrationEndUs(context, nowUs),
    source: context.hydration?.sources[0] ?? null,
  };
}

/**
 * Estimates when hydration will finish at the speed of the current chunk. Returns null if the
 * segment is not hydrating.
 */
function hydrationEndUs({ hydration }: Segment, nowUs: Micros): Micros | null {
  if (hydration === null) return null;
  const { chunk, chunks, chunkUs, sinceUs } = hydration;
  return (sinceUs ?? nowUs) + (chunks - chunk) * chunkUs;
}

const STATE_BY_CHART_STATE: Readonly<Record<string, SegmentView['state']>> = {
  absent: 'absent',
  hydrating: 'hydrating',
  catchingUp: 'catching up',
  retired: 'retired',
  down: 'down',
};

/**
 * Returns the state to show for a segment. A running member is `suspected` while it is being
 * replaced, and a member whose host was lost is `down`.
 */
export function segmentStateOf(
  id: SegmentId,
  chartState: string,
  membership: Membership,
): SegmentView['state'] {
  const state = STATE_BY_CHART_STATE[chartState] ?? 'complete';
  const assignment = membership.places.find(({ member }) => member === id);
  if (assignment === undefined) return state;
  if (state === 'absent') return 'down';
  const isBeingReplaced = assignment.replacement !== null;
  return isBeingReplaced && (state === 'complete' || state === 'catching up') ? 'suspected' : state;
}

type MaintenanceView = Pick<ControlPlaneView, 'patching' | 'withoutZone'>;

/**
 * Returns the hosts that the control plane is patching and the AZ, if any, that it has dropped from
 * the quorum.
 */
export function maintenanceView(world: World): MaintenanceView {
  const { patching, quorumChange } = getControlPlane(world).context.repair;
  const current = patching?.current ?? null;
  return {
    patching: [...(current === null ? [] : [current]), ...(patching?.queue ?? [])],
    withoutZone: quorumChange?.goal === 'given up' ? quorumChange.az : null,
  };
}

/** Returns the hosts of segments that are being replaced because they do not respond. */
export function suspectedHosts(world: World): readonly string[] {
  const { groupWork } = getControlPlane(world).context.repair;
  const suspected = groupWork.flatMap(({ replacements }: GroupRepairWork): readonly SegmentId[] =>
    replacements
      .filter(({ reason, isResponding }) => reason === 'suspected' && !isResponding)
      .map((w) => w.segment),
  );
  return [...new Set(suspected.map((id) => getSegment(world, id).context.host))];
}
