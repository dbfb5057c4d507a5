/** Finds the reader's bursts in a run, so that a link needs nothing else to restore the choices. */
import { writtenWords } from '../../../../scenario/acts/written-words.ts';
import { BURST_US, isBurst } from '../../../../scenario/compare/burst.ts';
import { interventionsUpTo, type Run } from '../../../../scenario/run.ts';
import type { Intervention } from '../../../../sim/aurora/intervention.ts';
import type { Position } from '../../../../sim/engine/time.ts';
import { DEFAULT_APPLIERS } from '../../../../sim/mysql/replica/replica.ts';
import type { RacedWrite } from '../raced-write.ts';

export interface BurstChoice {
  readonly perSecond: number;
  readonly appliers: number;
}

export interface Burst extends BurstChoice {
  readonly at: Position;
  readonly index: number;
  /** The word that follows it, unless another action has replaced that. */
  readonly word: Pick<RacedWrite, 'word' | 'update' | 'statement'> | null;
  /** True if the reader has done nothing else between it and the playhead. */
  readonly isLatest: boolean;
}

const choiceOf = ({ act }: Intervention): BurstChoice | null =>
  isBurst(act) && act.logMb === undefined
    ? { perSecond: act.perSecond, appliers: act.appliers ?? DEFAULT_APPLIERS }
    : null;

export function latestBurst(run: Run, before: Position): Burst | null {
  const applied = interventionsUpTo(run, before);
  const index = applied.findLastIndex(choiceOf);
  const act = applied[index];
  const choice = act && choiceOf(act);
  if (!act || !choice) return null;
  const [next] = writtenWords(run.interventions.slice(index + 1, index + 3));
  const word = next?.update.at.timeUs === act.at.timeUs + BURST_US ? next : null;
  return { ...choice, at: act.at, index, word, isLatest: applied.length <= index + (word ? 3 : 1) };
}
