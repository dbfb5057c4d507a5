import { formatPpmAsPercent } from '../../sim/aurora/narration/words.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { CONTROL_PLANE_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { findNodeOrInstance, isOff, isUp } from '../../status/components/machines.ts';
import { hostsOfZone, zoneIn } from '../../status/components/zones.ts';
import { formatList } from '../../text/format.ts';
import {
  type ActKinds,
  can,
  cannot,
  type Deed,
  type Field,
  NO_ZONE,
  NODE_OR_INSTANCE,
  NOTHING_SELECTED,
  notUp,
} from './act-kind.ts';
import { nameNow } from './name-now.ts';

/** Any machine can be kept from hearing the next message; of a node it is known whether it will be. */
function dropNext(view: ClusterView, target: ActorId | null): Deed {
  const title = 'Drop the next message';
  if (target === null) return cannot(title, NOTHING_SELECTED);
  const name = nameNow(view, target);
  const toWhom = `${title} to ${name}`;
  const node = findNodeOrInstance(view, target);
  const short = 'Drop a message';
  if (node && isOff(node)) return { ...cannot(toWhom, notUp(view, node)), short };
  return node && 'dropNext' in node && node.dropNext
    ? {
        ...cannot(toWhom, `The next message to ${name} is already marked to be dropped.`, true),
        short,
      }
    : { ...can(toWhom, { op: 'drop-next', target }), short };
}

export function isolation(view: ClusterView, target: ActorId | null): Deed {
  const node = findNodeOrInstance(view, target);
  if (!node) return cannot('Partition', NOTHING_SELECTED);
  const { id, isolated } = node;
  if ('segments' in node && !isUp(node)) return cannot('Partition', notUp(view, node));
  return {
    ...can(
      isolated ? `Reconnect ${id}` : `Partition ${id} from the network`,
      { op: 'isolate', target: id, on: !isolated },
      isolated,
    ),
    short: isolated ? 'Reconnect' : 'Partition',
    description: isolated
      ? 'It can send and receive messages again.'
      : 'It keeps running, but cannot send or receive messages.',
  };
}

export function zoneIsolation(view: ClusterView, id: string | null): Deed {
  const az = zoneIn(view, id)?.az;
  if (!az) return cannot('Partition an Availability Zone', NO_ZONE);
  const cut = hostsOfZone(view, az).every(({ isolated }) => isolated);
  return {
    ...can(
      `${cut ? 'Reconnect' : 'Partition'} Availability Zone ${az}`,
      { op: 'isolate-zone', az, on: !cut },
      cut,
    ),
    short: cut ? 'Reconnect' : 'Partition',
    description: cut
      ? 'Its nodes can reach the other AZs again, and catch up.'
      : 'Its nodes keep running and can reach each other, but not the other AZs.',
  };
}

/** Heartbeats go one way, so that way is all that has to be cut. */
function silence({ instances }: ClusterView, id: ActorId): Deed | null {
  const instance = instances.find((each) => each.id === id);
  if (!instance) return null;
  const cut = instance.cutFrom.includes(CONTROL_PLANE_ID);
  return {
    ...can(
      cut ? `Reconnect ${id} to the control plane` : `Partition ${id} from the control plane`,
      { op: 'partition', from: [instance.id], to: [CONTROL_PLANE_ID], on: !cut },
      cut,
    ),
    short: cut ? 'Reconnect to control plane' : 'Partition from control plane',
    description: cut
      ? 'The control plane receives its heartbeats again.'
      : 'The control plane considers it down, although it can still reach its clients and storage.',
  };
}

/** In parts per million. */
const RATE: Field = { from: 0, to: 1_000_000 };

const rate = (what: string, ppm: number): string =>
  ppm === 0 ? `${what} turned off` : `${what} set to ${formatPpmAsPercent(ppm)}`;

const listed = (names: readonly ActorId[], nameOf: (actor: ActorId) => string): string =>
  formatList(names.map(nameOf));

const losesNothing = (): string => 'its network faults are not simulated';

/** What gets through. */
export const NETWORK_ACTS = {
  'drop-next': {
    takes: { target: ['host', 'instance', 'segment'] },
    done: ({ target }, nameOf) => `Next message to ${nameOf(target)} marked to be dropped`,
    flag: ({ target }) => `drop message to ${target}`,
    breaks: () => true,
    alone: losesNothing,
    offers: [
      {
        id: 'drop',
        group: 'Fault',
        to: ['node'],
        keys: 'D',
        others: ['packet loss', 'lose a message'],
        action: dropNext,
      },
    ],
  },
  isolate: {
    takes: { target: NODE_OR_INSTANCE, on: 'switch' },
    done: ({ target, on }, nameOf) =>
      `${nameOf(target)} ${on ? 'partitioned from the network' : 'reconnected'}`,
    flag: ({ target, on }) => `${target} ${on ? 'partitioned' : 'reconnected'}`,
    breaks: ({ on }) => on,
    alone: losesNothing,
    offers: [
      {
        id: 'isolate',
        group: 'Fault',
        to: ['node', 'instance'],
        keys: 'I',
        others: ['partition', 'isolate', 'disconnect'],
        action: isolation,
      },
    ],
  },
  'isolate-zone': {
    takes: { az: 'zone', on: 'switch' },
    done: ({ az, on }) => `Availability Zone ${az} ${on ? 'partitioned' : 'reconnected'}`,
    flag: ({ az, on }) => `AZ ${az} ${on ? 'partitioned' : 'reconnected'}`,
    breaks: ({ on }) => on,
    alone: losesNothing,
    offers: [
      {
        id: 'isolate-zone',
        group: 'Fault',
        to: ['zone'],
        keys: 'Shift+I',
        others: ['network partition', 'split', 'zone unreachable'],
        action: zoneIsolation,
      },
    ],
  },
  partition: {
    takes: { from: 'machines', to: 'machines', on: 'switch' },
    done: ({ from, to, on }, nameOf) =>
      `${listed(from, nameOf)} ${on ? 'partitioned from' : 'reconnected to'} ${listed(to, nameOf)}`,
    flag: ({ from, on }) => `${from[0] ?? ''} ${on ? 'partitioned' : 'reconnected'}`,
    breaks: ({ on }) => on,
    alone: losesNothing,
    offers: [{ id: 'cut-control', group: 'Fault', to: ['instance'], action: silence }],
  },
  loss: {
    takes: { ppm: RATE },
    done: ({ ppm }) => rate('Message loss', ppm),
    flag: ({ ppm }) => `${formatPpmAsPercent(ppm)} message loss`,
    breaks: ({ ppm }) => ppm > 0,
    alone: losesNothing,
  },
  duplicate: {
    takes: { ppm: RATE },
    done: ({ ppm }) => rate('Message duplication', ppm),
    flag: ({ ppm }) => `${formatPpmAsPercent(ppm)} duplicates`,
    breaks: ({ ppm }) => ppm > 0,
    alone: losesNothing,
  },
} satisfies Partial<ActKinds>;
