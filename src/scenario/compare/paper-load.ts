import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { BASE_CONFIG, LIGHT_WORKLOAD } from '../demonstrations/base-config.ts';
import type { PositionedRun } from '../preset-run.ts';
import { DEFAULT_RUN } from '../presets.ts';

/**
 * A run at the transaction rate of SIGMOD'17 Table 1, with enough connections, cache and undo space
 * to sustain that rate.
 */
export const PAPER_LOAD_DEMO: PositionedRun = {
  run: {
    ...DEFAULT_RUN,
    scenario: {
      id: 'paper-load',
      title: 'The paper’s load',
      says: 'The write rate from Table 1 of the 2017 paper. At this load, each batch carries many redo records.',
      config: {
        ...BASE_CONFIG,
        connections: 64,
        cachePages: 256,
        undoEntries: 512,
        workload: { ...LIGHT_WORKLOAD, perSecond: 15_210, readPermille: 0, skewPermille: 0 },
      },
      lengthUs: millis(300),
    },
  },
  // Open early in the run. Later on, MySQL lags so far behind that Aurora's commits of the same
  // transactions have left the retained history, so no transaction could be shown on both systems.
  at: endOfInstant(millis(80)),
};
