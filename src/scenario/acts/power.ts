import { MAX_TIER } from '../../sim/aurora/settings/deployment.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import {
  findNodeOrInstance,
  isDownOrDestroyed,
  isUp,
  nodeStatus,
  runningReplicas,
} from '../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import { findRecreationZone, findZoneView } from '../../status/components/zones.ts';
import {
  type ActDefinitions,
  type Action,
  createAction,
  disabledAction,
  enabledAction,
  NO_SELECTION_MESSAGE,
  NO_ZONE_SELECTED_MESSAGE,
  NODE_OR_INSTANCE,
  notRunningReason,
} from './act-definition.ts';
import { addInstanceAct, powerClickAction, zonePowerClickAction } from './click-action.ts';
import { currentDisplayName } from './current-name.ts';
import {
  controlPlaneDownReason,
  failoverUnderWayReason,
  whyCannotAddInstance,
} from './preconditions.ts';

export function killOrRestartAction(view: ClusterView, target: ActorId | null): Action {
  const node = findNodeOrInstance(view, target);
  if (!node) return disabledAction('Kill', NO_SELECTION_MESSAGE);
  const name = currentDisplayName(view, node.id);
  const toggle = powerClickAction(view, node);
  const isDiskLost = nodeStatus(node).name === 'lost';
  const shortTitle = toggle.on ? 'Restart' : 'Kill';
  return {
    title: `${shortTitle} ${name}${isDiskLost ? ' with an empty disk' : ''}`,
    shortTitle,
    ...toggle,
  };
}

export function killOrRestartZoneAction(view: ClusterView, id: string | null): Action {
  const zone = findZoneView(view, id);
  if (!zone) return disabledAction('Kill an Availability Zone', NO_ZONE_SELECTED_MESSAGE);
  const toggle = zonePowerClickAction(view, zone);
  const shortTitle = toggle.on ? 'Restart' : 'Kill';
  return { title: `${shortTitle} Availability Zone ${zone.az}`, shortTitle, ...toggle };
}

export function toggleSlowAction(view: ClusterView, target: ActorId | null): Action {
  const title = 'Slow down';
  const node = findNodeOrInstance(view, target);
  if (!node) return disabledAction(title, NO_SELECTION_MESSAGE);
  const { id, slow = false } = node;
  if (!isUp(node))
    return { ...disabledAction(title, notRunningReason(view, node)), shortTitle: title };
  const name = slow ? `Restore speed of ${id}` : `Slow down ${id} (10×)`;
  const shortTitle = slow ? 'Restore speed' : title;
  return { ...enabledAction(name, { op: 'slow', target: id, on: !slow }, slow), shortTitle };
}

function killOrRestartControlAction(view: ClusterView): Action {
  const up = isControlPlaneUp(view);
  return createAction({
    title: up ? 'Kill the control plane' : 'Restart the control plane',
    act: { op: 'control', on: !up },
    on: !up,
    shortTitle: up ? 'Kill' : 'Restart',
    description: up
      ? 'Reads and writes continue, but failover, repair and volume growth wait until it restarts.'
      : 'Pending failovers, repairs and volume growth resume.',
  });
}

/** True for a replica that has started during a failover, and so has no writer to attach to. */
const isWaitingForWriter = ({ instances, control }: ClusterView, id: ActorId): boolean =>
  control.failover !== null &&
  instances.some((each) => each.id === id && each.state === 'attaching');

const promoteAction = (view: ClusterView, id: ActorId): Action =>
  createAction({
    title: `Promote ${id} to writer`,
    act: { op: 'promote', target: id },
    reason:
      runningReplicas(view).some((each) => each.id === id) || isWaitingForWriter(view, id)
        ? (controlPlaneDownReason(view) ?? failoverUnderWayReason(view, id))
        : `${id} is not a running replica.`,
    shortTitle: 'Promote',
    description:
      'The replica opens the volume in a new epoch and keeps its buffer cache. No data is copied.',
  });

/**
 * Returns why a failover is impossible, or null. With no replica to promote, the control plane can
 * create a writer in only one Availability Zone.
 */
const whyCannotFailOver = (view: ClusterView): string | null =>
  findRecreationZone(view)?.unavailable &&
  view.instances.every((each) => isDownOrDestroyed(each) || each.isolated)
    ? 'No instance is available. Restart or reconnect the Availability Zone, or create an instance in another one.'
    : null;

const failoverAction = (view: ClusterView): Action =>
  createAction({
    title: 'Fail over',
    act: { op: 'promote', target: null },
    reason:
      controlPlaneDownReason(view) ?? failoverUnderWayReason(view, null) ?? whyCannotFailOver(view),
    shortTitle: 'Fail over',
    description:
      runningReplicas(view).length > 0
        ? 'The first replica in the failover order takes over from the writer, and opens the volume in a new epoch.'
        : 'With no replica to promote, the control plane creates a new instance, which takes longer.',
  });

function addInstanceAction(view: ClusterView, id: string): Action | null {
  const zone = findZoneView(view, id);
  if (!zone) return null;
  const { az } = zone;
  return createAction({
    title: `Add a replica in Availability Zone ${az}`,
    act: addInstanceAct(az, view),
    reason: whyCannotAddInstance(view, az),
    shortTitle: 'Add a replica',
    description:
      'The instance copies no data. It starts as a replica, or as the writer if the cluster has none.',
  });
}

/** Acts that kill, restart, slow down, promote or add parts of the cluster. */
export const POWER_ACTS = {
  crash: {
    fields: { target: NODE_OR_INSTANCE },
    describe: ({ target }, nameOf) => `${nameOf(target)} killed`,
    flagText: ({ target }) => `${target} killed`,
    isFault: () => true,
    providers: [
      {
        id: 'crash',
        group: 'Fault',
        targets: ['node', 'instance'],
        keys: 'X',
        synonyms: [
          'crash',
          'kill',
          'kill mode',
          'restart',
          'bring back',
          'break something',
          'chaos',
        ],
        action: killOrRestartAction,
      },
    ],
  },
  restore: {
    fields: { target: NODE_OR_INSTANCE },
    describe: ({ target }, nameOf) => `${nameOf(target)} restarted`,
    flagText: ({ target }) => `${target} restarted`,
  },
  'crash-zone': {
    fields: { az: 'zone' },
    describe: ({ az }) => `Availability Zone ${az} killed`,
    flagText: ({ az }) => `AZ ${az} killed`,
    isFault: () => true,
    providers: [
      {
        id: 'crash-zone',
        group: 'Fault',
        targets: ['zone'],
        keys: 'Shift+X',
        synonyms: ['kill a zone', 'take down', 'outage'],
        action: killOrRestartZoneAction,
      },
    ],
  },
  'restore-zone': {
    fields: { az: 'zone' },
    describe: ({ az }) => `Availability Zone ${az} restarted`,
    flagText: ({ az }) => `AZ ${az} restarted`,
  },
  slow: {
    fields: { target: NODE_OR_INSTANCE, on: 'boolean' },
    describe: ({ target, on }, nameOf) =>
      `${nameOf(target)} ${on ? 'slowed down 10×' : 'restored to normal speed'}`,
    flagText: ({ target, on }) => `${target} ${on ? 'slowed down' : 'speed restored'}`,
    isFault: ({ on }) => on,
    providers: [
      {
        id: 'slow',
        group: 'Fault',
        targets: ['node', 'instance'],
        keys: 'Z',
        synonyms: ['delay', 'lag'],
        action: toggleSlowAction,
      },
    ],
  },
  control: {
    fields: { on: 'boolean' },
    describe: ({ on }) => `Control plane ${on ? 'restarted' : 'killed'}`,
    flagText: ({ on }) => `control plane ${on ? 'restarted' : 'killed'}`,
    isFault: ({ on }) => !on,
    providers: [
      { id: 'control', group: 'Fault', targets: ['control'], action: killOrRestartControlAction },
    ],
  },
  promote: {
    fields: { target: ['instance', 'nullable'] },
    describe: ({ target }, nameOf) =>
      `Failover ${target === null ? '' : `to ${nameOf(target)} `}started`,
    flagText: ({ target }) => (target === null ? 'failover' : `promote ${target}`),
    providers: [
      { id: 'promote', group: 'Change', targets: ['replica'], action: promoteAction },
      {
        id: 'fail-over',
        group: 'Change',
        targets: ['writer', 'zombie', 'control'],
        action: failoverAction,
      },
    ],
  },
  'add-instance': {
    fields: {
      az: 'zone',
      tier: { min: 0, max: MAX_TIER, isOptional: true },
      size: 'optional size',
      launchUs: { min: 0, max: 3_600_000_000, isOptional: true },
      mysqlReplica: 'optional flag',
    },
    describe: ({ az, tier, size }) =>
      `New ${size ? `db.${size} ` : ''}instance requested in Availability Zone ${az}${tier === undefined ? '' : `, in tier ${tier}`}`,
    flagText: ({ az }) => `new instance in AZ ${az}`,
    providers: [
      { id: 'add-instance', group: 'Change', targets: ['zone'], action: addInstanceAction },
    ],
  },
} satisfies Partial<ActDefinitions>;
