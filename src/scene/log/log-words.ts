import { min } from 'd3';
import type { LogEntry } from '../../history/log-history.ts';
import { recoveringIn } from '../../things/machines.ts';
import { copiesOf } from '../../things/words.ts';
import type { LogPlan } from './plan.ts';
import { cellStateOf, recordAtWords } from './rows.ts';

/** What the log says first: how far it is safe, and who has all of that. */
export function safeWords({ safe, groups, view, look }: LogPlan): string {
  if (groups.length === 0) return `PG ${look.group} does not exist yet.`;
  if (safe === null) {
    const id = recoveringIn(view)?.id;
    return `${id === 'W' ? 'The writer' : id} has to ask the copies what is safe.`;
  }
  const count = min(safe.copies, ({ length }) => length) ?? 0;
  const have = `${copiesOf(count)} ${count === 1 ? 'has' : 'have'}`;
  if (view.groups.length === 1) return `Safe up to ${safe.lsn}: ${have} all of it.`;
  if (groups.length === 1)
    return `Safe up to ${safe.lsn}: ${have} all of PG ${groups[0]?.id}’s part.`;
  const isAlike = safe.copies.every(({ length }) => length === count);
  return `Safe up to ${safe.lsn}: ${isAlike ? '' : 'at least '}${have} each group’s part.`;
}

/** A record and who has it, in a sentence. */
export function recordWords(entry: LogEntry, { view }: LogPlan): string {
  const { lsn, group, page, cpl, volumeUs, durableUs, annulled } = entry;
  const of = `Record ${lsn}, PG ${group}, page ${page}${cpl ? ', end of its mini-transaction' : ''}`;
  if (annulled) return `${of}: cancelled by recovery.`;
  const copies = view.groups[group]?.segments ?? [];
  const has = copies.filter((copy) =>
    ['stored', 'acknowledged'].includes(cellStateOf(copy, entry)),
  );
  const durable =
    volumeUs !== null ? 'durable' : durableUs !== null ? 'durable in its group' : 'not durable yet';
  return `${of}: ${has.length} of ${copies.length} copies have it, ${durable}.`;
}

/** What stands under the cursor, in words. */
export function cursorWords(plan: LogPlan, row: number, column: number): string {
  const at = plan.columns[column];
  if (at === undefined) return '';
  if (at.kind === 'others') return `${at.count} records of other groups, ${at.first} to ${at.last}`;
  if (at.kind === 'cancelled') return `LSNs ${at.first} to ${at.last} were cancelled by recovery`;
  const { entry } = at;
  const segment = plan.rulers[row]?.segmentOf(entry.group);
  const here =
    segment && `Record ${entry.lsn}, ${segment.host}: ${recordAtWords(segment, entry)}. `;
  return `${here ?? ''}${recordWords(entry, plan)}`;
}
