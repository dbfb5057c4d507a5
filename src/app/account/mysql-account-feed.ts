import type { Account } from '../../analysis/account/account.ts';
import { compareOnBoth } from '../../analysis/account/mysql/compare-both.ts';
import { type MysqlAccount, mysqlAccountOf } from '../../analysis/account/mysql/mysql-account.ts';
import { withAllActions } from '../../scenario/acts/left-out.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import {
  createOriginalMysqlRun,
  type MirroredMysqlRun,
  mirroredRunOf,
} from '../compare/mysql-run.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { type AccountState, accountFeedOf } from './account-feed.ts';
import { mysqlAccountStoreOf, mysqlStopsOf } from './mysql-account-store.ts';

/** While MySQL's simulation catches up with the account, its progress is shown this often. */
const PROGRESS_INTERVAL_MS = 250;

/** Adds MySQL's account of the original run, whose simulation must have reached the same time. */
function withOriginal(
  mysql: MysqlAccount,
  { account, original }: AccountState,
  { clients }: MirroredMysqlRun,
  run: Run,
): MysqlAccount {
  if (!account || !original || !clients) return mysql;
  const withAction = mysqlAccountOf(clients, original, withAllActions(run), mysql.untilUs);
  const isComplete = mysql.untilUs === account.untilUs;
  const comparison = isComplete ? compareOnBoth([account, original], [mysql, withAction]) : null;
  return { ...mysql, original: withAction, comparison };
}

const reachedUs = ({ clients, timeline }: MirroredMysqlRun): Micros =>
  clients && timeline ? timeline.edge.timeUs : 0;

async function findResumptions(mirrored: MirroredMysqlRun, untilUs: Micros): Promise<Micros[]> {
  await mirrored.reach(untilUs);
  const outages = mirrored.clients?.writes.outagesUntil(endOfInstant(untilUs)) ?? [];
  return outages.flatMap(({ toUs, isOpen }) => (isOpen ? [] : toUs));
}

/** Keeps MySQL's account in step with Aurora's, until the returned function is called. */
export function publishMysqlAccount(handle: PlayerHandle): () => void {
  const { player, frames } = handle;
  const [mirrored, withAll, feed, store] = [
    mirroredRunOf(handle),
    createOriginalMysqlRun(handle),
    accountFeedOf(handle).state,
    mysqlAccountStoreOf(player),
  ];
  let source: Account | null = null;
  let dueMs = 0;
  let stopOriginal: (() => void) | null = null;
  const publish = (): void => {
    const { account, original } = feed.getState();
    const run = player.run();
    // Raw records have no clients.
    if (!account || !mirrored.timeline || run.scenario.config.source === 'records') {
      source = null;
      store.setState(null, true);
      return;
    }
    const { clients } = mirrored;
    if (!clients) return;
    const simulations = original ? [mirrored, withAll] : [mirrored];
    const untilUs = Math.min(account.untilUs, ...simulations.map(reachedUs));
    const canWait =
      untilUs === store.getState()?.untilUs || (untilUs < account.untilUs && frames.now() < dueMs);
    if (account === source && canWait) return;
    source = account;
    dueMs = frames.now() + PROGRESS_INTERVAL_MS;
    const mysql = mysqlAccountOf(clients, account, run, untilUs);
    store.setState(withOriginal(mysql, feed.getState(), withAll, run), true);
  };
  /** The original is simulated only during a comparison. */
  const update = (): void => {
    if (player.run().leftOut) stopOriginal ??= withAll.subscribe(publish);
    else {
      stopOriginal?.();
      stopOriginal = null;
    }
    publish();
  };
  const subscriptions = [feed.subscribe(update), mirrored.subscribe(update)];
  update();
  mysqlStopsOf(player).find = (untilUs) => findResumptions(mirrored, untilUs);
  return () => {
    mysqlStopsOf(player).find = undefined;
    for (const unsubscribe of subscriptions) unsubscribe();
    stopOriginal?.();
    store.setState(null, true);
  };
}
