/** The one place that words a write's fate. */
import type { WriteFate } from '../writes/write-fate.ts';

export interface FateWords {
  /** One or two words, for a label. */
  readonly label: string;
  /** Completes a sentence whose subject is the write, such as `Your “pear”`. */
  readonly predicate: string;
  readonly tone: 'good' | 'plain' | 'bad';
}

type Words = readonly [label: string, predicate: string, tone: FateWords['tone']];

const UNLOGGED: Readonly<Record<WriteFate['client'], Words>> = {
  waiting: ['waiting', 'is still waiting', 'plain'],
  committed: ['committed', 'committed', 'good'],
  uncommitted: ['unchanged', 'changed nothing', 'plain'],
  failed: ['failed', 'failed', 'bad'],
  unknown: ['not logged', 'is not in the log, and its client got no answer', 'bad'],
};

function wordsOf({ client, storage }: WriteFate): Words {
  const isTold = client === 'committed';
  const untold = client === 'waiting' ? 'its client has no reply yet' : 'its client was not told';
  switch (storage) {
    case 'unlogged':
      return UNLOGGED[client];
    case 'open':
      return ['not committed', 'is not committed', 'plain'];
    case 'pending':
      return ['not durable', 'is not durable yet', 'plain'];
    case 'undecided':
      return ['undecided', 'waits for a recovery to keep or discard it', 'plain'];
    case 'durable':
    case 'recovered': {
      const kept = storage === 'durable' ? 'is durable' : 'survived the recovery';
      return isTold ? UNLOGGED.committed : ['unconfirmed', `${kept}, but ${untold}`, 'plain'];
    }
    case 'rolled-back':
      return ['rolled back', 'was rolled back', 'plain'];
    case 'discarded':
      return isTold
        ? ['lost', 'committed, but was lost in the recovery', 'bad']
        : ['discarded', 'was never confirmed, and the recovery discarded it', 'bad'];
    case 'destroyed':
      return isTold
        ? ['lost', 'committed, but was lost with its disks', 'bad']
        : ['destroyed', 'was never confirmed, and was destroyed with its disks', 'bad'];
  }
}

export function describeFate(fate: WriteFate): FateWords {
  const [label, predicate, tone] = wordsOf(fate);
  return { label, predicate, tone };
}

/** Words a write after a recovery, for a lesson whose evidence is the row that it reads back. */
export const describeRecovered = (isKept: boolean, isConfirmed: boolean): FateWords =>
  describeFate({
    client: isConfirmed ? 'committed' : 'unknown',
    storage: isKept ? 'recovered' : 'discarded',
  });
