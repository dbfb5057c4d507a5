import type { MysqlShortcut } from '../../../../analysis/requests/cost/mysql-shortcut.ts';
import type { StatementCost } from '../../../../analysis/requests/cost/statement-cost.ts';
import { formatKilobytes } from '../../../../graphics/scene/drawing/quantity-text.ts';
import {
  formatCount,
  formatList,
  formatNumber,
  plural,
  spellNumber,
} from '../../../../text/format.ts';

/** A longer list of groups would not fit on the line. */
const MAX_NAMED_GROUPS = 3;

function groupsText(groups: readonly number[]): string {
  if (groups.length > MAX_NAMED_GROUPS) return formatCount(groups.length, 'protection group');
  return `${plural(groups.length, 'protection group')} ${formatList(groups.map(String))}`;
}

const bytesText = ({ bytes, copies, bytesOfAllCopies }: StatementCost): string =>
  `${formatCount(bytes, 'byte')} (${formatKilobytes(bytesOfAllCopies)} for ${formatList(copies.map(spellNumber), 'disjunction')} copies)`;

const redoText = (cost: StatementCost): string =>
  `${formatCount(cost.records, 'redo record')}, ${bytesText(cost)}, sent to ${groupsText(cost.groupsWritten)}`;

function pagesText(cost: StatementCost): string {
  const { pagesFromCache, pagesFromStorage, pagesReconstructed, groupsRead } = cost;
  const cached = `${formatCount(pagesFromCache, 'page')} from the buffer cache`;
  if (pagesFromStorage === 0) return `${cached}, none from storage`;
  const rebuilt =
    pagesReconstructed > 0 ? ` (${formatNumber(pagesReconstructed)} reconstructed)` : '';
  return `${cached}, ${formatNumber(pagesFromStorage)} from storage${rebuilt} in ${groupsText(groupsRead)}`;
}

const exceedsCache = (cost: StatementCost): boolean =>
  cost.pagesFromCache + cost.pagesFromStorage > cost.cacheCapacity;

const headingOf = (statementCount: number): string =>
  statementCount > 1 ? `Simulated cost of ${statementCount} statements` : 'Simulated cost';

/** Says what the statements of one submission cost in storage. */
export function costText(cost: StatementCost, statementCount = 1): string {
  const { records, pagesFromCache, pagesFromStorage, cacheCapacity } = cost;
  const pages = pagesFromCache + pagesFromStorage;
  const parts = [records > 0 && redoText(cost), pages > 0 && pagesText(cost)].filter(Boolean);
  const overflow = exceedsCache(cost)
    ? ` These ${formatNumber(pages)} pages exceed the ${formatNumber(cacheCapacity)}-page cache.`
    : '';
  return `${headingOf(statementCount)}: ${parts.join('; ') || 'no redo sent, no pages read'}.${overflow}`;
}

const SHORTCUT_TEXTS: Readonly<Record<MysqlShortcut, string>> = {
  'min-max': 'MySQL would read one row for a MIN or MAX of the primary key.',
  'backward-scan': 'MySQL would start at the last row, and stop at the LIMIT.',
};
const SCAN_CAVEAT = 'MySQL would keep frequently used pages cached.';

/** Says where MySQL's cost would differ, or returns an empty string. */
export function mysqlDifferenceText(
  cost: StatementCost,
  shortcuts: readonly MysqlShortcut[] = [],
): string {
  if (shortcuts.length === 0) return exceedsCache(cost) ? SCAN_CAVEAT : '';
  return [...new Set(shortcuts)].map((each) => SHORTCUT_TEXTS[each]).join(' ');
}

/** Like `costText`, but says only how much redo a write sent. */
export const briefCostText = (cost: StatementCost, statementCount = 1): string =>
  cost.records > 0
    ? `${headingOf(statementCount)}: ${formatCount(cost.records, 'redo record')}, ${bytesText(cost)}.`
    : costText(cost, statementCount);
