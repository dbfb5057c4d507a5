import { expectedMaxDelayUs, HOP_DELAYS, sumDelays, writeQuorumCdf } from './latency-model.ts';

/** Statements per second on the 32 vCPUs of an r3.8xlarge (SIGMOD'17 §6.1.1). */
export const R3_8XLARGE_BENCHMARK = { vcpus: 32, reads: 600_000, writes: 121_000 } as const;
/** From SIGMOD'17 Table 1. */
const BATCHES_PER_SECOND = 2_408;

/**
 * Returns two upper bounds on statements per second: one from CPU capacity, and one from
 * closed-loop clients that each wait for a response before sending the next statement.
 */
export function throughputBounds(load: 'reads' | 'writes', vcpus: number, connections: number) {
  const { clientRtt, build, crossZoneRtt, persist } = HOP_DELAYS;
  const meanBatchWaitUs = 1e6 / BATCHES_PER_SECOND / 2;
  const commitUs =
    meanBatchWaitUs +
    build.meanUs +
    expectedMaxDelayUs(1, writeQuorumCdf(sumDelays(crossZoneRtt, persist)));
  const responseUs = clientRtt.meanUs + (load === 'writes' ? commitUs : 0);
  return {
    cpuBound: (R3_8XLARGE_BENCHMARK[load] * vcpus) / R3_8XLARGE_BENCHMARK.vcpus,
    clientBound: (connections * 1e6) / responseUs,
  };
}
