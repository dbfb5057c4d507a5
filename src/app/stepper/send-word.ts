/** Chooses a moment and a row for the reader's word, and sends its UPDATE. */

import { positionOf } from '../../analysis/events/step.ts';
import { latestPages } from '../../analysis/requests/row/latest-page.ts';
import { locateRow } from '../../analysis/requests/row/locate-row.ts';
import { rowChangeOf } from '../../analysis/requests/row/row-change.ts';
import { valueInPage } from '../../analysis/requests/row/row-value.ts';
import {
  followWrite,
  startWrite,
  type WriteLifecycle,
} from '../../analysis/requests/write/write-lifecycle.ts';
import { type WordRow, writeRowAct } from '../../lessons/captions/stepper/word-acts.ts';
import { writtenWords } from '../../scenario/acts/written-words.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act, SqlAct } from '../../sim/aurora/intervention.ts';
import { isCommitEvent } from '../../sim/aurora/narration/key-events.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { comparePositions, millis, type Position } from '../../sim/engine/time.ts';
import { cleanWord } from '../../text/word.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { chooseReplica } from './choose-replica.ts';
import { eventsAhead, type SearchResult, scaled, sendQuery } from './find-request.ts';
import { idleSession, pendingKeys } from './sessions.ts';
import { writableRows } from './word-rows.ts';

/** At the default speed, a write takes less than this, even if it must fetch its page. */
const QUIET_US = millis(3);
const MAX_WAIT_US = millis(20);
const MAX_FAILOVER_US = millis(30_000);

/** Returns the reader's latest word. */
export function wordInRun({ interventions }: Run): string | null {
  const word = writtenWords(interventions).at(-1)?.word;
  return word ? cleanWord(word) : null;
}

/** Returns the start of the next long pause in the workload's writes, or else of the longest. */
function findQuietMoment(player: RunPlayer): Position {
  let from = player.position();
  let best = { from, lengthUs: 0 };
  for (const event of eventsAhead(player, MAX_WAIT_US)) {
    const lengthUs = event.timeUs - from.timeUs;
    if (lengthUs > QUIET_US) return from;
    if (lengthUs > best.lengthUs) best = { from, lengthUs };
    if (startWrite(event) || isCommitEvent(event)) from = positionOf(event);
  }
  return best.from;
}

/** Runs the UPDATE in a copy of the simulation, until it changes its row or ends. */
function tryWrite(
  player: RunPlayer,
  row: WordRow,
  word: string,
  spanUs = scaled(player, QUIET_US),
): WriteLifecycle | null {
  const session = idleSession(player);
  let write: WriteLifecycle | null = null;
  for (const event of eventsAhead(player, spanUs, { ...writeRowAct(row, word), session })) {
    const next: WriteLifecycle | null = write ? followWrite(write, event) : startWrite(event);
    if (next?.session === session) write = next;
    if (write && (write.reply || rowChangeOf(write))) break;
  }
  return write;
}

const keyOf = ({ where }: WordRow) => where[0].value;

function rowExists(player: RunPlayer, row: WordRow): boolean {
  const [view, [update]] = [player.view(), writeRowAct(row, '').statements];
  return player.inspect((world) => {
    const address = update && locateRow(world, view, update);
    const page = address && latestPages(view, world)(address.page);
    return !!page && valueInPage(page, address) !== null;
  });
}

/**
 * Chooses a row that the word changes, if possible on a page that the replica has not cached. A
 * storage node must then reconstruct the page for the read-back. The rows in `preferred` come first,
 * whether they are cached or not. The trials only rank the rows: one that exists is never ruled out.
 */
function chooseRow(
  player: RunPlayer,
  word: string,
  group: GroupId | null,
  preferred: readonly WordRow[],
): WordRow | undefined {
  const replica = chooseReplica(player);
  const suits = (row: WordRow, page: number): boolean =>
    preferred.includes(row) || !replica?.cache.some((each) => each.page === page);
  const pending = pendingKeys(player);
  const written: readonly unknown[] = writtenWords(player.run().interventions)
    .filter((each) => each.word === word && comparePositions(each.update.at, player.position()) < 0)
    .map(({ id }) => id);
  const usable: WordRow[] = [];
  const rows = [...preferred, ...writableRows(player, group, word)];
  for (const row of rows) {
    if (pending.includes(keyOf(row))) continue;
    const write = tryWrite(player, row, word);
    const change = write && rowChangeOf(write);
    if (change && suits(row, change.page)) return row;
    if (!write?.reply) usable.push(row);
  }
  // Without a writer, only a longer trial shows whether the row already has the word. If no writer
  // comes at all, the best guess is a row to which the reader has not written it.
  const changing = usable
    .sort((a, b) => Number(written.includes(keyOf(a))) - Number(written.includes(keyOf(b))))
    .find((row) => tryWrite(player, row, word, MAX_FAILOVER_US)?.reply?.problem !== null);
  // The steps then show that the UPDATE waits for a lock, fails or changes nothing.
  return changing ?? rows.find((row) => rowExists(player, row));
}

/** Returns the acts that write the word to a row, or null if there is no such row. */
export function chooseWordActs(
  player: RunPlayer,
  word: string,
  group: GroupId | null,
  preferred: readonly WordRow[] = [],
): { readonly reservation: Act; readonly update: SqlAct } | null {
  const row = chooseRow(player, word, group, preferred);
  if (!row) return null;
  // The act also marks the UPDATE as a word's. It takes only small integers, like the workload's keys.
  const id = /^\d{1,6}$/.test(`${keyOf(row)}`) ? Number(keyOf(row)) : 0;
  return { reservation: { op: 'reserve-row', id }, update: writeRowAct(row, word) };
}

/**
 * Moves to the arrival of the reader's UPDATE. Returns `no-row` if there is no row to write the word to,
 * and `none` if the run has reached its limit of actions.
 */
export async function sendWord(
  player: RunPlayer,
  word: string,
  group: GroupId | null,
): Promise<SearchResult | 'no-row'> {
  player.seek(findQuietMoment(player));
  if (!(await player.settled())) return 'canceled';
  const acts = chooseWordActs(player, word, group);
  if (!acts) return 'no-row';
  const run = player.run();
  const later = run.interventions.filter(({ at }) => comparePositions(at, player.position()) > 0);
  // A scripted run keeps its faults, but the reader's earlier attempt is replaced.
  const script = wordInRun(run) ? [] : later;
  return sendQuery(player, acts.update, [acts.reservation], script);
}
