import type { EventFrom } from 'xstate';
import type { InterventionMessage, SystemTypes } from '../engine/model.ts';
import type { SimEvent } from '../engine/sim-event.ts';
import type { BaselineIntervention } from './act.ts';
import type { blockVolumeMachine } from './block-volume.ts';
import type { clientMachine } from './client.ts';
import type { loadGeneratorMachine } from './load-generator.ts';
import type { BaselineNetwork } from './network.ts';
import type { BaselineNote } from './notes.ts';
import type { replicaMachine } from './replica/replica-chart.ts';
import type { activeInstanceMachine } from './server/mysql-chart.ts';

/** The state machines of the mirrored MySQL baseline. */
type BaselineChart =
  | typeof activeInstanceMachine
  | typeof replicaMachine
  | typeof blockVolumeMachine
  | typeof clientMachine
  | typeof loadGeneratorMachine;

/** The types that the simulation engine uses to run the mirrored MySQL baseline. */
export interface BaselineSystem extends SystemTypes {
  readonly network: BaselineNetwork;
  readonly intervention: BaselineIntervention;
  readonly note: BaselineNote;
  readonly message: EventFrom<BaselineChart>['message'] | InterventionMessage<BaselineIntervention>;
}

export type BaselineEvent = SimEvent<BaselineSystem>;
