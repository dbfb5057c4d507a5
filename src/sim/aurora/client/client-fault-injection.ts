import { affectNetwork, type Delivery, type RuleResult } from '../../engine/effect.ts';
import type { FaultSimulationMessage } from '../messages/messages-faults.ts';
import type { Client } from './client-connection.ts';

/** Deactivates a simulated fault when its duration has elapsed. */
export const endInjectedFault = (
  client: Client,
  { message }: Delivery<FaultSimulationMessage>,
): RuleResult<Client> => [client, [affectNetwork(message)]];
