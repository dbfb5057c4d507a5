import type { Micros } from '../../../sim/engine/time.ts';
import type { Account } from '../account.ts';

/** One result of a comparison. The shown run is in the present tense, and the original in the past. */
export interface Finding {
  readonly id: string;
  /** Follows “Without it,” in the headline. */
  readonly clause: string;
  /** Backs up the headline. */
  readonly evidence: string;
  /** Stands for the clause if another finding has the headline. */
  readonly aside?: string;
}

/** `sinceUs` is the time of the action that `account` lacks. */
export type Comparison = (account: Account, original: Account, sinceUs: Micros) => Finding | null;
