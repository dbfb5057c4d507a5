import { Lazy } from '../../engine/lazy.ts';

/**
 * The restored volume's state machine. It is loaded lazily because only runs with a restore need
 * it.
 */
export const lazyRestoredMachine = new Lazy<
  typeof import('./restored-chart.ts').restoredVolumeMachine
>();
