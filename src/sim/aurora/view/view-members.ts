import type { Micros } from '../../engine/time.ts';
import type { GroupRepairWork } from '../control/repair-state.ts';
import type { Segment } from '../storage/segment.ts';
import { hydrationPercent } from '../storage/segment-hydrate.ts';
import type { ControlPlaneView, QuorumSlotView, ReplacementView } from '../volume/control-views.ts';
import type { Membership, Replacement, SlotAssignment } from '../volume/membership.ts';
import { parseSegmentId, type SegmentId } from '../volume/topology.ts';
import type { SegmentView } from './view.ts';
import { type ActorState, getControlPlane, getSegment, type World } from './view-actors.ts';

/** One of a group's places: who holds it, and how far the one that is to take it over has come. */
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
  return {
    member: parseSegmentId(id).member,
    segment: id,
    host: context.host,
    percent: percent ?? (hydrated || context.scl > 0 ? 100 : 0),
    hydrated,
    doneAtUs: hydrationEndUs(context, nowUs),
    source: context.hydration?.sources[0] ?? null,
  };
}

/** When the rest of the parts will be here, at the speed of the present one. */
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
 * The state of a copy in words; one that is up is suspected as long as another is to take its place, and
 * one whose machine was lost is as good as down.
 */
export function segmentStateOf(
  segment: ActorState<Segment>,
  membership: Membership,
): SegmentView['state'] {
  const state = STATE_BY_CHART_STATE[segment.state] ?? 'complete';
  const assignment = membership.places.find(({ member }) => member === segment.context.id);
  if (assignment === undefined) return state;
  if (state === 'absent') return 'down';
  const isBeingReplaced = assignment.replacement !== null;
  return isBeingReplaced && (state === 'complete' || state === 'catching up') ? 'suspected' : state;
}

type MaintenanceView = Pick<ControlPlaneView, 'patching' | 'withoutZone'>;

/** What the control plane is doing to hosts and zones. */
export function maintenanceView(world: World): MaintenanceView {
  const { patching, quorumChange } = getControlPlane(world).context.repair;
  const current = patching?.current ?? null;
  return {
    patching: [...(current === null ? [] : [current]), ...(patching?.queue ?? [])],
    withoutZone: quorumChange?.goal === 'given up' ? quorumChange.az : null,
  };
}

/** Hosts of members that are to be replaced because nobody hears of them. */
export function suspectedHosts(world: World): readonly string[] {
  const { groupWork } = getControlPlane(world).context.repair;
  const suspected = groupWork.flatMap(({ replacements }: GroupRepairWork): readonly SegmentId[] =>
    replacements
      .filter(({ reason, isResponding }) => reason === 'suspected' && !isResponding)
      .map((w) => w.segment),
  );
  return [...new Set(suspected.map((id) => getSegment(world, id).context.host))];
}
