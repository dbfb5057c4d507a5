import { Later } from '../../engine/later.ts';

/** The chart of a restored volume, which there is only when somebody has asked for one. */
export const restored = new Later<typeof import('./restored-chart.ts').restoredVolumeMachine>();
