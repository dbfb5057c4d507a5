import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { MULTI_PAGE_WORKLOAD, multiPageWriteAct } from '../demonstrations/demonstrations-writes.ts';
import { findPresetRun } from '../preset-run.ts';
import type { Run } from '../run.ts';

interface ManyPagesOptions {
  readonly seed: number;
  readonly transactions: number;
  /** The number of transactions that start at the same time. At most four. */
  readonly sessions?: number;
  readonly everyMs?: number;
}

/**
 * Returns the `many-pages` demonstration with any number of transactions. The run is long enough
 * for MySQL to flush its last dirty pages.
 */
export function manyPagesRun(options: ManyPagesOptions): Run {
  const {
    seed,
    transactions,
    sessions = MULTI_PAGE_WORKLOAD.sessions,
    everyMs = MULTI_PAGE_WORKLOAD.everyMs,
  } = options;
  const scenario = findPresetRun('many-pages')?.run.scenario;
  if (!scenario) throw new Error('the many-pages demonstration is missing');
  const interventions = Array.from({ length: transactions }, (_, i) => {
    const round = Math.floor(i / sessions);
    // Each round uses a new value, because an update that changes nothing writes no redo.
    const act = multiPageWriteAct(round, i % sessions, `tea ${round}`);
    return { at: endOfInstant(millis(1 + round * everyMs)), act };
  });
  const lengthUs = millis((transactions / sessions) * everyMs) + seconds(1);
  return { scenario: { ...scenario, lengthUs }, seed, interventions };
}
