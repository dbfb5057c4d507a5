import {
  affectNetwork,
  arm,
  type Delivery,
  type Effect,
  type RuleResult,
} from '../../engine/effect.ts';
import type { Micros } from '../../engine/time.ts';
import type { FaultSimulationMessage, SimulatedFault } from '../messages/messages-faults.ts';
import type { Client } from './client-connection.ts';

/**
 * Activates a simulated fault that an instance has accepted, and schedules its end. The fault takes
 * effect before the client sends its next statement.
 */
export function startInjectedFault(fault: SimulatedFault, atUs: Micros): readonly Effect[] {
  const start: FaultSimulationMessage = {
    type: 'SIMULATION',
    fault,
    untilUs: atUs + fault.forUs,
    on: true,
  };
  const end: FaultSimulationMessage = { ...start, on: false };
  return [affectNetwork(start), arm(`simulation ${atUs}`, fault.forUs, end)];
}

/** Deactivates a simulated fault when its duration has elapsed. */
export const endInjectedFault = (
  client: Client,
  { message }: Delivery<FaultSimulationMessage>,
): RuleResult<Client> => [client, [affectNetwork(message)]];
