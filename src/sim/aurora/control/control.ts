import { setup } from 'xstate';
import { protocolActions, step } from '../../engine/charts/step.ts';
import {
  type ActorId,
  type Delivery,
  disarm,
  NO_EFFECTS,
  type Outcome,
} from '../../engine/effect.ts';
import { Lazy } from '../../engine/lazy.ts';
import type { Signals } from '../../engine/signal.ts';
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

const goDown = (control: Control): Outcome<Control> => [
  { ...control, healthCheck: null },
  [disarm('*'), note({ type: 'control', state: 'down' })],
];

/** The monitor of machines goes on without it, and keeps what it saw. */
const rememberLost = (control: Control, delivery: Delivery<HostLost>): Outcome<Control> => [
  hostLost(control, delivery)[0],
  NO_EFFECTS,
];

/** It goes on with what it had begun: its knowledge is in a service that keeps it (SIGMOD'17 §5). */
function comeUp(control: Control, { atUs }: Delivery): Outcome<Control> {
  const [next, effects] = watchAgain(control, atUs);
  const upNote = note({ type: 'control', state: 'up' });
  return [
    next,
    [upNote, ...effects, ...growthResumed(next), ...resumed(next.repair), ...missedAgain(next)],
  ];
}

const watchAll = (control: Control, tick: Signals<'WATCH'>): Outcome<Control> =>
  withHealthChecks(watch(control, tick));

const checkZones = (control: Control, status: Delivery<ZoneStatus>): Outcome<Control> =>
  withHealthChecks(zoneStatus(control, status));

export type ControlEvent =
  | Delivery<AddInstance>
  | Delivery<ZoneStatus>
  | Signals<'HEALTH_CHECK_DUE' | 'HEALTHY'>
  | Delivery<Register>
  | Delivery<OpenVolume>
  | Delivery<RecordRange>
  | Delivery<VolumeReady>
  | Delivery<Resolve>
  | Delivery<Heartbeat>
  | Delivery<Promote>
  | Delivery<GeometryRequest>
  | Delivery<Hosted>
  | Signals<'GROW' | 'GROW_AGAIN'>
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
  | Signals<'WATCH' | 'ASK_AGAIN' | 'RECONNECTED' | 'CONTROL_DOWN' | 'CONTROL_UP' | 'PATCH_NEXT'>;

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
        REGISTER: { actions: step(register) },
        OPEN_VOLUME: { actions: step(openVolume) },
        RECORD_RANGE: { actions: step(recordRange) },
        VOLUME_READY: { actions: step(volumeReady) },
        RESOLVE: { actions: step(resolve) },
        HEARTBEAT: { actions: step(heartbeat) },
        WATCH: { actions: step(watchAll) },
        HEALTH_CHECK_DUE: { actions: step(healthCheckDue) },
        HEALTHY: { actions: step(healthy) },
        ZONE_STATUS: { actions: step(checkZones) },
        ADD_INSTANCE: { actions: step(addInstance) },
        PROMOTE: { actions: step(promote) },
        ASK_AGAIN: { actions: step(retryTakeover) },
        ASK_GEOMETRY: { actions: step(onGeometryRequest) },
        HOSTED: { actions: step(lazyControlGrowth.forward('hosted')) },
        GROW: { actions: step(lazyControlGrowth.forward('grow')) },
        GROW_AGAIN: { actions: step(lazyControlGrowth.forward('growAgain')) },
        RECONNECTED: { actions: step(reconnected) },
        SUSPECT: { actions: step(suspect) },
        ANSWERS: { actions: step(onSuspectResponding) },
        REPLACE: { actions: step(replace) },
        JOINED: { actions: step(joined) },
        RECORDED: { actions: step(recorded) },
        RETIRING: { actions: step(retiring) },
        ROUND: { actions: step(round) },
        EXTENDED_LOSS: { actions: step(lazyQuorumChange.forward('extendedLoss')) },
        PATCH: { actions: step(lazyHostPatching.forward('patch')) },
        PATCHED: { actions: step(lazyHostPatching.forward('patched')) },
        HOST_LOST: { actions: step(hostLost) },
        HOST_MISSED: { actions: step(hostMissed) },
        PATCH_NEXT: { actions: step(lazyHostPatching.forward('patchNext')) },
        CONTROL_DOWN: { target: 'unavailable', actions: step(goDown) },
      },
    },
    unavailable: {
      on: {
        HOST_LOST: { actions: step(rememberLost) },
        ZONE_STATUS: { actions: step(zoneStatus) },
        CONTROL_UP: { target: 'available', actions: step(comeUp) },
      },
    },
  },
});
