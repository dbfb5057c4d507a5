import { createStore } from 'zustand/vanilla';
import type { MysqlAccount } from '../../analysis/account/mysql/mysql-account.ts';
import { memoize } from '../../sim/engine/memoize.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** Null outside Compare. The strip and the list read this, so that they load none of MySQL's code. */
export const mysqlAccountStoreOf = memoize((_: RunPlayer) =>
  createStore<MysqlAccount | null>(() => null),
);
