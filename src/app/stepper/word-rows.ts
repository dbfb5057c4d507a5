/** Chooses the rows that the reader's statements can go to. */
import { rowsInGroup, type TableRow } from '../../analysis/requests/row/group-rows.ts';
import { ORDER_IDS, orderRow, type WordRow } from '../../lessons/captions/stepper/word-acts.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** Each row may be tried in a copy of the simulation. */
const MAX_ROWS = 12;

const rowsOf = (player: RunPlayer, group: GroupId): readonly TableRow[] => [
  ...rowsInGroup({ view: player.view(), inspect: (read) => player.inspect(read) }, group),
];

export const readableRows = (player: RunPlayer, group: GroupId): readonly TableRow[] =>
  rowsOf(player, group).slice(0, MAX_ROWS);

/** Returns rows of the group that the word would change, or the usual orders if no group is picked. */
export const writableRows = (
  player: RunPlayer,
  group: GroupId | null,
  word: string,
): readonly WordRow[] =>
  group === null
    ? ORDER_IDS.map(orderRow)
    : rowsOf(player, group)
        .filter((row): row is WordRow => !!row.text && row.text.value !== word)
        .slice(0, MAX_ROWS);
