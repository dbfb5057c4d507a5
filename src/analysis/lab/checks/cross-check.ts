/**
 * Independent calculations that the Lab's simulated results are compared with. The files in this
 * folder import only each other, so a bug in the simulator cannot affect both sides.
 * `latency-model.ts` provides arithmetic on log-normal delays, which `recovery-time.ts` and
 * `throughput-bounds.ts` build on. `availability-model.ts` is a simplified Monte Carlo model of
 * write availability.
 */

/** The result of comparing the simulation with a calculation that shares no code with it. */
export interface CrossCheck {
  /** `none` if no calculation applies, or if there is too little simulated data to compare. */
  readonly verdict: 'agrees' | 'differs' | 'none';
  /** A description of the calculation and of how closely the simulation matches it. */
  readonly says: string;
}
