/**
 * Finds the user's latest word or statement at the playhead, which the workbench's views keep in
 * view while the workload goes on. It follows from the run, so links, Undo and seeking need no state
 * for it, except the user's return to the workload.
 */

import type { KeptRequest } from '../../analysis/cluster/options.ts';
import { groupOfPage, latestPages } from '../../analysis/requests/row/latest-page.ts';
import { findRowPage, isRowStatement, locateRow } from '../../analysis/requests/row/locate-row.ts';
import { type RowChange, rowChangeOf } from '../../analysis/requests/row/row-change.ts';
import {
  type RowAddress,
  type RowValue,
  valueInPage,
} from '../../analysis/requests/row/row-value.ts';
import {
  followTypedScript,
  isTypedScript,
  startTypedScript,
  type TypedScript,
} from '../../analysis/requests/row/typed-script.ts';
import type { WriteLifecycle } from '../../analysis/requests/write/write-lifecycle.ts';
import { fateOf, isKept } from '../../analysis/writes/write-fate.ts';
import { createMemo, memoize } from '../../base/memoize.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { troubledGroupId } from '../../status/cluster/status-group.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { RequestHistory } from '../stepper/request-history.ts';

export interface OwnStatement extends KeptRequest {
  readonly statement: Statement;
  /** The row's latest value, if that is no longer the one that `change` wrote. */
  readonly laterValue: RowValue | undefined;
  /** True if storage has kept `change`, so that a later write explains `laterValue`. */
  readonly isOverwritten: boolean;
  /** Null while the client waits. */
  readonly endedAt: Position | null;
}

/** Returns the protection group that stores the statement's row, unless a group is in trouble. */
export function groupOfOwn(view: ClusterView, own: OwnStatement | null): GroupId | null {
  const page = own?.row?.page;
  if (page === undefined || troubledGroupId(view) !== null) return null;
  return groupOfPage({ view }, page)?.id ?? null;
}

const TYPED_SCRIPT = {
  start: startTypedScript,
  follow: followTypedScript,
  isFinished: ({ isFinished }: TypedScript) => isFinished,
};

/** The number of earlier scripts in which to look for the write that a SELECT reads back. */
const MAX_SCRIPTS = 8;

export class OwnStatementReader {
  readonly #player: RunPlayer;
  readonly #historyFrom = memoize(
    (start: AuroraEvent) => new RequestHistory(this.#player, TYPED_SCRIPT, start.count),
  );
  readonly #memo = createMemo<OwnStatement | null>();

  constructor(player: RunPlayer) {
    this.#player = player;
  }

  /** Returns the same object until an event changes the cluster. */
  current(): OwnStatement | null {
    const view = this.#player.view();
    return this.#memo([view], () => this.#find(view));
  }

  /** Yields the user's scripts as of the playhead, latest first. */
  *#scripts(): Iterable<TypedScript> {
    const player = this.#player;
    const now = player.position();
    const submitted = player
      .run()
      .interventions.filter(({ at, act }) => isTypedScript(act) && comparePositions(at, now) < 0);
    for (const { act } of submitted.slice(-MAX_SCRIPTS).reverse()) {
      const script = this.#historyOf(act)?.current();
      if (script) yield script;
    }
  }

  /** An earlier act can renumber the script's events, so each history belongs to its first event. */
  #historyOf(act: Act): RequestHistory<TypedScript> | null {
    const start = this.#player
      .landmarks()
      .findLast(
        ({ envelope }) =>
          envelope.type === 'INTERVENTION' && envelope.message.intervention.act === act,
      );
    return start ? this.#historyFrom(start) : null;
  }

  /** A page can split after the write, so the row is looked up again. */
  #changeOf(write: WriteLifecycle | null, view: ClusterView): RowChange | null {
    const change = write && rowChangeOf(write);
    if (!change) return null;
    const page = this.#player.inspect((world) =>
      findRowPage(world, view, write.statement, change.key),
    );
    return { ...change, page: page ?? change.page };
  }

  #laterValue(change: RowChange | null, view: ClusterView): RowValue | undefined {
    if (!change) return undefined;
    const page = this.#player.inspect((world) => latestPages(view, world)(change.page));
    const value = page && valueInPage(page, change);
    return value === change.after ? undefined : value;
  }

  #isKept(change: RowChange | null): boolean {
    const write =
      change && this.#player.writes().own.find(({ records }) => records.includes(change.lsn));
    return !!write && this.#player.inspect((world) => isKept(fateOf(write, world)));
  }

  #readBack(row: RowAddress, view: ClusterView): Pick<OwnStatement, 'write' | 'change'> {
    for (const { write } of this.#scripts()) {
      const change = this.#changeOf(write, view);
      if (change?.page === row.page && change.key === row.key) return { write, change };
    }
    return { write: null, change: null };
  }

  #find(view: ClusterView): OwnStatement | null {
    for (const { write, select, endedAt } of this.#scripts()) {
      const statement = (select ?? write)?.statement;
      if (!statement || !isRowStatement(statement)) continue;
      const named = this.#player.inspect((world) => locateRow(world, view, statement));
      const written = select
        ? named && this.#readBack(named, view)
        : { write, change: this.#changeOf(write, view) };
      const change = written?.change ?? null;
      const laterValue = this.#laterValue(change, view);
      return {
        statement,
        row: change ?? named,
        write: written?.write ?? null,
        change,
        select,
        laterValue,
        isOverwritten: laterValue !== undefined && this.#isKept(change),
        endedAt,
      };
    }
    return null;
  }
}
