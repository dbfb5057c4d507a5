/** Places the reader's writes in the log, and names what their records write. */

import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { LogRecord, LsnRange } from '../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { excerptOf } from '../../text/changed-part.ts';
import { formatCount } from '../../text/format.ts';
import { quoteWord } from '../../text/word.ts';
import { type RowChange, rowChangeOf } from '../requests/row/row-change.ts';
import type { RowValue } from '../requests/row/row-value.ts';
import type { IndexedWrite } from '../writes/indexed-write.ts';
import { fateOf, rowRecordOf, segmentsHolding, UNSENT_FATE } from '../writes/write-fate.ts';
import type { WriteIndex } from '../writes/write-index.ts';
import type { OwnBlock, OwnWrite, OwnWrites } from './model.ts';

/** Each write takes a column of its own. The reader's latest word is shown besides these. */
const MAX_WRITES = 8;

/** Returns the value that each record gives to a row. A rollback undoes the latest change first. */
function writtenValues(logged: readonly LogRecord[]): ReadonlyMap<Lsn, RowValue> {
  const [values, changes] = [new Map<Lsn, RowValue>(), [] as RowChange[]];
  let undo: readonly LogRecord[] = [];
  for (const record of logged) {
    const { kind, delta, lsn } = record;
    if (kind === 'undo') undo = [record];
    const change = kind === 'data' && rowChangeOf({ logged: [...undo, record] });
    if (change) changes.push(change);
    if (change) values.set(lsn, excerptOf(change.after, change));
    else if (kind === 'clr' && delta.kind !== 'end') {
      const undone = changes.pop();
      values.set(lsn, excerptOf(undone?.before ?? null, undone));
    }
  }
  return values;
}

function quoteIfAlike([first, ...others]: readonly RowValue[]): string | null {
  return typeof first === 'string' && others.every((each) => each === first)
    ? quoteWord(first)
    : null;
}

/** Names the value that some of a block's records write, or else what they do. */
export function labelRecords({ records, values }: OwnBlock, { first, last }: LsnRange): string {
  const shown = records.filter(({ lsn }) => first <= lsn && lsn <= last);
  const written = shown.flatMap(({ lsn }) => (values.has(lsn) ? [values.get(lsn) ?? null] : []));
  const kind = shown.at(-1)?.kind;
  const value = quoteIfAlike(written);
  if (value || kind === 'clr') return value ?? 'rollback';
  if (written.length === 0) return kind === 'commit' ? 'commit' : 'undo entry';
  return written.some((each) => each !== null) ? formatCount(written.length, 'change') : 'delete';
}

/** Returns a record with its neighbors in the log, on the same side of a rollback's start. */
function neighborsOf(logged: readonly LogRecord[], record: LogRecord): readonly LogRecord[] {
  const side = logged.filter(
    ({ group, kind }) => group === record.group && (kind === 'clr') === (record.kind === 'clr'),
  );
  const at = side.indexOf(record);
  return side.filter(({ lsn }, k) => lsn - record.lsn === k - at);
}

/** The user's own pause between the statements of a transaction is not a wait. */
const waitUsOf = ({ attempts, text, sinceUs, repliedAt }: IndexedWrite): Micros =>
  repliedAt && attempts.last?.query.text === text ? repliedAt.timeUs - sinceUs : 0;

/** `view` and `world` must be of the index's moment. `word` is the reader's latest one by then. */
export function readOwnWrites(
  index: WriteIndex,
  view: ClusterView,
  world: World,
  word: { readonly word: string; readonly statement: Statement } | undefined,
): OwnWrites {
  const wordWrite = word && index.find(word.statement);
  const place = (write: IndexedWrite): OwnWrite | [] => {
    const [{ logged }, row] = [write, rowRecordOf(write)];
    if (!row) return [];
    const [values, change] = [writtenValues(logged), rowChangeOf(write) ?? undefined];
    const changes = logged.filter(({ kind, lsn }) => kind === 'data' && values.has(lsn));
    const name = quoteIfAlike(changes.map(({ lsn }) => values.get(lsn) ?? null)) ?? 'write';
    const blockAround = (record: LogRecord): OwnBlock => {
      const [{ group, lsn }, records] = [record, neighborsOf(logged, record)];
      const [first, last] = [records[0]?.lsn ?? lsn, records.at(-1)?.lsn ?? lsn];
      const progress = write.groups.find(({ id }) => id === group);
      return { name, group, first, last, records, values, change, progress };
    };
    const rollback = logged.find(({ kind }) => kind === 'clr');
    return {
      ...{ name, group: row.group, rowLsn: row.lsn, isWord: write === wordWrite },
      fate: fateOf(write, world),
      copyCount: segmentsHolding(write, view).length,
      waitUs: waitUsOf(write),
      block: blockAround(row),
      rollback: rollback && blockAround(rollback),
    };
  };
  const shown = index.own
    .filter(rowRecordOf)
    .reverse()
    .filter((write, k) => k < MAX_WRITES || write === wordWrite);
  const isUnlogged = word && !(wordWrite && rowRecordOf(wordWrite));
  return {
    ownWrites: shown.flatMap(place),
    unloggedWord: isUnlogged
      ? { name: quoteWord(word.word), fate: wordWrite ? fateOf(wordWrite, world) : UNSENT_FATE }
      : null,
  };
}
