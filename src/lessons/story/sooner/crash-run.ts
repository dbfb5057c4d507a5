/** The question's run: one UPDATE, and a crash that the reader moves along it. */
import { createMemo } from '../../../base/memoize.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import { hasNote } from '../../kit/pause-conditions.ts';
import { actAt, createWordRun, isOrderAct, ORDER_ID, WHOLE_CACHE_PAGES } from '../word-run.ts';

export const UPDATE_US = millis(1);
/** The acts that reserve the row and send the UPDATE. */
const SETUP_COUNT = 2;
const MAX_WRITE_US = millis(10);
/** The crash can come this long after the client's answer. */
const TAIL_US = 170;

export const CRASH_WRITER: Act = { op: 'crash', target: 'W' };
export const isWriterCrash = (act: Act): boolean => act.op === 'crash' && act.target === 'W';

export const createWriteRun = (word: string): Run =>
  createWordRun({ cachePages: WHOLE_CACHE_PAGES }, [
    actAt(UPDATE_US, writeWordAct(ORDER_ID, word, 'W')),
  ]);

export const ownInterventions = (run: Run): readonly Intervention[] =>
  run.interventions.slice(SETUP_COUNT);

/** The write as it goes if nothing fails. */
export interface Baseline {
  readonly run: Run;
  readonly events: readonly AuroraEvent[];
  /** The times of its events. A crash between two of them finds the same state as one at the first. */
  readonly instantsUs: readonly Micros[];
  /** When the row changes in the writer's memory. Before that, a crash has nothing to discard. */
  readonly changedUs: Micros;
  readonly sentUs: Micros;
  /** When the first storage node receives the redo. Until then, the reader can drop all of it. */
  readonly arrivedUs: Micros;
  readonly committedUs: Micros;
  readonly answeredUs: Micros;
  readonly endUs: Micros;
}

const changesRow = (event: AuroraEvent): boolean =>
  hasNote(event, 'mtr-closed', ({ records }) =>
    records.some(({ delta }) => delta.kind === 'put-row'),
  );

function simulateBaseline(run: Run): Baseline | null {
  const events = [...createWorld(run).runUntil(UPDATE_US + MAX_WRITE_US)];
  const timeOf = (type: AuroraNote['type']) => events.find((event) => hasNote(event, type))?.timeUs;
  const [changedUs, sentUs] = [events.find(changesRow)?.timeUs, timeOf('batch-sent')];
  const [arrivedUs, committedUs] = [timeOf('received'), timeOf('commit-returned')];
  const answeredUs = events.find(({ envelope }) => envelope.type === 'REPLY')?.timeUs;
  if (!changedUs || !sentUs || !arrivedUs || !committedUs || !answeredUs) return null;
  const endUs = answeredUs + TAIL_US;
  const instantsUs = [...new Set(events.map(({ timeUs }) => timeUs))].filter(
    (timeUs) => timeUs >= changedUs && timeUs < endUs,
  );
  return { run, events, instantsUs, changedUs, sentUs, arrivedUs, committedUs, answeredUs, endUs };
}

const latestBaseline = createMemo<Baseline | null>();

/** Returns null if the run does not start with this question's write, as in an edited link. */
export function findBaseline(run: Run): Baseline | null {
  const { scenario, seed } = run;
  const interventions = run.interventions.slice(0, SETUP_COUNT);
  const update = interventions.at(-1);
  if (update?.at.timeUs !== UPDATE_US || !isOrderAct(update.act, 'update')) return null;
  if (scenario.config.workload.on) return null;
  return latestBaseline([scenario, seed, ...interventions], () =>
    simulateBaseline({ ...run, interventions }),
  );
}

/** Returns the run in which `faults` strike together, after the write's events at `timeUs`. */
export function runWithFaults(
  { run, events }: Baseline,
  faults: readonly Act[],
  timeUs: Micros,
): Run {
  const at = { timeUs, n: events.findLast((event) => event.timeUs === timeUs)?.n ?? 0 };
  return { ...run, interventions: [...run.interventions, ...faults.map((act) => ({ at, act }))] };
}
