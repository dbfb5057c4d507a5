/** Aurora replaces a storage node that stays down (SIGMOD'17 §2.2, SIGMOD'18 §4.1). */

import { REPAIR_START } from '../../../text/caveat-wordings.ts';
import { capitalize, formatList, plural, spellCount } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import { formatSeconds } from '../../../text/time.ts';
import type { Step } from './step.ts';

/** Each segment moves from a failed node to a spare one. */
type Repairs = readonly { readonly from: string; readonly to: string }[];

const MAX_NAMES = 3;

export const nameAll = (ids: readonly string[], noun = 'node'): string =>
  ids.length > MAX_NAMES ? spellCount(ids.length, noun) : formatList(ids);

/** The subject of a repair, or of the wait for it. */
export const repairSubject = (nodes: readonly string[], label = '') => ({
  parts: [...partsOf('machine', nodes), 'messages:gossip'] as const,
  label,
});

export function nodesOfRepairs(repairs: Repairs) {
  const distinct = (side: 'from' | 'to') => [...new Set(repairs.map((each) => each[side]))].sort();
  return { old: distinct('from'), spares: distinct('to') };
}

export function describeReplaced(repairs: Repairs): string {
  const { old, spares } = nodesOfRepairs(repairs);
  return `${nameAll(spares)} ${plural(spares.length, 'has', 'have')} replaced ${nameAll(old)}`;
}

export function describeReplacing(repairs: Repairs): string {
  const { old, spares } = nodesOfRepairs(repairs);
  return `${nameAll(spares)} ${plural(spares.length, 'is', 'are')} taking over from ${nameAll(old)}`;
}

export const SUSPECTING: Step<
  { nodes: readonly string[]; intervalUs: number; checksNodes?: boolean | undefined },
  'suspecting'
> = {
  stop: 'suspecting',
  caption: ({ nodes, intervalUs, checksNodes }) => ({
    id: 'repair.waiting',
    headline: `Aurora waits to be sure that ${nameAll(nodes)} ${plural(nodes.length, 'is', 'are')} gone.`,
    detail: `Most failures are brief. ${capitalize(REPAIR_START)}, after ${checksNodes ? `at least ${formatSeconds(intervalUs)} of silence` : `checks that are ${formatSeconds(intervalUs)} apart`}, which is our choice and not AWS’s figure.`,
    claim: { isControlPlaneUp: true },
    subject: repairSubject(nodes, 'still no reply'),
  }),
};

export const COPYING: Step<{ repairs: Repairs; isSingle: boolean }, 'copying'> = {
  stop: 'copying',
  caption({ repairs, isSingle }) {
    const { spares } = nodesOfRepairs(repairs);
    return {
      id: 'repair.copying',
      headline: isSingle ? `${describeReplacing(repairs)}.` : 'Spare nodes take over.',
      detail: `${isSingle ? 'This' : 'Each'} spare node copies the data from a healthy one.`,
      claim: { up: spares },
      subject: repairSubject(spares, 'a spare gets a new copy'),
    };
  },
};

export const REPLACED: Step<{ repairs: Repairs; left: number; writesOk: boolean }, 'replaced'> = {
  stop: 'replaced',
  caption: ({ repairs, left, writesOk }) => ({
    id: 'repair.done',
    headline: `${capitalize(describeReplaced(repairs))}.`,
    detail: `That makes ${spellCount(left, 'live copy', 'live copies')}, ${writesOk ? 'enough' : 'too few'} to write.`,
    claim: { liveSegments: left },
    subject: repairSubject(nodesOfRepairs(repairs).spares, 'a complete new copy'),
  }),
};
