import type { EventFrom } from 'xstate';
import type { InterventionMessage, SystemTypes } from '../engine/model.ts';
import type { Envelope, SimEvent } from '../engine/sim-event.ts';
import type { applicationMachine } from './application/application-chart.ts';
import type { dnsMachine } from './application/dns.ts';
import type { objectStoreMachine } from './backup/object-store-chart.ts';
import type { restoredVolumeMachine } from './backup/restored-chart.ts';
import type { clientMachine } from './client/client.ts';
import type { loadGeneratorMachine } from './client/load-generator.ts';
import type { NetworkState } from './cluster/network.ts';
import type { controlMachine } from './control/control.ts';
import type { writerMachine } from './instance/instance-chart.ts';
import type { Intervention } from './intervention.ts';
import type { DeploymentMessage } from './messages/messages-deployment.ts';
import type { AuroraNote } from './notes/notes.ts';
import type { ReplicaProgress } from './replica/replica-progress.ts';
import type { segmentMachine } from './storage/segment-chart.ts';
import type { storageNodeMachine } from './storage/storage-node-chart.ts';

/** The union of all state machines in the cluster. */
type AuroraChart =
  | typeof applicationMachine
  | typeof clientMachine
  | typeof controlMachine
  | typeof dnsMachine
  | typeof loadGeneratorMachine
  | typeof objectStoreMachine
  | typeof restoredVolumeMachine
  | typeof segmentMachine
  | typeof storageNodeMachine
  | typeof writerMachine;

/** Any message that a state machine accepts, or a user's intervention. */
export type AuroraMessage =
  EventFrom<AuroraChart>['message'] | DeploymentMessage | InterventionMessage<Intervention>;

/** The types that specialize the generic simulation engine for Aurora. */
export interface AuroraSystem extends SystemTypes {
  readonly network: NetworkState;
  readonly intervention: Intervention;
  readonly note: AuroraNote;
  readonly message: AuroraMessage;
  readonly observed: readonly ReplicaProgress[];
}

export type AuroraEvent = SimEvent<AuroraSystem>;
export type AuroraEnvelope = Envelope<AuroraMessage>;
