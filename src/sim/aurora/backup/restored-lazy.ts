import { Lazy } from '../../engine/lazy.ts';

/** The chart of a restored volume, which there is only when somebody has asked for one. */
export const lazyRestoredMachine = new Lazy<
  typeof import('./restored-chart.ts').restoredVolumeMachine
>();
