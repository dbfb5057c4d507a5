/** A lane for each machine that something happened to. Among many, a zone's nodes share one, as do added replicas. */

import { groups, rollups, sort } from 'd3-array';
import { memoize } from '../../base/memoize.ts';
import { MAX_FEW_NODES_PER_ZONE } from '../../status/components/nodes.ts';
import { formatCount, formatList } from '../../text/format.ts';
import type { Account } from '../account/account.ts';
import { type MachineHistory, type MachineState, periodAt } from '../account/machines/machine.ts';
import type { Period } from '../events/period.ts';
import { isFeatured } from './featured-instances.ts';
import { edgesOf, labelPeriods } from './periods.ts';

export interface LaneState {
  readonly label: string;
  /** `healing` is work on a copy, and `impaired` is any other state that is not a failure. */
  readonly look: 'writer' | 'up' | 'failed' | 'impaired' | 'healing';
}

export interface Lane {
  readonly name: string;
  readonly spans: readonly (LaneState & Period)[];
}

/** A zone of many nodes shows this many of its failed ones in lanes of their own. */
const MAX_OWN_LANES = 2;
const MAX_NAMED = 4;
const STARTING = ['starting', 'restarting', 'attaching'];
const LOOKS_BY_GRAVITY = ['failed', 'impaired', 'healing', 'writer', 'up'] as const;

function laneStateOf({ role, status: { name, tone, label } }: MachineState): LaneState {
  if (name === 'copying' || name === 'catching up') return { label, look: 'healing' };
  if (tone === 'fail') return { label, look: 'failed' };
  const roleLabel = role === 'storage' ? 'up' : role;
  if (tone === 'healthy') return { label: roleLabel, look: role === 'writer' ? 'writer' : 'up' };
  const keepsRole = name === 'slow' && role !== 'storage';
  return { label: keepsRole ? `${label} ${role}` : label, look: 'impaired' };
}

function stateAt({ spans }: MachineHistory, us: number): LaneState | null {
  const span = periodAt(spans, us);
  return span ? laneStateOf(span) : null;
}

const ownLane = (machine: MachineHistory, untilUs: number): Lane => ({
  name: machine.id,
  spans: labelPeriods(edgesOf(machine.spans), untilUs, (us) => stateAt(machine, us)),
});

function zoneStateAt(nodes: readonly MachineHistory[], us: number): LaneState {
  const troubled = sort(
    nodes.flatMap((node) => stateAt(node, us) ?? []).filter(({ look }) => look !== 'up'),
    ({ look }) => LOOKS_BY_GRAVITY.indexOf(look),
  );
  const counts = rollups(
    troubled.filter(({ look }) => look !== 'healing'),
    ({ length }) => length,
    ({ label }) => label,
  );
  const label = counts.map(([state, count]) => `${formatCount(count, 'node')} ${state}`).join(', ');
  const look = troubled[0]?.look ?? 'up';
  // Copies finish one by one, and a count of them would cut the span into slivers.
  return { label: label || (look === 'healing' ? 'copying' : 'up'), look };
}

const isTouched = ({ spans }: MachineHistory): boolean =>
  spans.length > 1 || spans.some(({ fromUs, status }) => fromUs > 0 || status.name !== 'healthy');

const hasOwnFault = ({ spans }: MachineHistory): boolean =>
  spans.some((span) => !['up', 'healing'].includes(laneStateOf(span).look));

function zoneLanes(az: string, nodes: readonly MachineHistory[], untilUs: number): Lane[] {
  const touched = nodes.filter(isTouched);
  const lanes = touched.map((node) => ownLane(node, untilUs));
  const keys = new Set(
    lanes.map(({ spans }) => spans.map((each) => each.label + each.fromUs).join()),
  );
  const isWholeZone = touched.length === nodes.length && keys.size === 1;
  const isFew = nodes.length <= MAX_FEW_NODES_PER_ZONE && !isWholeZone;
  if (isFew || touched.length <= MAX_OWN_LANES) return lanes;
  const faulty = touched.filter(hasOwnFault);
  const own = faulty.length <= MAX_OWN_LANES ? faulty : [];
  const shared = touched.filter((node) => !own.includes(node));
  const times = edgesOf(shared.flatMap(({ spans }) => spans));
  // A count of a few nodes would include spares, which the cluster's picture does not draw.
  const [first] = lanes;
  if (first && nodes.length <= MAX_FEW_NODES_PER_ZONE) return [{ ...first, name: `Zone ${az}` }];
  const spans = labelPeriods(times, untilUs, (us) => zoneStateAt(shared, us));
  return [
    ...own.map((node) => ownLane(node, untilUs)),
    { name: `${own.length > 0 ? 'Other' : 'Zone'} ${az}`, spans },
  ];
}

/** True for a replica to which nothing has happened since it was added and started. */
function wasOnlyAdded({ spans }: MachineHistory): boolean {
  const [first, ...later] = spans.filter(({ status }) => !STARTING.includes(status.name));
  if (!first) return spans.every(({ role }) => role === 'replica');
  const isUp = first.role === 'replica' && first.status.name === 'healthy' && first.isOpen;
  return isUp && later.length === 0 && first.fromUs > 0;
}

function addedStateAt(replicas: readonly MachineHistory[], us: number): LaneState | null {
  const states = replicas.flatMap((replica) => stateAt(replica, us) ?? []);
  if (states.length === 0) return null;
  // Replicas start one by one, and a count of those would cut the span into slivers.
  return states.some(({ look }) => look !== 'up')
    ? { label: 'some starting', look: 'impaired' }
    : { label: formatCount(states.length, 'replica'), look: 'up' };
}

function instanceLanes(account: Account, instances: readonly MachineHistory[]): readonly Lane[] {
  const { untilUs } = account;
  const added = instances.filter((each) => !isFeatured(account, each.id) && wasOnlyAdded(each));
  if (added.length < 2) return instances.map((each) => ownLane(each, untilUs));
  const times = edgesOf(added.flatMap(({ spans }) => spans));
  return [
    ...instances.flatMap((each) => (added.includes(each) ? [] : ownLane(each, untilUs))),
    { name: 'Added', spans: labelPeriods(times, untilUs, (us) => addedStateAt(added, us)) },
  ];
}

export const lanesOf = memoize((account: Account): readonly Lane[] => {
  const { machines, untilUs } = account;
  const isNode = ({ spans }: MachineHistory): boolean => spans[0]?.role === 'storage';
  const instances = machines.filter((each) => !isNode(each) && isTouched(each));
  const zones = sort(
    groups(machines.filter(isNode), ({ az }) => az),
    ([az]) => az,
  );
  return [
    ...instanceLanes(account, instances),
    ...zones.flatMap(([az, nodes]) => zoneLanes(az, nodes, untilUs)),
  ];
});

/** The cluster's picture draws no spare until it gets a copy. */
const sparesOf = ({ states }: Account): readonly string[] =>
  states[0].spares.filter((id) => states.every(({ spares }) => spares.includes(id)));

/** Says which machines have no lane. Empty if all have one. */
export function describeUntouched(account: Account): string {
  const [{ machines }, spares] = [account, sparesOf(account)];
  const ids = machines.flatMap((each) => (isTouched(each) ? [] : each.id));
  if (ids.length === machines.length) return 'Every machine stayed up';
  const used = ids.filter((id) => !spares.includes(id));
  const names = [
    ...(used.length > MAX_NAMED ? [`${used.length} other machines`] : used),
    ...(ids.length > used.length ? [formatCount(ids.length - used.length, 'spare node')] : []),
  ];
  return names.length > 0 ? `${formatList(names)} stayed up` : '';
}
