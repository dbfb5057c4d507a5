/** A page read, and the later merge of redo into the page on disk. */

import type { ClusterOptions } from '../../../analysis/cluster/options.ts';
import { spellCount } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { quoteRowValue, quoteWord } from '../../../text/word.ts';
import { type Step, UNEXPLAINED } from './step.ts';

/** The caller adds `opened` for a step whose subject is inside a node. */
export const READ_PICTURE: ClusterOptions = {
  follows: 'read',
  hide: [...UNEXPLAINED, 'elapsed time'],
};

interface PageRequest {
  readonly instance: string;
  readonly isReplica: boolean;
  readonly node: string;
}

interface Reconstruction {
  readonly node: string;
  readonly records: number;
  /** The followed row in the page so far. Null stands for no row. */
  readonly value?: string | null | undefined;
}

export const nameReader = ({ instance, isReplica }: Omit<PageRequest, 'node'>): string =>
  isReplica ? nameInRole('Read replica', instance) : 'The writer';

export const describeRowValue = (value: string | null): string =>
  value === null ? 'the row does not exist' : `the row says ${quoteWord(value)}`;

const claimServed = ({ node, records, value }: Reconstruction) => ({
  served: { node, records },
  ...(value && { showsBuiltValue: value }),
});

export const PAGE_REQUESTED: Step<PageRequest & { page: number }, 'asked'> = {
  stop: 'asked',
  isMinor: true,
  picture: READ_PICTURE,
  caption: ({ page, node, ...reader }) => ({
    id: 'read.request',
    headline: `${nameReader(reader)} needs page ${page}.`,
    detail: `The page is not in its memory, so it asks one storage node, ${node}.`,
    claim: { pendingRead: { from: reader.instance, to: node }, requestedPage: page },
    subject: {
      parts: [`machine:${node}`, 'messages:read'],
      label: `asked for page ${page}`,
      phrase: 'one storage node',
    },
  }),
};

/** `isBehind` is true if the `previous` node refused the read, and false if it was silent. */
export const READ_RETRIED: Step<PageRequest & { previous: string; isBehind: boolean }, 'retry'> = {
  stop: 'retry',
  picture: READ_PICTURE,
  caption: ({ instance, isReplica, node, previous, isBehind }) => ({
    id: isBehind ? 'read.node-behind' : 'read.retry',
    headline: `${previous} ${isBehind ? 'is behind and refuses' : 'has not sent the page'}, so ${isReplica ? instance : 'the writer'} asks ${node}.`,
    detail: 'Any storage node whose log is up to date can serve the page.',
    claim: { pendingRead: { from: instance, to: node } },
    subject: {
      parts: [`machine:${node}`, 'messages:read'],
      label: `asked instead of ${previous}`,
      phrase: `asks ${node}`,
    },
  }),
};

export const OLD_PAGE: Step<Reconstruction, 'base'> = {
  stop: 'base',
  isMinor: true,
  picture: READ_PICTURE,
  caption: ({ node, records, value }) => ({
    id: 'read.old-version',
    headline: `${node} finds an older version of the page.`,
    detail: `${value === undefined ? 'Its' : `In it, ${describeRowValue(value)}. The`} log holds ${spellCount(records, 'newer redo record')} for this page.`,
    claim: claimServed({ node, records, value }),
    subject: {
      parts: ['inside:stored page', 'inside:built page'],
      label: 'stored page: out of date',
      phrase: 'older version',
    },
  }),
};

export const PAGE_BUILT: Step<Reconstruction, 'built'> = {
  stop: 'built',
  picture: READ_PICTURE,
  caption: ({ node, records, value }) =>
    records === 0
      ? {
          id: 'read.up-to-date',
          headline: `${node} already has the current page.`,
          detail: 'No redo records need applying.',
          claim: claimServed({ node, records }),
          subject: {
            parts: [`machine:${node}`],
            label: 'node with the current page',
            phrase: 'current page',
          },
        }
      : {
          id: 'read.reconstructed',
          headline: `${node} reconstructs the page from its redo log.`,
          detail: `For this read, it applied ${spellCount(records, 'redo record')} to the old page.${value === undefined ? '' : ` Now ${describeRowValue(value)}.`}`,
          claim: claimServed({ node, records, value }),
          subject: {
            parts: ['inside:built page', 'inside:stored page', 'inside:log'],
            label: 'old page + redo = current page',
            phrase: 'reconstructs the page',
          },
        },
};

export const PAGE_RETURNED: Step<PageRequest, 'returned'> = {
  stop: 'returned',
  isMinor: true,
  picture: READ_PICTURE,
  caption: ({ node, ...reader }) => ({
    id: 'read.returned',
    headline: `${nameReader(reader)} receives the page.`,
    // A replica receives no acks, so it cannot know which nodes are up to date.
    detail: reader.isReplica
      ? 'One reply is enough, because a node that is behind refuses the read.'
      : 'One reply is enough, because acks show the writer which nodes are up to date.',
    claim: { served: { node } },
    subject: {
      parts: [`machine:${reader.instance}`],
      label: `page from ${node}`,
      phrase: 'the page',
    },
  }),
};

/** `verdict` says what the value proves, such as "The commit survived". */
export const VALUE_READ: Step<{ value: string | null; verdict?: string }, 'result'> = {
  stop: 'result',
  picture: READ_PICTURE,
  caption: ({ value, verdict }) => ({
    id: 'result.kept',
    headline: `You read ${quoteRowValue(value)}.${verdict ? ` ${verdict}.` : ''}`,
    detail: 'The result has reached the client.',
    claim: { valueRead: value },
    subject: {
      parts: ['client'],
      label: 'your result',
      phrase: `You read ${quoteRowValue(value)}`,
    },
  }),
};

export const COALESCED: Step<{ node: string; page: number; value: string | null }, 'coalesced'> = {
  stop: 'coalesced',
  picture: READ_PICTURE,
  caption: ({ node, page, value }) => ({
    id: 'coalescing.merged',
    headline: `Later, ${value === null ? 'the change' : quoteWord(value)} reaches a page on disk.`,
    detail: `${node} coalesces its redo into the page, in the background. No commit waits for this.`,
    claim: { storedValue: { node, page, value } },
    subject: {
      parts: [`page:${node}`],
      label: 'page on disk: updated',
      phrase: 'a page on disk',
    },
  }),
};
