import { inSeries, quorumBy, slowestUs, TAKES } from './delays.ts';

/** Statements a second on the 32 vCPUs of an r3.8xlarge (SIGMOD'17 §6.1.1). */
export const LARGEST_INSTANCE = { vcpus: 32, reads: 600_000, writes: 121_000 } as const;
/** From SIGMOD'17 Table 1. */
const BATCHES_A_SECOND = 2_408;

/** Statements a second that processors allow, and clients who each wait for an answer before they ask again. */
export function throughputBounds(load: 'reads' | 'writes', vcpus: number, connections: number) {
  const { clientTrip, build, farTrip, persist } = TAKES;
  const halfTurnUs = 1e6 / BATCHES_A_SECOND / 2;
  const commitUs = halfTurnUs + build.meanUs + slowestUs(1, quorumBy(inSeries(farTrip, persist)));
  const responseUs = clientTrip.meanUs + (load === 'writes' ? commitUs : 0);
  return {
    processors: (LARGEST_INSTANCE[load] * vcpus) / LARGEST_INSTANCE.vcpus,
    clients: (connections * 1e6) / responseUs,
  };
}
