/** A storage node fetches the records that it missed from a peer. */

import { capitalize, plural } from '../../../text/format.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import { partsOf } from '../../../text/subject.ts';
import type { Step } from './step.ts';

export const CATCHING_UP: Step<{ nodes: readonly string[] }, 'gaps'> = {
  stop: 'gaps',
  caption: ({ nodes }) => ({
    id: 'cluster.catching-up',
    headline: `${capitalize(formatNodesWithVerb(nodes))} catching up by gossip.`,
    detail: `${plural(nodes.length, 'It', 'Each')} asks a peer for any redo records that it missed.`,
    claim: { up: nodes },
    subject: {
      parts: [...partsOf('log', nodes), 'messages:gossip'],
      label: 'log that is behind',
      phrase: 'catching up',
    },
  }),
};

export const GOSSIP_SENT: Step<{ from: string; to: string; hasPages?: boolean }, 'filling'> = {
  stop: 'filling',
  caption: ({ from, to, hasPages }) => ({
    id: 'cluster.gossip-sent',
    headline: `${from} sends ${to} the ${hasPages ? 'changes' : 'redo records'} that it missed.`,
    detail: hasPages
      ? `${from} has applied the older records to its pages, so it sends the pages.`
      : 'Storage nodes repair each other, without the writer.',
    claim: { gossipSent: { from, to } },
    subject: {
      parts: [`gap:${to}`, `log:${from}`, 'messages:gossip'],
      label: `the gap in ${to}’s log`,
      phrase: `${from} sends ${to}`,
    },
  }),
};

export const GAP_FILLED: Step<{ nodes: readonly string[] }, 'filled'> = {
  stop: 'filled',
  caption: ({ nodes }) => ({
    id: 'cluster.gap-filled',
    headline: 'Gossip has filled the gap.',
    detail: 'Storage nodes compare their logs, and copy what is missing.',
    claim: { hasFilledGap: true },
    subject: {
      parts: [...partsOf('gap', nodes), 'messages:gossip'],
      label: 'records from a peer',
      phrase: 'the gap',
    },
  }),
};
