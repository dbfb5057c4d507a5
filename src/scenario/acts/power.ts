import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import {
  findNodeOrInstance,
  hostIn,
  isOff,
  isUp,
  nodeStatus,
  openReplicas,
} from '../../status/components/machines.ts';
import { isControlUp } from '../../status/components/services.ts';
import { zoneIn } from '../../status/components/zones.ts';
import {
  type ActKinds,
  can,
  cannot,
  controlAway,
  type Deed,
  NO_ZONE,
  NODE_OR_INSTANCE,
  NOTHING_SELECTED,
  notUp,
  unless,
} from './act-kind.ts';
import { whyNoNewInstance } from './already.ts';
import { nameNow } from './name-now.ts';
import { pressPower, pressZonePower } from './press.ts';

export function power(view: ClusterView, target: ActorId | null): Deed {
  const node = findNodeOrInstance(view, target);
  if (!node) return cannot('Kill', NOTHING_SELECTED);
  const name = nameNow(view, node.id);
  const pressed = pressPower(view, node);
  const isEmpty = nodeStatus(node).name === 'lost';
  const short = pressed.on ? 'Restart' : 'Kill';
  return { title: `${short} ${name}${isEmpty ? ' with an empty disk' : ''}`, short, ...pressed };
}

export function zonePower(view: ClusterView, id: string | null): Deed {
  const zone = zoneIn(view, id);
  if (!zone) return cannot('Kill an Availability Zone', NO_ZONE);
  const pressed = pressZonePower(view, zone);
  const short = pressed.on ? 'Restart' : 'Kill';
  return { title: `${short} Availability Zone ${zone.az}`, short, ...pressed };
}

export function slowness(view: ClusterView, target: ActorId | null): Deed {
  const title = 'Slow down';
  const host = hostIn(view, target);
  if (!host) return cannot(title, 'Select a storage node first.');
  const { id, slow } = host;
  if (!isUp(host)) return { ...cannot(title, notUp(view, host)), short: title };
  const name = slow ? `Restore speed of ${id}` : `Slow down ${id} (10×)`;
  const short = slow ? 'Restore speed' : title;
  return { ...can(name, { op: 'slow', target: id, on: !slow }, slow), short };
}

function controlPower(view: ClusterView): Deed {
  const up = isControlUp(view);
  return {
    ...can(
      up ? 'Kill the control plane' : 'Restart the control plane',
      { op: 'control', on: !up },
      !up,
    ),
    short: up ? 'Kill' : 'Restart',
    description: up
      ? 'Reads and writes continue, but failover, repair and volume growth wait until it restarts.'
      : 'Pending failovers, repairs and volume growth resume.',
  };
}

const promotion = (view: ClusterView, id: ActorId): Deed => ({
  ...unless(
    openReplicas(view).some((each) => each.id === id)
      ? controlAway(view)
      : `${id} is not a running replica.`,
    can(`Promote ${id} to writer`, { op: 'promote', target: id }),
  ),
  short: 'Promote',
  description:
    'The replica opens the volume in a new epoch and keeps its buffer cache. No data is copied.',
});

/** The control plane creates a writer only in the zone of the first one. */
const whyNoFailover = (view: ClusterView): string | null =>
  zoneIn(view, view.instances[0]?.az ?? null)?.unavailable &&
  view.instances.every((each) => isOff(each) || each.isolated)
    ? 'No instance is available. Restart or reconnect the Availability Zone, or create an instance in another one.'
    : null;

const failover = (view: ClusterView): Deed => ({
  ...unless(
    controlAway(view) ?? whyNoFailover(view),
    can('Fail over', { op: 'promote', target: null }),
  ),
  short: 'Fail over',
  description:
    openReplicas(view).length > 0
      ? 'The lowest-numbered replica opens the volume in a new epoch, which fences the old writer.'
      : 'With no replica to promote, the control plane creates a new instance, which takes longer.',
});

function addition(view: ClusterView, id: string): Deed | null {
  const zone = zoneIn(view, id);
  if (!zone) return null;
  const { az } = zone;
  return {
    ...unless(
      whyNoNewInstance(view, az),
      can(`Create an instance in Availability Zone ${az}`, { op: 'add-instance', az }),
    ),
    short: 'Create instance',
    description:
      'This takes much longer than a failover. The instance starts as a replica, or as the writer if the cluster has none.',
  };
}

const noTwin = ({ target }: { readonly target: ActorId }): string =>
  /^[WR]/.test(target) ? 'it has no such instance' : 'it has nothing in AZ C';
const noZoneC = (): string => 'it has nothing in AZ C';
const noControl = (): string => 'it has no control plane';

/** Who is up, how fast, and who writes. */
export const POWER_ACTS = {
  crash: {
    takes: { target: NODE_OR_INSTANCE },
    done: ({ target }, nameOf) => `${nameOf(target)} killed`,
    flag: ({ target }) => `${target} killed`,
    breaks: () => true,
    alone: noTwin,
    offers: [
      {
        id: 'crash',
        group: 'Fault',
        to: ['node', 'instance'],
        keys: 'X',
        others: ['crash', 'kill', 'restart', 'bring back', 'break something', 'chaos'],
        action: power,
      },
    ],
  },
  restore: {
    takes: { target: NODE_OR_INSTANCE },
    done: ({ target }, nameOf) => `${nameOf(target)} restarted`,
    flag: ({ target }) => `${target} restarted`,
    alone: noTwin,
  },
  'crash-zone': {
    takes: { az: 'zone' },
    done: ({ az }) => `Availability Zone ${az} killed`,
    flag: ({ az }) => `AZ ${az} killed`,
    breaks: () => true,
    alone: noZoneC,
    offers: [
      {
        id: 'crash-zone',
        group: 'Fault',
        to: ['zone'],
        keys: 'Shift+X',
        others: ['kill a zone', 'take down', 'outage'],
        action: zonePower,
      },
    ],
  },
  'restore-zone': {
    takes: { az: 'zone' },
    done: ({ az }) => `Availability Zone ${az} restarted`,
    flag: ({ az }) => `AZ ${az} restarted`,
    alone: noZoneC,
  },
  slow: {
    takes: { target: NODE_OR_INSTANCE, on: 'switch' },
    done: ({ target, on }, nameOf) =>
      `${nameOf(target)} ${on ? 'slowed down 10×' : 'restored to normal speed'}`,
    flag: ({ target, on }) => `${target} ${on ? 'slowed down' : 'speed restored'}`,
    breaks: ({ on }) => on,
    alone: noTwin,
    offers: [
      {
        id: 'slow',
        group: 'Fault',
        to: ['node'],
        keys: 'Z',
        others: ['delay', 'lag'],
        action: slowness,
      },
    ],
  },
  control: {
    takes: { on: 'switch' },
    done: ({ on }) => `Control plane ${on ? 'restarted' : 'killed'}`,
    flag: ({ on }) => `control plane ${on ? 'restarted' : 'killed'}`,
    breaks: ({ on }) => !on,
    alone: noControl,
    offers: [{ id: 'control', group: 'Fault', to: ['control'], action: controlPower }],
  },
  promote: {
    takes: { target: ['instance', 'anybody'] },
    done: ({ target }, nameOf) =>
      `Failover ${target === null ? '' : `to ${nameOf(target)} `}started`,
    flag: ({ target }) => (target === null ? 'failover' : `promote ${target}`),
    alone: noControl,
    offers: [
      { id: 'promote', group: 'Change', to: ['replica'], action: promotion },
      { id: 'fail-over', group: 'Change', to: ['writer', 'zombie', 'control'], action: failover },
    ],
  },
  'add-instance': {
    takes: { az: 'zone' },
    done: ({ az }) => `New instance requested in Availability Zone ${az}`,
    flag: ({ az }) => `new instance in AZ ${az}`,
    alone: noControl,
    offers: [{ id: 'add-instance', group: 'Change', to: ['zone'], action: addition }],
  },
} satisfies Partial<ActKinds>;
