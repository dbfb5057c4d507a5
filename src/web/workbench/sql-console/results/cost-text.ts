import type { StatementCost } from '../../../../analysis/history/cost/statement-cost.ts';
import { formatCount, formatList, formatNumber, plural } from '../../../../text/format.ts';

/** A longer list of groups would not fit on the line. */
const MAX_NAMED_GROUPS = 3;

function groupsText(groups: readonly number[]): string {
  if (groups.length > MAX_NAMED_GROUPS) return formatCount(groups.length, 'protection group');
  return `${plural(groups.length, 'protection group')} ${formatList(groups.map(String))}`;
}

const redoText = ({ records, bytes, groupsWritten }: StatementCost): string =>
  `${formatCount(records, 'redo record')} (${formatCount(bytes, 'byte')}) sent to ${groupsText(groupsWritten)}`;

function pagesText(cost: StatementCost): string {
  const { pagesFromCache, pagesFromStorage, pagesReconstructed, groupsRead } = cost;
  const cached = `${formatCount(pagesFromCache, 'page')} from the buffer cache`;
  if (pagesFromStorage === 0) return `${cached}, none from storage`;
  const rebuilt =
    pagesReconstructed > 0 ? ` (${formatNumber(pagesReconstructed)} reconstructed)` : '';
  return `${cached}, ${formatNumber(pagesFromStorage)} from storage${rebuilt} in ${groupsText(groupsRead)}`;
}

/** Says what a statement cost in storage. */
export function costText(cost: StatementCost): string {
  const { records, pagesFromCache, pagesFromStorage, cacheCapacity } = cost;
  const pages = pagesFromCache + pagesFromStorage;
  const parts = [records > 0 && redoText(cost), pages > 0 && pagesText(cost)].filter(Boolean);
  const overflow =
    pages > cacheCapacity
      ? ` These ${formatNumber(pages)} pages exceed the ${formatNumber(cacheCapacity)}-page cache.`
      : '';
  return `Simulated cost: ${parts.join('; ') || 'no redo sent, no pages read'}.${overflow}`;
}

/** Like `costText`, but says only how much redo a write sent. */
export const briefCostText = (cost: StatementCost): string =>
  cost.records > 0
    ? `Simulated cost: ${formatCount(cost.records, 'redo record')}, ${formatCount(cost.bytes, 'byte')}.`
    : costText(cost);
