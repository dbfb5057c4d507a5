import type { Account } from '../../../analysis/account/account.ts';
import type { Logs, Snapshot } from './snapshot.testkit.ts';

/** The account under test, and what the engine has done up to its end. */
export interface Evidence extends Logs {
  readonly account: Account;
  /** In the order of time. There is one at each change of a machine, and the last is the present. */
  readonly snapshots: readonly Snapshot[];
}

export interface Verdict {
  readonly kind: string;
  /** Null if the check has passed. */
  readonly falsehood: string | null;
}

export const check = (kind: string, holds: boolean, falsehood: string): Verdict => ({
  kind,
  falsehood: holds ? null : `${kind}: ${falsehood}`,
});

export const checkText = (kind: string, shown: unknown, ...allowed: unknown[]): Verdict =>
  check(kind, allowed.includes(shown), `“${shown}”, not “${allowed.join('” or “')}”`);
