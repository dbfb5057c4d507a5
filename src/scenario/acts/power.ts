import type { ActorId } from '../../engine/effect.ts';
import type { ClusterView } from '../../protocol/view/view.ts';
import {
  conditionOf,
  hostIn,
  isOff,
  isUp,
  machineIn,
  openReplicas,
} from '../../things/machines.ts';
import { isControlUp } from '../../things/services.ts';
import { zoneIn } from '../../things/zones.ts';
import {
  type ActKinds,
  can,
  cannot,
  controlAway,
  type Deed,
  MACHINE,
  NO_ZONE,
  NOTHING_SELECTED,
  notUp,
  unless,
} from './act-kind.ts';
import { whyNoNewInstance } from './already.ts';
import { nameNow } from './name-now.ts';
import { pressPower, pressZonePower } from './press.ts';

export function power(view: ClusterView, target: ActorId | null): Deed {
  const machine = machineIn(view, target);
  if (!machine) return cannot('Crash', NOTHING_SELECTED);
  const name = nameNow(view, machine.id);
  const pressed = pressPower(view, machine);
  const isEmpty = conditionOf(machine).name === 'lost';
  const title = isEmpty
    ? `Bring ${name} back, empty`
    : `${pressed.on ? 'Restore' : 'Crash'} ${name}`;
  return { title, short: pressed.on ? 'Restore' : 'Crash', ...pressed };
}

export function zonePower(view: ClusterView, id: string | null): Deed {
  const zone = zoneIn(view, id);
  if (!zone) return cannot('Take the zone down', NO_ZONE);
  const pressed = pressZonePower(view, zone);
  return {
    title: `${pressed.on ? 'Restore' : 'Take down'} Availability Zone ${zone.az}`,
    short: pressed.on ? 'Restore' : 'Take down',
    ...pressed,
  };
}

export function slowness(view: ClusterView, target: ActorId | null): Deed {
  const title = 'Slow ×10';
  const host = hostIn(view, target);
  if (!host) return cannot(title, 'Only storage nodes can do this. Select one first.');
  const { id, slow } = host;
  if (!isUp(host)) return { ...cannot(title, notUp(view, host)), short: 'Slow' };
  const name = slow ? `Bring ${id} back to normal speed` : `Slow ${id} ×10`;
  const short = slow ? 'Normal speed' : 'Slow';
  return { ...can(name, { op: 'slow', target: id, on: !slow }, slow), short };
}

function controlPower(view: ClusterView): Deed {
  const up = isControlUp(view);
  return {
    ...can(
      up ? 'Take the control plane down' : 'Bring the control plane back',
      { op: 'control', on: !up },
      !up,
    ),
    short: up ? 'Take down' : 'Bring back',
    says: up
      ? 'Reads and writes go on; nothing is elected, repaired or grown until it is back.'
      : 'What was put off is done now.',
  };
}

const promotion = (view: ClusterView, id: ActorId): Deed => ({
  ...unless(
    openReplicas(view).some((each) => each.id === id) ? controlAway(view) : `${id} is not open.`,
    can(`Promote ${id} to writer`, { op: 'promote', target: id }),
  ),
  short: 'Promote',
  says: 'It opens the volume in a new epoch and keeps its warm cache; nothing is copied.',
});

/** The control plane creates a writer only in the zone of the first one. */
const whyNoFailover = (view: ClusterView): string | null =>
  zoneIn(view, view.instances[0]?.az ?? null)?.unavailable &&
  view.instances.every((each) => isOff(each) || each.isolated)
    ? 'No instance is alive. Restore the Availability Zone, or create an instance in another one.'
    : null;

const failover = (view: ClusterView): Deed => ({
  ...unless(
    controlAway(view) ?? whyNoFailover(view),
    can('Fail over', { op: 'promote', target: null }),
  ),
  short: 'Fail over',
  says:
    openReplicas(view).length > 0
      ? 'The lowest-numbered replica opens the volume in a new epoch, which fences the old writer.'
      : 'No replica is left: a new instance has to be made, which takes longer.',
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
    says: 'It takes much longer than a failover. It starts as a replica, or as the writer if the cluster has none.',
  };
}

const noTwin = ({ target }: { readonly target: ActorId }): string =>
  /^[WR]/.test(target) ? 'it has no such instance' : 'it has nothing in zone C';
const noZoneC = (): string => 'it has nothing in zone C';
const noControl = (): string => 'it has no control plane';

/** Who is up, how fast, and who writes. */
export const POWER_ACTS = {
  crash: {
    takes: { target: MACHINE },
    done: ({ target }, nameOf) => `${nameOf(target)} crashed`,
    flag: ({ target }) => `${target} crash`,
    breaks: () => true,
    alone: noTwin,
    offers: [
      {
        id: 'crash',
        group: 'Fault',
        to: ['node', 'instance'],
        keys: 'X',
        others: ['crash', 'kill', 'break something', 'chaos'],
        deed: power,
      },
    ],
  },
  restore: {
    takes: { target: MACHINE },
    done: ({ target }, nameOf) => `${nameOf(target)} restored`,
    flag: ({ target }) => `${target} restore`,
    alone: noTwin,
  },
  'crash-zone': {
    takes: { az: 'zone' },
    done: ({ az }) => `Availability Zone ${az} taken down`,
    flag: ({ az }) => `AZ ${az} down`,
    breaks: () => true,
    alone: noZoneC,
    offers: [
      {
        id: 'crash-zone',
        group: 'Fault',
        to: ['zone'],
        keys: 'Shift+X',
        others: ['kill a zone', 'outage'],
        deed: zonePower,
      },
    ],
  },
  'restore-zone': {
    takes: { az: 'zone' },
    done: ({ az }) => `Availability Zone ${az} restored`,
    flag: ({ az }) => `AZ ${az} restore`,
    alone: noZoneC,
  },
  slow: {
    takes: { target: MACHINE, on: 'switch' },
    done: ({ target, on }, nameOf) =>
      `${nameOf(target)} ${on ? 'slowed ×10' : 'back to normal speed'}`,
    flag: ({ target, on }) => `${target} ${on ? 'slow' : 'normal'}`,
    breaks: ({ on }) => on,
    alone: noTwin,
    offers: [
      {
        id: 'slow',
        group: 'Fault',
        to: ['node'],
        keys: 'Z',
        others: ['delay', 'lag'],
        deed: slowness,
      },
    ],
  },
  control: {
    takes: { on: 'switch' },
    done: ({ on }) => (on ? 'Control plane brought back' : 'Control plane taken down'),
    flag: ({ on }) => `control ${on ? 'up' : 'down'}`,
    breaks: ({ on }) => !on,
    alone: noControl,
    offers: [{ id: 'control', group: 'Fault', to: ['control'], deed: controlPower }],
  },
  promote: {
    takes: { target: ['instance', 'anybody'] },
    done: ({ target }, nameOf) =>
      `Failover ${target === null ? '' : `to ${nameOf(target)} `}started`,
    flag: ({ target }) => (target === null ? 'failover' : `promote ${target}`),
    alone: noControl,
    offers: [
      { id: 'promote', group: 'Change', to: ['replica'], deed: promotion },
      { id: 'fail-over', group: 'Change', to: ['writer', 'zombie', 'control'], deed: failover },
    ],
  },
  'add-instance': {
    takes: { az: 'zone' },
    done: ({ az }) => `New instance requested in Availability Zone ${az}`,
    flag: ({ az }) => `instance in ${az}`,
    alone: noControl,
    offers: [{ id: 'add-instance', group: 'Change', to: ['zone'], deed: addition }],
  },
} satisfies Partial<ActKinds>;
