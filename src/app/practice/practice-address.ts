import { quoteValue } from '../../scenario/quote.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';

/** All of a practice screen's state, apart from its kind. The problem and the verdict follow from it. */
export interface PracticeAddress {
  readonly seed: number;
  readonly answer: string | null;
  /** The step of “Show me”, from 1, or 0 outside it. */
  readonly step: number;
}

export const MAX_SEED = 0xffff_ffff;

/** Parses parameters such as "&seed=7&answer=1006". The value is null if they name no problem. */
export function parsePracticeAddress(text: string): Result<PracticeAddress | null> {
  const { seed, answer = null, step = '0' } = Object.fromEntries(new URLSearchParams(text));
  if (seed === undefined)
    return answer === null
      ? ok(null)
      : err('This link has an answer, but no seed to say which problem it answers.');
  if (!/^\d+$/.test(seed) || Number(seed) > MAX_SEED)
    return err(
      `The seed ${quoteValue(seed)} is not valid. Use a whole number from 0 to ${MAX_SEED}, as in seed=7.`,
    );
  if (!/^\d{1,9}$/.test(step)) return err(`The solution has no step ${quoteValue(step)}.`);
  return ok({ seed: Number(seed), answer, step: Number(step) });
}

export const formatPracticeAddress = ({ seed, answer, step }: PracticeAddress): string =>
  `&seed=${seed}${answer === null ? '' : `&answer=${answer}`}${step === 0 ? '' : `&step=${step}`}`;
