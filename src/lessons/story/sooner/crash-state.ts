/** Reads the chosen moment, and what fails at it, from the run. A link therefore needs nothing else. */

import { createMemo, memoize } from '../../../base/memoize.ts';
import { type Act, isDropAct } from '../../../sim/aurora/intervention.ts';
import { assert } from '../../../sim/engine/assert.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import { formatMillis } from '../../../text/time.ts';
import { isSelectAct } from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import {
  type Baseline,
  CRASH_WRITER,
  findBaseline,
  isWriterCrash,
  ownInterventions,
  UPDATE_US,
} from './crash-run.ts';
import { simulateTrials, type Trial } from './endings.ts';

export interface CrashState {
  readonly baseline: Baseline;
  /** Null unless the writer crashes during the write. */
  readonly crashUs: Micros | null;
  /** The writer's crash, and whatever else the reader did up to that moment. They move together. */
  readonly faults: readonly Act[];
  /** False if the reader has also acted at another time, which the trials do not cover. */
  readonly isCovered: boolean;
  /** Undefined while they are being simulated. */
  readonly trials: readonly Trial[] | undefined;
  /** The trial that covers this run's crash. */
  readonly trial: Trial | undefined;
}

const latestTrials = createMemo<Map<Micros, Trial>>();

/** With a long outage, all the trials take seconds, so the one for the caption runs first. */
function findTrials(
  moment: QuestionMoment,
  baseline: Baseline,
  faults: readonly Act[],
  crashUs: Micros | null,
): Pick<CrashState, 'trials' | 'trial'> {
  const known = latestTrials([baseline, JSON.stringify(faults)], () => new Map());
  const simulate = (instantsUs: readonly Micros[]) =>
    moment.computeInBackground(
      () => simulateTrials(baseline, faults, instantsUs, known),
      [known, instantsUs.join()],
    );
  const fromUs = baseline.instantsUs.findLast((each) => crashUs !== null && each <= crashUs);
  if (fromUs === undefined) return { trial: undefined, trials: simulate(baseline.instantsUs) };
  const trial = known.get(fromUs) ?? simulate([fromUs])?.[0];
  return { trial, trials: trial && simulate(baseline.instantsUs) };
}

export const crashStateAt = memoize((moment: QuestionMoment): CrashState => {
  const { run, view } = moment;
  const baseline = findBaseline(run);
  assert(baseline !== null, 'the run must start with the question’s write');
  const own = ownInterventions(run).filter(({ act }) => !isSelectAct(act));
  const during = own.filter(
    ({ at, act }) =>
      act.op !== 'sql' && at.timeUs >= baseline.changedUs && at.timeUs <= baseline.endUs,
  );
  const killsWriter = (act: Act): boolean =>
    isWriterCrash(act) || (act.op === 'crash-zone' && act.az === findInstanceView(view, 'W')?.az);
  const crashUs = during.find(({ act }) => killsWriter(act))?.at.timeUs ?? null;
  const acts = during.filter(({ at }) => at.timeUs <= (crashUs ?? Infinity)).map(({ act }) => act);
  const faults = crashUs === null ? [...acts, CRASH_WRITER] : acts;
  const isCovered = acts.length === own.length && own.every(({ at }) => at.timeUs === crashUs);
  const found = findTrials(moment, baseline, faults, isCovered ? crashUs : null);
  return { baseline, crashUs, faults, isCovered, ...found };
});

/** True if the writer's crash is the only fault. */
export const isPlainCrash = ({ faults }: CrashState): boolean => faults.every(isWriterCrash);

/** True if the reader's only acts besides the crash are dropped messages. */
export const hasOnlyDrops = ({ faults }: CrashState): boolean =>
  faults.every((act) => isWriterCrash(act) || isDropAct(act));

export const redoInFlight = ({ view }: QuestionMoment) =>
  view.flights.filter(({ kind }) => kind === 'redo');

export const formatMoment = (timeUs: Micros): string => formatMillis(timeUs - UPDATE_US, 2);
