import {
  affectNetwork,
  arm,
  type Delivery,
  type Effect,
  type RuleResult,
} from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { SimulatedFault, Simulation } from '../messages/messages-faults.ts';
import type { Client } from './client-connection.ts';

/** An instance has agreed to a fault: it holds from here on, before the next statement leaves. */
export function beginSimulation(fault: SimulatedFault, atUs: Micros): readonly Effect[] {
  const begun: Simulation = { type: 'SIMULATION', fault, untilUs: atUs + fault.forUs, on: true };
  const over: Simulation = { ...begun, on: false };
  return [affectNetwork(begun), arm(`simulation ${atUs}`, fault.forUs, over)];
}

/** Its time is over. */
export const endSimulation = (
  client: Client,
  { message }: Delivery<Simulation>,
): RuleResult<Client> => [client, [affectNetwork(message)]];
