import { setup } from 'xstate';
import { protocolActions, ruleAction } from '../../engine/charts/step.ts';
import {
  type ActorId,
  type Delivery,
  disarm,
  NO_EFFECTS,
  type RuleResult,
} from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { SignalDelivery } from '../../engine/signal.ts';
import type { ExtendedLoss, Patch, Promote, Replace } from '../messages/messages.ts';
import type { GeometryRequest, Hosted } from '../messages/messages-growth.ts';
import type {
  HostLost,
  HostMissed,
  Joined,
  Patched,
  Recorded,
  Retiring,
  Round,
  Suspect,
  SuspectRespondingMessage,
} from '../messages/messages-membership.ts';
import type {
  AddInstance,
  Heartbeat,
  OpenVolume,
  RecordRange,
  Register,
  Resolve,
  VolumeReady,
  ZoneStatus,
} from '../messages/recovery-messages.ts';
import { note } from '../notes/note.ts';
import type { DetectionConfig } from '../settings/config.ts';
import { CONTROL, WRITER } from '../volume/topology.ts';
import { register, resolve } from './control-endpoint.ts';
import {
  heartbeat,
  promote,
  reconnected,
  retryTakeover,
  watch,
  watchAgain,
} from './control-failover.ts';
import {
  growthResumed,
  lazyControlGrowth,
  lazyQuorumChange,
  onGeometryRequest,
} from './control-geometry.ts';
import { healthCheckDue, healthy, withHealthChecks } from './control-health.ts';
import { addInstance, zoneStatus } from './control-instances.ts';
import {
  joined,
  onSuspectResponding,
  recorded,
  resumed,
  retiring,
  round,
} from './control-membership.ts';
import type { Control, GrowthSettings } from './control-state.ts';
import { hostLost, hostMissed, missedAgain, replace, suspect } from './control-suspects.ts';
import { openVolume, recordRange, volumeReady } from './control-volume.ts';
import { newRepair, type RepairSettings } from './control-work.ts';

/** No host is patched unless somebody orders it. */
export const lazyHostPatching = new Lazy<typeof import('./control-patch.ts')>();

export interface ControlInput {
  readonly settings: GrowthSettings;
  readonly instances: readonly ActorId[];
  readonly detection: DetectionConfig;
  readonly repair: RepairSettings;
  readonly groups: number;
}

const newControl = ({ instances, detection, repair, groups, settings }: ControlInput): Control => ({
  id: CONTROL,
  volumeEpoch: 1,
  geometryEpoch: 1,
  ranges: [],
  ends: [],
  claim: null,
  writer: WRITER,
  endpointEpoch: 1,
  endpointSinceUs: 0,
  instances,
  lastHeartbeatUs: instances.map(() => 0),
  failover: null,
  launches: [],
  unavailableZones: [],
  healthCheck: null,
  settings,
  growth: null,
  lateMembers: [],
  detection,
  repair: newRepair(repair, groups),
});

const goDown = (control: Control): RuleResult<Control> => [
  { ...control, healthCheck: null },
  [disarm('*'), note({ type: 'control', state: 'down' })],
];

/** The monitor of machines goes on without it, and keeps what it saw. */
const rememberLost = (control: Control, delivery: Delivery<HostLost>): RuleResult<Control> => [
  hostLost(control, delivery)[0],
  NO_EFFECTS,
];

/** It goes on with what it had begun: its knowledge is in a service that keeps it (SIGMOD'17 §5). */
function comeUp(control: Control, { atUs }: Delivery): RuleResult<Control> {
  const [next, effects] = watchAgain(control, atUs);
  const upNote = note({ type: 'control', state: 'up' });
  return [
    next,
    [upNote, ...effects, ...growthResumed(next), ...resumed(next.repair), ...missedAgain(next)],
  ];
}

const watchAll = (control: Control, tick: SignalDelivery<'WATCH'>): RuleResult<Control> =>
  withHealthChecks(watch(control, tick));

const checkZones = (control: Control, status: Delivery<ZoneStatus>): RuleResult<Control> =>
  withHealthChecks(zoneStatus(control, status));

export type ControlEvent =
  | Delivery<AddInstance>
  | Delivery<ZoneStatus>
  | SignalDelivery<'HEALTH_CHECK_DUE' | 'HEALTHY'>
  | Delivery<Register>
  | Delivery<OpenVolume>
  | Delivery<RecordRange>
  | Delivery<VolumeReady>
  | Delivery<Resolve>
  | Delivery<Heartbeat>
  | Delivery<Promote>
  | Delivery<GeometryRequest>
  | Delivery<Hosted>
  | SignalDelivery<'GROW' | 'GROW_AGAIN'>
  | Delivery<Suspect>
  | Delivery<SuspectRespondingMessage>
  | Delivery<Replace>
  | Delivery<Joined>
  | Delivery<Recorded>
  | Delivery<Retiring>
  | Delivery<Round>
  | Delivery<ExtendedLoss>
  | Delivery<Patch>
  | Delivery<Patched>
  | Delivery<HostLost>
  | Delivery<HostMissed>
  | SignalDelivery<
      'WATCH' | 'ASK_AGAIN' | 'RECONNECTED' | 'CONTROL_DOWN' | 'CONTROL_UP' | 'PATCH_NEXT'
    >;

/** Available, or not: a running volume goes on without it, nothing about it can be changed. */
export const controlMachine = setup({
  types: {} as { context: Control; events: ControlEvent; input: ControlInput },
  actions: protocolActions,
}).createMachine({
  id: 'control plane',
  context: ({ input }) => newControl(input),
  initial: 'available',
  states: {
    available: {
      on: {
        REGISTER: { actions: ruleAction(register) },
        OPEN_VOLUME: { actions: ruleAction(openVolume) },
        RECORD_RANGE: { actions: ruleAction(recordRange) },
        VOLUME_READY: { actions: ruleAction(volumeReady) },
        RESOLVE: { actions: ruleAction(resolve) },
        HEARTBEAT: { actions: ruleAction(heartbeat) },
        WATCH: { actions: ruleAction(watchAll) },
        HEALTH_CHECK_DUE: { actions: ruleAction(healthCheckDue) },
        HEALTHY: { actions: ruleAction(healthy) },
        ZONE_STATUS: { actions: ruleAction(checkZones) },
        ADD_INSTANCE: { actions: ruleAction(addInstance) },
        PROMOTE: { actions: ruleAction(promote) },
        ASK_AGAIN: { actions: ruleAction(retryTakeover) },
        ASK_GEOMETRY: { actions: ruleAction(onGeometryRequest) },
        HOSTED: { actions: ruleAction(lazyControlGrowth.forward('hosted')) },
        GROW: { actions: ruleAction(lazyControlGrowth.forward('grow')) },
        GROW_AGAIN: { actions: ruleAction(lazyControlGrowth.forward('growAgain')) },
        RECONNECTED: { actions: ruleAction(reconnected) },
        SUSPECT: { actions: ruleAction(suspect) },
        ANSWERS: { actions: ruleAction(onSuspectResponding) },
        REPLACE: { actions: ruleAction(replace) },
        JOINED: { actions: ruleAction(joined) },
        RECORDED: { actions: ruleAction(recorded) },
        RETIRING: { actions: ruleAction(retiring) },
        ROUND: { actions: ruleAction(round) },
        EXTENDED_LOSS: { actions: ruleAction(lazyQuorumChange.forward('extendedLoss')) },
        PATCH: { actions: ruleAction(lazyHostPatching.forward('patch')) },
        PATCHED: { actions: ruleAction(lazyHostPatching.forward('patched')) },
        HOST_LOST: { actions: ruleAction(hostLost) },
        HOST_MISSED: { actions: ruleAction(hostMissed) },
        PATCH_NEXT: { actions: ruleAction(lazyHostPatching.forward('patchNext')) },
        CONTROL_DOWN: { target: 'unavailable', actions: ruleAction(goDown) },
      },
    },
    unavailable: {
      on: {
        HOST_LOST: { actions: ruleAction(rememberLost) },
        ZONE_STATUS: { actions: ruleAction(zoneStatus) },
        CONTROL_UP: { target: 'available', actions: ruleAction(comeUp) },
      },
    },
  },
});
