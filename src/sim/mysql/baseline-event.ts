import type { EventFrom } from 'xstate';
import type { InterventionMessage, SystemTypes } from '../engine/model.ts';
import type { SimEvent } from '../engine/sim-event.ts';
import type { BaselineIntervention } from './act.ts';
import type { blockVolumeMachine } from './block-volume.ts';
import type { clientMachine } from './client.ts';
import type { loadGeneratorMachine } from './load-generator.ts';
import type { BaselineNetwork } from './network.ts';
import type { BaselineNote } from './notes.ts';
import type { activeInstanceMachine } from './server/mysql-chart.ts';

/** Every chart of the mirrored database. */
type BaselineChart =
  | typeof activeInstanceMachine
  | typeof blockVolumeMachine
  | typeof clientMachine
  | typeof loadGeneratorMachine;

/** The mirrored database as the engine knows it. */
export interface BaselineSystem extends SystemTypes {
  readonly network: BaselineNetwork;
  readonly intervention: BaselineIntervention;
  readonly note: BaselineNote;
  readonly message: EventFrom<BaselineChart>['message'] | InterventionMessage<BaselineIntervention>;
}

export type BaselineEvent = SimEvent<BaselineSystem>;
