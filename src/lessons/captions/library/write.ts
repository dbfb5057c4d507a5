/** A write, from the writer's memory to its commit. A `word` is null if the write deletes its row. */
import type { ClusterOptions } from '../../../analysis/cluster/options.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { type Step, UNEXPLAINED, WRITE_PICTURE } from './step.ts';

export interface Written {
  readonly word: string | null;
}

export const nameWord = (word: string | null): string =>
  word === null ? 'the change' : quoteWord(word);

const WITHOUT_COUNT: ClusterOptions = { ...WRITE_PICTURE, hide: [...UNEXPLAINED, 'count'] };

export const IN_MEMORY: Step<Written & { writer: string }, 'asked'> = {
  stop: 'asked',
  picture: WITHOUT_COUNT,
  caption: ({ word, writer }) => ({
    id: 'step.in-memory',
    headline: `${capitalize(nameWord(word))} is only in the writer’s memory.`,
    detail: 'The writer, a database server, changed one page, a 16 KB block of rows.',
    claim: { writtenValue: word, segmentsWithWrite: 0 },
    subject: {
      parts: [`page:${writer}`],
      label: 'changed page, in memory',
      phrase: 'one page',
    },
  }),
};

export const REDO_SENT: Step<Written, 'sent'> = {
  stop: 'sent',
  picture: WITHOUT_COUNT,
  caption: ({ word }) => ({
    id: 'step.sent',
    headline: 'Only the change leaves the writer.',
    detail: `Small redo records carry ${nameWord(word)} to storage. The page is never sent.`,
    claim: { batchesSent: { min: 1 } },
    subject: { parts: ['messages:redo'], label: 'redo records, not pages', phrase: 'redo records' },
  }),
};

export const STORED: Step<Written & { node: string }, 'stored'> = {
  stop: 'stored',
  picture: WRITE_PICTURE,
  caption: ({ word, node }) => ({
    id: 'step.stored',
    headline: `${node} logs ${nameWord(word)} on disk, then acknowledges.`,
    detail: 'The writer counts these acks in its hexagon. The client is still waiting.',
    claim: { persistedBy: node },
    subject: {
      parts: [`record:${node}`, 'messages:ack'],
      label: 'first copy on disk',
      phrase: 'on disk',
    },
  }),
};

/** `acked` lists the nodes whose acks made the quorum. */
export const QUORUM: Step<{ acked: readonly string[]; copies: number }, 'durable'> = {
  stop: 'durable',
  picture: WRITE_PICTURE,
  caption: ({ acked, copies }) => {
    const acks = capitalize(spellCount(acked.length, 'ack'));
    const rest = acked.length < copies ? ' The writer does not wait for the rest.' : '';
    return {
      id: 'step.quorum',
      headline: `${acks}: the write is durable.`,
      detail: `${capitalize(spellNumber(acked.length))} of ${spellNumber(copies)} nodes make a write quorum.${rest}`,
      claim: { acks: acked.length, isDurable: true },
      subject: {
        parts: ['count', ...partsOf('record', acked), ...partsOf('wire', acked)],
        label: 'write quorum',
        phrase: acks,
      },
    };
  },
};

/** `onlyInLog` is the row's record if no page on disk has it yet. */
export const COMMITTED: Step<
  Written & { onlyInLog: { page: number; lsn: number } | null },
  'answered'
> = {
  stop: 'answered',
  picture: WITHOUT_COUNT,
  caption: ({ word, onlyInLog }) => ({
    id: 'step.committed',
    headline: `${capitalize(nameWord(word))} is committed${onlyInLog ? ', but no page on disk has it' : ''}.`,
    detail: onlyInLog ? 'Only the logs do.' : 'The client waited only for a write quorum.',
    claim: {
      isCommitted: true,
      ...(onlyInLog && { pagesWithChange: { page: onlyInLog.page, lsn: onlyInLog.lsn, disks: 0 } }),
    },
    subject: onlyInLog
      ? { parts: ['pages'], label: 'pages on disk: still old', phrase: 'no page on disk' }
      : { parts: ['client', 'records'], label: 'the client’s confirmation', phrase: 'committed' },
  }),
};
