import type { StatementCost } from '../../analysis/history/cost/statement-cost.ts';
import { formatCount, formatList, formatNumber } from '../../text/format.ts';

/** A longer list of groups would not fit on the line. */
const MAX_NAMED_GROUPS = 3;

function groupsText(groups: readonly number[]): string {
  if (groups.length > MAX_NAMED_GROUPS) return formatCount(groups.length, 'protection group');
  return `protection group${groups.length > 1 ? 's' : ''} ${formatList(groups.map(String))}`;
}

const redoText = ({ records, bytes, groupsWritten }: StatementCost): string =>
  records === 0
    ? 'no redo sent'
    : `${formatCount(records, 'redo record')} (${formatCount(bytes, 'byte')}) sent to ${groupsText(groupsWritten)}`;

function pagesText(cost: StatementCost): string {
  const { pagesFromCache, pagesFromStorage, pagesReconstructed, groupsRead } = cost;
  if (pagesFromCache + pagesFromStorage === 0) return 'no pages read';
  const cached = `${formatCount(pagesFromCache, 'page')} from the buffer cache`;
  if (pagesFromStorage === 0) return `${cached}, none from storage`;
  const rebuilt =
    pagesReconstructed > 0 ? `; ${formatNumber(pagesReconstructed)} reconstructed` : '';
  return `${cached}, ${formatNumber(pagesFromStorage)} from storage (${groupsText(groupsRead)}${rebuilt})`;
}

/** Says what a statement cost in storage. */
export function costText(cost: StatementCost): string {
  const { pagesFromCache, pagesFromStorage, cacheCapacity } = cost;
  const pages = pagesFromCache + pagesFromStorage;
  const overflow =
    cacheCapacity > 0 && pages > cacheCapacity
      ? ` These ${formatNumber(pages)} pages exceed the cache, which holds ${formatNumber(cacheCapacity)}.`
      : '';
  return `Simulated cost: ${redoText(cost)}; ${pagesText(cost)}.${overflow}`;
}
