import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { WIDE, wideWrite } from '../demonstrations/demonstrations-writes.ts';
import { openingOf } from '../openings.ts';
import type { Run } from '../run.ts';

interface ManyPages {
  readonly seed: number;
  readonly transactions: number;
  /** Transactions that start at the same moment, at most four. */
  readonly sessions?: number;
  readonly everyMs?: number;
}

/** The `many-pages` demonstration at any length. It ends when MySQL has flushed its last dirty pages. */
export function manyPagesRun(load: ManyPages): Run {
  const { seed, transactions, sessions = WIDE.sessions, everyMs = WIDE.everyMs } = load;
  const scenario = openingOf('many-pages')?.run.scenario;
  if (!scenario) throw new Error('the many-pages demonstration is missing');
  const interventions = Array.from({ length: transactions }, (_, i) => {
    const turn = Math.floor(i / sessions);
    // A new value each time: an update that changes nothing writes no redo.
    const act = wideWrite(turn, i % sessions, `tea ${turn}`);
    return { at: endOfInstant(millis(1 + turn * everyMs)), act };
  });
  const lengthUs = millis((transactions / sessions) * everyMs) + seconds(1);
  return { scenario: { ...scenario, lengthUs }, seed, interventions };
}
