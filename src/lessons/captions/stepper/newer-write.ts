/** Explains a read that returns something older than the writer's page beside it. */
import { locateRow } from '../../../analysis/requests/row/locate-row.ts';
import { type RowValue, valueInRow } from '../../../analysis/requests/row/row-value.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { nameWord } from '../library/write.ts';
import { hasNoteSince } from './read-verdict.ts';
import type { ReadMoment } from './step-moment.ts';

const writersPage = ({ inspect }: ReadMoment, no: PageNo) =>
  inspect((world) => peekPage(getCurrentWriter(world).context.db.cache, no));

/** True if the writer has changed the requested page beyond the read point. */
export function hasNewerPage(moment: ReadMoment): boolean {
  const read = moment.request.page?.shown;
  return !!read && (writersPage(moment, read.page)?.lsn ?? 0) > read.readPoint;
}

/** Returns null unless the writer has another value in the row than the one that was read. */
export function explainOlderValue(moment: ReadMoment, value: RowValue): string | null {
  const { view, request, inspect, isTyped } = moment;
  const { select } = request;
  const address = select && inspect((world) => locateRow(world, view, select.statement));
  const body = address && writersPage(moment, address.page)?.body;
  const row = body?.kind === 'leaf' && body.rows.find(({ key }) => key === address?.key);
  if (!select || !address || !row) return null;
  const newer = valueInRow(row, address);
  if (newer === value) return null;
  const cameFirst =
    view.transactions.some(({ txn }) => txn === row.txn) ||
    hasNoteSince(
      moment,
      select.sinceUs,
      (note) => note.type === 'commit-returned' && note.txn === row.txn,
    );
  if (cameFirst) return `The read came first: ${nameWord(newer)} was not committed when it began.`;
  // A typed SELECT may filter the row out, or read from its transaction's snapshot.
  return isTyped || select.instance === view.endpoint.writer
    ? null
    : `${select.instance} had not applied ${nameWord(newer)} yet. That is replica lag.`;
}
