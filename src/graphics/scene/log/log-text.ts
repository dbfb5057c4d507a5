import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import type { LogCopies, LogStop, LogStretch, OwnWrite } from '../../../analysis/log/model.ts';
import { describeFate } from '../../../analysis/wording/fate.ts';
import type { LsnRange } from '../../../sim/aurora/volume/record.ts';
import { capitalize, formatCount, formatNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import { formatLsnRangeWithCount } from '../drawing/quantity-text.ts';
import type { LogLayout } from './log-layout.ts';

export const formatLsns = ({ first, last }: LsnRange): string =>
  formatLsnRangeWithCount(first, last, 1);

/** Tells apart the writes of one word. */
function distinctName({ name, rowLsn }: OwnWrite, { ownWrites, unloggedWord }: LogCopies): string {
  const same = ownWrites.filter((each) => each.name === name);
  const isLatest = unloggedWord?.name !== name && same.every((each) => each.rowLsn <= rowLsn);
  if (isLatest) return same.length > 1 ? `latest ${name}` : name;
  return same.length > 2 ? `${name} at LSN ${rowLsn}` : `earlier ${name}`;
}

/** Returns the wordings of a write's fate, from long to short. */
function fateWordings(name: string, fate: OwnWrite['fate'], wait = '', held = '') {
  const { label, predicate } = describeFate(fate);
  const short = `your ${name}: ${label}`;
  const counted = short + wait + (held && `, ${held}`);
  const long = predicate === label ? counted : `your ${name} ${predicate}${held && ` (${held})`}`;
  return [long, wait ? short + wait : counted, short, `${name} ${label}`];
}

export function ownWriteWordings(own: OwnWrite, copies: LogCopies): readonly string[] {
  const { fate, copyCount, group, waitUs } = own;
  const { tone } = describeFate(fate);
  const wait = waitUs && tone === 'good' ? ` after ${formatSpan(waitUs)}` : '';
  const held = `on ${copyCount} of ${copies.view.groups[group]?.segments.length} copies`;
  const isGone = tone === 'bad' || fate.storage === 'rolled-back';
  return fateWordings(distinctName(own, copies), fate, wait, isGone ? '' : held);
}

export function stopWordings({ lengthUs, lastLsn, cause, caveat }: LogStop): readonly string[] {
  const length = `${formatSpan(lengthUs)}${caveat ? '*' : ''}${lastLsn === Infinity ? ' so far' : ''}`;
  const plain = `writes stopped ${length}`;
  return [cause ? `${plain}: ${cause}` : plain, plain, plain, `stopped ${length}`];
}

export const stopFootnotes = ({ stops }: LogCopies): readonly string[] => [
  ...new Set(stops.flatMap(({ caveat }) => (caveat ? `* ${caveat}` : []))),
];

export const unloggedWordings = ({ unloggedWord: word }: LogCopies): readonly string[] =>
  word ? fateWordings(word.name, word.fate) : [];

/** Describes the picture for screen readers, exports and the table. */
export function describeLog(copies: LogCopies): string {
  const { groups, differences, durability, ownWrites, stops } = copies;
  if (groups.length === 0) return differences.text;
  const tags = [
    unloggedWordings(copies),
    ...ownWrites.map((own) => ownWriteWordings(own, copies)),
    ...stops.map(stopWordings),
  ];
  const sentences = tags.flatMap(([text]) => (text ? `${capitalize(text)}.` : []));
  return [differences.text, ...sentences, durability.text, ...stopFootnotes(copies)].join(' ');
}

function describeOwner({ own, label }: LogStretch): string {
  if (!own) return '';
  const isRollback = own.records[0]?.kind === 'clr';
  const owner = isRollback ? 'rollback' : own.name;
  return ` of your ${owner}${label === owner ? '' : ` (${label})`}`;
}

/** Says what a stretch is, whichever copies have it. */
export function describeStretch(stretch: LogStretch): string {
  const { kind, count, status, waitUs } = stretch;
  if (kind === 'skipped') return 'annulled by recovery, in case the old writer used them';
  const noun = kind === 'older' ? 'older record' : 'record';
  const records = count === null ? `${noun}s` : formatCount(count, noun);
  const state = {
    durable: 'durable',
    pending: 'not durable yet',
    annulled: 'annulled by recovery',
  };
  const wait = waitUs > 0 ? ` after a wait of up to ${formatSpan(waitUs)}` : '';
  return `${records}${describeOwner(stretch)}, ${state[status]}${wait}`;
}

export function describeCell({ cells, kind }: LogStretch, row: number): string {
  const counts = Object.entries(cells[row] ?? {});
  const parts = counts.map(([state, n]) =>
    kind === 'older' ? state : `${state} ${formatNumber(n)}`,
  );
  return parts.join(', ') || 'none';
}

export function describeRecord(
  entry: RedoRecordHistory,
  { view, durableLsn, cells }: LogCopies,
): string {
  const { lsn, group, page, cpl, hasQuorum, annulled } = entry;
  const prefix = `Redo record ${lsn}, group ${group}, page ${page}${cpl ? ', end of its mini-transaction' : ''}`;
  if (annulled) return `${prefix}: annulled by crash recovery.`;
  const segments = view.groups[group]?.segments ?? [];
  const durable =
    lsn <= durableLsn
      ? 'durable'
      : hasQuorum
        ? 'waiting for earlier records to become durable'
        : 'not durable yet';
  return `${prefix}: stored on ${cells.countCopies(entry)} of ${segments.length} copies, ${durable}.`;
}

export function describeLogCursor(layout: LogLayout, row: number, column: number): string {
  const current = layout.columns[column];
  if (current === undefined) return '';
  if (current.kind === 'stretch') {
    const { stretch } = current;
    const text = `LSN ${formatLsns(stretch)}: ${describeStretch(stretch)}.`;
    if (stretch.kind === 'skipped') return text;
    const hint =
      stretch.kind === 'older' ? 'Go back in time for their details.' : 'Select to open.';
    return `${text} ${layout.tracks[row]?.name}: ${describeCell(stretch, row)}. ${hint}`;
  }
  if (current.kind === 'others')
    return `${formatCount(current.count, 'redo record')} of other groups, LSN ${formatLsns(current)}`;
  if (current.kind === 'cancelled')
    return `LSNs ${current.first} to ${current.last} were annulled by crash recovery`;
  const { entry } = current;
  const segment = layout.tracks[row]?.segmentOf(entry.group);
  const segmentText =
    segment && `LSN ${entry.lsn} on ${segment.host}: ${layout.cells.describe(segment, entry)}. `;
  return `${segmentText ?? ''}${describeRecord(entry, layout)}`;
}
