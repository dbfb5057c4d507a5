import { formatPpmAsPercent } from '../../sim/aurora/narration/format.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { CONTROL_PLANE_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import {
  findHostView,
  findNodeOrInstance,
  isDownOrDestroyed,
  isUp,
} from '../../status/components/nodes.ts';
import { findZoneView, hostsInZone } from '../../status/components/zones.ts';
import { formatList } from '../../text/format.ts';
import {
  type ActDefinitions,
  type ActFieldSpec,
  type Action,
  createAction,
  disabledAction,
  NO_SELECTION_MESSAGE,
  NO_ZONE_SELECTED_MESSAGE,
  NODE_OR_INSTANCE,
  notRunningReason,
} from './act-definition.ts';
import { currentDisplayName } from './current-name.ts';

/**
 * Returns the action that drops the next message to a node or instance. The action is disabled if
 * the target is down, or is a storage node that already has a drop pending.
 */
export function dropNextAction(view: ClusterView, target: ActorId | null): Action {
  const title = 'Drop the next message';
  if (target === null) return disabledAction(title, NO_SELECTION_MESSAGE);
  const name = currentDisplayName(view, target);
  const node = findNodeOrInstance(view, target);
  const downReason = node && isDownOrDestroyed(node) ? notRunningReason(view, node) : null;
  const on = !downReason && findHostView(view, target)?.dropNext === true;
  return createAction({
    title: `${title} to ${name}`,
    act: { op: 'drop-next', target },
    reason: on ? `The next message to ${name} is already marked to be dropped.` : downReason,
    on,
    shortTitle: 'Drop a message',
  });
}

export function togglePartitionAction(view: ClusterView, target: ActorId | null): Action {
  const node = findNodeOrInstance(view, target);
  if (!node) return disabledAction('Partition', NO_SELECTION_MESSAGE);
  const { id, isolated } = node;
  if ('segments' in node && !isUp(node))
    return disabledAction('Partition', notRunningReason(view, node));
  return createAction({
    title: isolated ? `Reconnect ${id}` : `Partition ${id} from the network`,
    act: { op: 'isolate', target: id, on: !isolated },
    on: isolated,
    shortTitle: isolated ? 'Reconnect' : 'Partition',
    description: isolated
      ? 'It can send and receive messages again.'
      : 'It keeps running, but cannot send or receive messages.',
  });
}

export function toggleZonePartitionAction(view: ClusterView, id: string | null): Action {
  const az = findZoneView(view, id)?.az;
  if (!az) return disabledAction('Partition an Availability Zone', NO_ZONE_SELECTED_MESSAGE);
  const isPartitioned = hostsInZone(view, az).every(({ isolated }) => isolated);
  return createAction({
    title: `${isPartitioned ? 'Reconnect' : 'Partition'} Availability Zone ${az}`,
    act: { op: 'isolate-zone', az, on: !isPartitioned },
    on: isPartitioned,
    shortTitle: isPartitioned ? 'Reconnect' : 'Partition',
    description: isPartitioned
      ? 'Its nodes can reach the other AZs again, and catch up.'
      : 'Its nodes keep running and can reach each other, but not the other AZs.',
  });
}

/**
 * Returns the action that partitions an instance from the control plane, or reconnects it. Only the
 * direction from the instance to the control plane is blocked, because heartbeats go only that way.
 */
function toggleControlPartitionAction({ instances }: ClusterView, id: ActorId): Action | null {
  const instance = instances.find((each) => each.id === id);
  if (!instance) return null;
  const isPartitioned = instance.cutFrom.includes(CONTROL_PLANE_ID);
  return createAction({
    title: isPartitioned
      ? `Reconnect ${id} to the control plane`
      : `Partition ${id} from the control plane`,
    act: { op: 'partition', from: [instance.id], to: [CONTROL_PLANE_ID], on: !isPartitioned },
    on: isPartitioned,
    shortTitle: isPartitioned ? 'Reconnect to control plane' : 'Partition from control plane',
    description: isPartitioned
      ? 'The control plane receives its heartbeats again.'
      : 'The control plane considers it down, although it can still reach its clients and storage.',
  });
}

const RATE_PPM_FIELD: ActFieldSpec = { min: 0, max: 1_000_000 };

const describeRateChange = (label: string, ppm: number): string =>
  ppm === 0 ? `${label} turned off` : `${label} set to ${formatPpmAsPercent(ppm)}`;

const formatActorList = (names: readonly ActorId[], nameOf: (actor: ActorId) => string): string =>
  formatList(names.map(nameOf));

const DROP_IN_FLIGHT = {
  fields: {
    target: ['host'],
    group: { min: 0, max: 1_000_000 },
    sentUs: { min: 0, max: Number.MAX_SAFE_INTEGER },
  },
  isFault: () => true,
} as const;

export const NETWORK_ACTS = {
  'drop-next': {
    fields: { target: ['host', 'instance', 'segment'] },
    describe: ({ target }, nameOf) => `Next message to ${nameOf(target)} marked to be dropped`,
    flagText: ({ target }) => `drop message to ${target}`,
    isFault: () => true,
    providers: [
      {
        id: 'drop',
        group: 'Fault',
        targets: ['node'],
        keys: 'D',
        synonyms: ['packet loss', 'lose a message'],
        action: dropNextAction,
      },
    ],
  },
  'drop-redo': {
    ...DROP_IN_FLIGHT,
    describe: ({ target }) => `Redo to ${target} dropped`,
    flagText: ({ target }) => `${target} redo dropped`,
  },
  'drop-ack': {
    ...DROP_IN_FLIGHT,
    describe: ({ target }) => `Ack from ${target} dropped`,
    flagText: ({ target }) => `${target} ack dropped`,
  },
  isolate: {
    fields: { target: NODE_OR_INSTANCE, on: 'boolean' },
    describe: ({ target, on }, nameOf) =>
      `${nameOf(target)} ${on ? 'partitioned from the network' : 'reconnected'}`,
    flagText: ({ target, on }) => `${target} ${on ? 'partitioned' : 'reconnected'}`,
    isFault: ({ on }) => on,
    providers: [
      {
        id: 'isolate',
        group: 'Fault',
        targets: ['node', 'instance'],
        keys: 'I',
        synonyms: ['partition', 'isolate', 'disconnect'],
        action: togglePartitionAction,
      },
    ],
  },
  'isolate-zone': {
    fields: { az: 'zone', on: 'boolean' },
    describe: ({ az, on }) => `Availability Zone ${az} ${on ? 'partitioned' : 'reconnected'}`,
    flagText: ({ az, on }) => `AZ ${az} ${on ? 'partitioned' : 'reconnected'}`,
    isFault: ({ on }) => on,
    providers: [
      {
        id: 'isolate-zone',
        group: 'Fault',
        targets: ['zone'],
        keys: 'Shift+I',
        synonyms: ['network partition', 'split', 'zone unreachable'],
        action: toggleZonePartitionAction,
      },
    ],
  },
  partition: {
    fields: { from: 'names', to: 'names', on: 'boolean' },
    describe: ({ from, to, on }, nameOf) =>
      `${formatActorList(from, nameOf)} ${on ? 'partitioned from' : 'reconnected to'} ${formatActorList(to, nameOf)}`,
    flagText: ({ from, on }) => `${from[0] ?? ''} ${on ? 'partitioned' : 'reconnected'}`,
    isFault: ({ on }) => on,
    providers: [
      {
        id: 'cut-control',
        group: 'Fault',
        targets: ['instance'],
        action: toggleControlPartitionAction,
      },
    ],
  },
  loss: {
    fields: { ppm: RATE_PPM_FIELD },
    describe: ({ ppm }) => describeRateChange('Message loss', ppm),
    flagText: ({ ppm }) => `${formatPpmAsPercent(ppm)} message loss`,
    isFault: ({ ppm }) => ppm > 0,
  },
  duplicate: {
    fields: { ppm: RATE_PPM_FIELD },
    describe: ({ ppm }) => describeRateChange('Message duplication', ppm),
    flagText: ({ ppm }) => `${formatPpmAsPercent(ppm)} duplicates`,
    isFault: ({ ppm }) => ppm > 0,
  },
} satisfies Partial<ActDefinitions>;
