import { createStore } from 'zustand/vanilla';
import type { MysqlAccount } from '../../analysis/account/mysql/mysql-account.ts';
import { memoize } from '../../base/memoize.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';

/** Null outside Compare. The strip and the list read this, so that they load none of MySQL's code. */
export const mysqlAccountStoreOf = memoize((_: ReadonlyPlayer) =>
  createStore<MysqlAccount | null>(() => null),
);

/** In Compare, `find` resolves to the times at which MySQL's writes resume, for a replay to stop there. */
export const mysqlStopsOf = memoize(
  (
    _: ReadonlyPlayer,
  ): { find?: ((untilUs: Micros) => Promise<readonly Micros[]>) | undefined } => ({}),
);
