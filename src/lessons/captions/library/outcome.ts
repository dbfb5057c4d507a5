import { describeRecovered, type FateWords } from '../../../analysis/wording/fate.ts';
import { capitalize } from '../../../text/format.ts';
import type { Step } from './step.ts';
import { nameWord, type Written } from './write.ts';

interface Outcome extends Written {
  readonly isKept: boolean;
  /** True if the client received its commit. */
  readonly isConfirmed: boolean;
  /** What it means for the data that the write is gone. */
  readonly unchanged?: string;
  /** The words for the write's whole fate. Its client may still be waiting, or nothing was logged. */
  readonly words?: FateWords;
}

export const ROW_UNCHANGED = 'the row keeps its old value';

/** What recovery has made of a write whose writer failed. */
export const WRITE_OUTCOME: Step<Outcome, 'outcome'> = {
  stop: 'outcome',
  caption: ({ word, isKept, isConfirmed, unchanged = ROW_UNCHANGED, words }) => {
    const { label, predicate } = words ?? describeRecovered(isKept, isConfirmed);
    const subject = {
      // If no node has the records, the label must not point at other writes in the logs.
      parts: ['records', 'client', 'logs'],
      label: `${isConfirmed ? 'confirmed' : 'unconfirmed'} write: ${isKept ? 'kept' : label}`,
      phrase: isKept ? 'survived' : predicate.includes(label) ? label : predicate,
    } as const;
    const found = `Recovery found ${nameWord(word)} in the logs of a read quorum.`;
    if (isKept)
      return isConfirmed
        ? {
            id: 'failover.commit-survived',
            headline: 'The committed write survived the crash.',
            detail: found,
            claim: { isCommitted: true, isAnnulled: false },
            subject,
          }
        : {
            id: 'failover.write-survived',
            headline: `The write ${predicate}.`,
            detail: `${found} Setting the same value again is harmless, but an INSERT could write twice.`,
            claim: { isAnnulled: false },
            subject,
          };
    return {
      id: isConfirmed ? 'failover.commit-lost' : 'failover.write-lost',
      headline: `The write ${predicate}.`,
      detail: isConfirmed
        ? 'Recovery’s read quorum did not include a node of the write quorum.'
        : `Recovery found no complete log up to its commit record. ${capitalize(unchanged)}.`,
      claim: { isCommitted: isConfirmed, isAnnulled: true },
      subject,
    };
  },
};
