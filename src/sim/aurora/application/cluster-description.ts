import type { AnyStateMachine } from 'xstate';
import { memoize } from '../../../base/memoize.ts';
import { extendMachine } from '../../engine/charts/extend-machine.ts';
import { ruleAction } from '../../engine/charts/rule-action.ts';
import { type ActorId, send } from '../../engine/effect.ts';
import type { ActorSpec } from '../../engine/model.ts';
import type { Signal } from '../../engine/signal.ts';
import type { ControlRule } from '../control/control-state.ts';
import type { ClusterDescription } from '../messages/messages-application.ts';

/** Tells DNS which instance is the writer, and which readers still send heartbeats. */
const describeCluster: ControlRule<Signal<'DESCRIBE_CLUSTER'>> = (control, { from, atUs }) => {
  const { writer, instances, lastHeartbeatUs, launches, detection, failover } = control;
  const isAvailableReader = (id: ActorId, index: number): boolean =>
    id !== writer &&
    !launches.some(({ instance }) => instance === id) &&
    !(id === failover?.target && atUs < failover.bootDeadlineUs) &&
    (!detection.on || atUs - (lastHeartbeatUs[index] ?? 0) < detection.instanceUs);
  const description: ClusterDescription = {
    type: 'CLUSTER_DESCRIPTION',
    writer,
    writerSinceUs: control.endpointSinceUs,
    readers: instances.filter(isAvailableReader),
  };
  return [control, [send(from, description)]];
};

const TRANSITIONS = { available: { DESCRIBE_CLUSTER: { actions: ruleAction(describeCluster) } } };

/** Each machine is extended once, because the driver caches its transitions by machine. */
const describingMachine = memoize((machine: AnyStateMachine) =>
  extendMachine(machine, TRANSITIONS),
);

/** Makes a control plane, with or without a deployment, answer DNS's `DESCRIBE_CLUSTER` requests. */
export const withClusterDescription = (spec: ActorSpec): ActorSpec => ({
  ...spec,
  machine: describingMachine(spec.machine),
});
