/** A failover, from the writer's crash until a writer is open again. `writer` is an instance's ID. */
import { spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { type Step, UNEXPLAINED, WRITE_PICTURE } from './step.ts';

/** `zone` is set if the writer's whole Availability Zone is down. */
export const WRITER_DOWN: Step<{ writer: string; zone?: string | null }, 'writer-down'> = {
  stop: 'writer-down',
  picture: WRITE_PICTURE,
  caption: ({ writer, zone }) => ({
    id: 'failover.writer-down',
    headline: zone
      ? `The writer ran in AZ ${zone}, so it is down too.`
      : 'The writer is down, and its memory is gone.',
    detail: 'Storage still has the data.',
    claim: { unreachable: [writer], hasWriter: false, ...(zone && { zoneDown: zone }) },
    subject: {
      parts: [`machine:${writer}`],
      label: 'failed writer',
      phrase: 'The writer',
    },
  }),
};

interface NewWriter {
  readonly writer: string;
  /** True if the failed writer has restarted, so that no replica is promoted. */
  readonly isRestart: boolean;
}

interface Promotion {
  readonly writer: string;
  /** False if it has no cached page, as on an engine whose restart empties the cache. */
  readonly keepsCache: boolean;
  /** The instances that answer reads in the meantime, as a sentence names them. Null if none is open. */
  readonly readers: string | null;
  /** Set if no instance that can read pages is open, but one can still answer from its cache. */
  readonly cacheOf?: string | null;
  readonly suggestsReplica: boolean;
}

export const TARGET_RESTART: Step<Promotion, 'restart'> = {
  stop: 'restart',
  picture: WRITE_PICTURE,
  caption: ({ writer, keepsCache, readers, cacheOf, suggestsReplica }) => {
    const cache = keepsCache ? ' Its cache is a separate process, and survives.' : '';
    const advice = suggestsReplica ? ' A second replica would answer reads.' : '';
    const [effect, sequel] = cacheOf
      ? ['only cached reads work', ` Reads go to ${cacheOf}, which cannot read from storage.`]
      : readers
        ? ['reads continue', `${cache} Reads go to ${readers}.`]
        : ['reads stop', cache + advice];
    return {
      id: 'failover.target-restart',
      headline: `${writer} restarts as the writer: ${effect}.`,
      detail: `A replica runs read-only until it restarts.${sequel}`,
      claim: {
        starting: [writer],
        hasReader: !!(cacheOf || readers),
        ...(keepsCache && { cachedPages: { instance: writer, pages: { min: 1 } } }),
      },
      subject: {
        parts: [`machine:${writer}`],
        label: keepsCache && !cacheOf ? 'next writer, same cache' : 'the next writer',
        phrase: writer,
      },
    };
  },
};

export const TAKEOVER: Step<NewWriter, 'failover'> = {
  stop: 'failover',
  isMinor: true,
  picture: WRITE_PICTURE,
  caption: ({ writer, isRestart }) => ({
    id: isRestart ? 'failover.restarted' : 'failover.promoted',
    headline: isRestart ? 'The writer is restarting.' : `Failover: ${writer} takes over.`,
    detail: 'To recover, it asks the storage nodes where the log ends.',
    claim: { starting: [writer] },
    subject: {
      parts: [`machine:${writer}`, 'messages:recovery'],
      label: isRestart ? 'restarting writer' : 'the next writer',
      phrase: isRestart ? 'The writer' : writer,
    },
  }),
};

export const LOG_END: Step<{ writer: string }, 'recovery'> = {
  stop: 'recovery',
  picture: WRITE_PICTURE,
  caption: ({ writer }) => ({
    id: 'failover.log-end',
    headline: 'Recovery finds where the log ends.',
    detail:
      'A read quorum of nodes has replied. Recovery keeps the longest gap-free log among them.',
    claim: { recovering: writer },
    subject: {
      parts: ['count', 'logs'],
      label: 'replies from storage',
      phrase: 'the log ends',
    },
  }),
};

export const REOPENED: Step<NewWriter, 'outcome'> = {
  stop: 'outcome',
  picture: { ...WRITE_PICTURE, hide: [...UNEXPLAINED, 'count'] },
  caption: ({ writer, isRestart }) => ({
    id: 'failover.reopened',
    headline: `${isRestart ? 'The writer is back' : `Failover: ${writer} is the new writer`}, on the same storage.`,
    detail: 'It asked the nodes where the log ends, and replayed none of it.',
    claim: { writer, hasReopened: true },
    subject: {
      parts: [`machine:${writer}`, 'wires'],
      label: !isRestart && writer.startsWith('R') ? 'promoted replica' : 'recovered writer',
      phrase: isRestart ? 'The writer' : 'the new writer',
    },
  }),
};

interface Quorums {
  readonly readQuorum: number;
  readonly writeQuorum: number;
  readonly isAmongMany?: boolean;
}

export const describeRecoveryQuorums = ({
  readQuorum,
  writeQuorum,
  isAmongMany,
}: Quorums): string =>
  `${isAmongMany ? 'In each group, finding' : 'Finding'} every commit takes ${spellCount(readQuorum, 'node')}, and reopening for writes takes ${spellNumber(writeQuorum)}.`;

/** `failed` lists the nodes that recovery waits for. */
export const RECOVERY_BLOCKED: Step<
  Quorums & { failed: readonly string[]; hasReadQuorum: boolean },
  'no-quorum'
> = {
  stop: 'no-quorum',
  caption: ({ failed, hasReadQuorum, readQuorum, writeQuorum, isAmongMany = false }) => ({
    id: hasReadQuorum ? 'failover.no-write-quorum' : 'failover.no-read-quorum',
    headline: `Recovery cannot ${hasReadQuorum ? 'reopen for writes' : 'find every commit'}.`,
    detail: describeRecoveryQuorums({ readQuorum, writeQuorum, isAmongMany }),
    claim: {
      liveSegments: { max: (hasReadQuorum ? writeQuorum : readQuorum) - 1 },
      readQuorum,
      writeQuorum,
    },
    subject: { parts: partsOf('machine', failed), label: 'nodes that recovery waits for' },
  }),
};
