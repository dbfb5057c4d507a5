import type { Account } from '../../analysis/account/account.ts';
import { mysqlAccountOf } from '../../analysis/account/mysql/mysql-account.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { mirroredRunOf } from '../run/mysql-run.ts';
import { accountFeedOf } from './account-feed.ts';
import { mysqlAccountStoreOf } from './mysql-account-store.ts';

/** While MySQL's simulation catches up with the account, its progress is shown this often. */
const PROGRESS_INTERVAL_MS = 250;

/** Keeps MySQL's account in step with Aurora's, until the returned function is called. */
export function publishMysqlAccount(handle: PlayerHandle): () => void {
  const { player, frames } = handle;
  const [mirrored, feed, store] = [
    mirroredRunOf(handle),
    accountFeedOf(handle).state,
    mysqlAccountStoreOf(player),
  ];
  let source: Account | null = null;
  let dueMs = 0;
  const update = (): void => {
    const { account } = feed.getState();
    const run = player.run();
    const { clients, timeline } = mirrored;
    // Raw records have no clients.
    if (!account || !timeline || run.scenario.config.source === 'records') {
      source = null;
      store.setState(null, true);
      return;
    }
    const untilUs = Math.min(account.untilUs, timeline.edge.timeUs);
    const canWait =
      untilUs === store.getState()?.untilUs || (untilUs < account.untilUs && frames.now() < dueMs);
    if (!clients || (account === source && canWait)) return;
    source = account;
    dueMs = frames.now() + PROGRESS_INTERVAL_MS;
    store.setState(mysqlAccountOf(clients, account, run, untilUs), true);
  };
  const subscriptions = [feed.subscribe(update), mirrored.subscribe(update)];
  update();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
    store.setState(null, true);
  };
}
