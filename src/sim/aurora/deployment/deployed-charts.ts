/**
 * A cluster as the managed service runs it (`settings/deployment.ts`). Instances have a zone, a
 * promotion tier and a size, and every failover restarts the old writer.
 *
 * This file extends the usual state machines of the control plane and the instances. The control
 * plane chooses a target (`control/tier-election.ts`), restarts the old writer as a reader
 * (`control/demotion.ts`), and adds, deletes and re-tiers instances (`instance-changes.ts`).
 * `instance-restarts.ts` and `held-queries.ts` have the instances' side.
 */

import type { AnyStateMachine } from 'xstate';
import { memoize } from '../../../base/memoize.ts';
import { extendMachine, type TransitionsByState } from '../../engine/charts/extend-machine.ts';
import { ruleAction } from '../../engine/charts/rule-action.ts';
import type { Delivery, RuleResult } from '../../engine/effect.ts';
import type { ActorSpec } from '../../engine/model.ts';
import type { LoadRule } from '../client/load-generator.ts';
import { loadGeneratorMachine, withRouting } from '../client/load-generator.ts';
import { withoutReplica } from '../client/read-routing.ts';
import type { Cluster } from '../cluster/cluster.ts';
import {
  type ControlInput,
  controlMachine,
  newControlPlaneState,
  onControlUp,
} from '../control/control.ts';
import { onDeployedHeartbeat } from '../control/control-failover.ts';
import type {
  ControlPlaneState,
  DeployedControl,
  DeploymentState,
} from '../control/control-state.ts';
import { armDemotionTimer, onDemotionDue, onDeployedRegistration } from '../control/demotion.ts';
import { withInstanceChecks, withTargetOverride } from '../control/failover-progress.ts';
import { initialSpecOf } from '../control/instance-specs.ts';
import { onPlannedFailover } from '../control/tier-election.ts';
import { asReplicaRule, type Instance, replicaAction } from '../instance/instance.ts';
import {
  ATTACHING_STATE,
  NEW_STREAM_TRANSITION,
  replicaMachine,
  unlaunchedInstanceMachine,
  writerMachine,
} from '../instance/instance-chart.ts';
import { refuseQuery, restartAfterRefusedClaim } from '../instance/instance-lifecycle.ts';
import { withPatchHandling } from '../instance/instance-patch.ts';
import { onStreamResumed } from '../instance/replica-resume.ts';
import { withQuit } from '../instance/system-statements.ts';
import type { ReplicaRemovedMessage } from '../messages/messages-deployment.ts';
import type { ReplicaInput } from '../replica/replica.ts';
import { onAttachResponse } from '../replica/replica-stream.ts';
import { INITIAL_WRITER_ID } from '../volume/topology.ts';
import type { WriterInput } from '../writer/writer.ts';
import { holdQuery, withHeldQueries } from './held-queries.ts';
import {
  onAddDeployedInstance,
  onDeployedVolumeReady,
  onRemoveInstance,
  onSetTier,
} from './instance-changes.ts';
import {
  dropReplicaLink,
  launchWithSize,
  refuseStream,
  shutDownWriter,
  terminateInstance,
  withSize,
} from './instance-restarts.ts';
import { onCostlyRedoStream, onReplayDone } from './replay-cost.ts';

const LAUNCH = { target: 'restarting', actions: ruleAction(launchWithSize) };
const REJOIN = {
  target: 'restarting',
  actions: ruleAction(withPatchHandling(restartAfterRefusedClaim)),
};
/** A writer that missed its shutdown is still running when it is told to rejoin. */
const DEMOTION = {
  SHUT_DOWN: { target: 'down', actions: ruleAction(withPatchHandling(shutDownWriter)) },
  REJOIN,
};
const wasWriter = ({ context }: { readonly context: Instance }): boolean =>
  context.role === 'writer';

const REPLAY = {
  STREAM: [NEW_STREAM_TRANSITION, { actions: replicaAction(onCostlyRedoStream) }],
  REPLAY_DONE: { actions: replicaAction(onReplayDone) },
};

const INSTANCE_TRANSITIONS: TransitionsByState = {
  open: { ...DEMOTION, REPLICA_REMOVED: { actions: ruleAction(dropReplicaLink) } },
  recovering: DEMOTION,
  following: REPLAY,
  attaching: {
    QUERY: { actions: ruleAction(withQuit(asReplicaRule(holdQuery))) },
    ATTACHED: {
      ...ATTACHING_STATE.on.ATTACHED,
      actions: ruleAction(withHeldQueries(onAttachResponse)),
    },
    RESUMED: {
      ...ATTACHING_STATE.on.RESUMED,
      actions: ruleAction(withHeldQueries(onStreamResumed)),
    },
  },
  down: { REJOIN: { ...REJOIN, guard: wasWriter } },
  absent: { TAKE_OVER: LAUNCH, LAUNCH },
};

const TERMINATE = { target: 'deleted', actions: ruleAction(withPatchHandling(terminateInstance)) };

function extendInstanceMachine(machine: AnyStateMachine): AnyStateMachine {
  const states = Object.keys(machine.states).map((name) => [
    name,
    { ...INSTANCE_TRANSITIONS[name], TERMINATE },
  ]);
  return extendMachine(machine, {
    ...Object.fromEntries(states),
    deleted: {
      QUERY: { actions: ruleAction(withQuit(refuseQuery)) },
      STREAM: { actions: ruleAction(refuseStream) },
    },
  });
}

const stopReadingFromReplica: LoadRule<ReplicaRemovedMessage> = (load, { message }) =>
  withRouting(load, withoutReplica(load.routing, message.instance, Infinity));

const extendLoadMachine = (machine: AnyStateMachine): AnyStateMachine =>
  extendMachine(machine, {
    ready: { REPLICA_REMOVED: { actions: ruleAction(stopReadingFromReplica) } },
  });

function resumeAfterOutage(
  control: DeployedControl,
  delivery: Delivery,
): RuleResult<ControlPlaneState> {
  const [next, effects] = onControlUp(control, delivery);
  return [next, [...effects, ...armDemotionTimer(control, delivery.atUs)]];
}

const controlAction = <D extends Delivery>(
  rule: (control: DeployedControl, delivery: D) => RuleResult<ControlPlaneState>,
) => ({
  // The rules that are shared with other clusters keep `deployment`, but their types do not say so.
  actions: ruleAction(
    rule as (control: ControlPlaneState, delivery: D) => RuleResult<ControlPlaneState>,
  ),
});

const CONTROL_TRANSITIONS: TransitionsByState = {
  available: {
    REGISTER: controlAction(onDeployedRegistration),
    HEARTBEAT: controlAction(withInstanceChecks(onDeployedHeartbeat)),
    PROMOTE: controlAction(withTargetOverride(onPlannedFailover)),
    DEMOTION_DUE: controlAction(onDemotionDue),
    VOLUME_READY: controlAction(onDeployedVolumeReady),
    ADD_INSTANCE: controlAction(onAddDeployedInstance),
    REMOVE_INSTANCE: controlAction(onRemoveInstance),
    SET_TIER: controlAction(onSetTier),
  },
  unavailable: { CONTROL_UP: { target: 'available', ...controlAction(resumeAfterOutage) } },
};

interface DeployedControlInput extends ControlInput {
  readonly deployment: DeploymentState;
}

const extendControlMachine = (machine: AnyStateMachine): AnyStateMachine =>
  extendMachine(
    machine,
    CONTROL_TRANSITIONS,
    ({ input }: { readonly input: DeployedControlInput }): DeployedControl => ({
      ...newControlPlaneState(input),
      deployment: input.deployment,
    }),
  );

const INSTANCE_MACHINES: readonly AnyStateMachine[] = [
  writerMachine,
  replicaMachine,
  unlaunchedInstanceMachine,
];

// Machines are extended on first use, because that takes milliseconds and few runs have a deployment.
const deployedLoadMachine = memoize(extendLoadMachine);
const deployedControlMachine = memoize(extendControlMachine);
const deployedInstanceMachine = memoize(extendInstanceMachine);

/** Adapts an actor to the cluster's deployment. Storage and clients are unchanged. */
export function deployActor(
  spec: ActorSpec,
  { config: { deployment } }: Cluster,
  seed: number,
): ActorSpec {
  if (deployment === undefined) return spec;
  if (spec.machine === loadGeneratorMachine)
    return { ...spec, machine: deployedLoadMachine(spec.machine) };
  if (spec.machine === controlMachine) {
    const input = spec.input as ControlInput;
    const specs = Object.fromEntries(
      [INITIAL_WRITER_ID, ...input.replicas].map((id) => [id, initialSpecOf(deployment, id)]),
    );
    const state: DeploymentState = {
      ...deployment,
      seed,
      specs,
      demotions: [],
      leavingWriter: null,
    };
    return {
      machine: deployedControlMachine(spec.machine),
      input: { ...input, deployment: state },
    };
  }
  if (!INSTANCE_MACHINES.includes(spec.machine)) return spec;
  const machine = deployedInstanceMachine(spec.machine);
  const input = spec.input as WriterInput | ReplicaInput;
  return { machine, input: withSize(input, initialSpecOf(deployment, input.id).size) };
}
