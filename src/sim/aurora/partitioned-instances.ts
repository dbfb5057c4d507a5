import type { InterventionResult } from '../engine/model.ts';
import type { AuroraSystem } from './aurora-event.ts';
import type { NetworkState } from './cluster/network.ts';
import type { PartitionedInstancesMessage } from './messages/messages-reads.ts';
import { isInstanceId, LOAD_GENERATOR_ID } from './volume/topology.ts';

/**
 * Notifies the workload's driver if an act has partitioned or reconnected an instance. The
 * workload's connections are reliable, so its reads would not reveal that (protocol choice).
 */
export function withPartitionNotice(
  before: NetworkState,
  result: InterventionResult<AuroraSystem>,
): InterventionResult<AuroraSystem> {
  const instances = result.network.isolated.filter(isInstanceId);
  if (instances.join() === before.isolated.filter(isInstanceId).join()) return result;
  const message: PartitionedInstancesMessage = { type: 'PARTITIONED', instances };
  return { ...result, messages: [...result.messages, { to: LOAD_GENERATOR_ID, message }] };
}
