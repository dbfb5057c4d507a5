import { describe, expect, it } from 'vitest';
import { skipWait } from './answer-now.ts';
import { openConsole } from './sql-console.testkit.ts';

const UPDATE = "UPDATE shop.orders SET item = 'tea' WHERE id = 1000";
const SELECT = 'SELECT * FROM shop.orders WHERE id = 1000';

describe.each([UPDATE, SELECT])('the client, the panel and the picture agree on %s', (sql) => {
  it.each([
    ['in a transaction', 'BEGIN', 'cluster', ['problem']],
    ['sent to the dead instance by name', SELECT, 'W', ['problem']],
    ['on an open connection', SELECT, 'cluster', ['waiting', 'result']],
    ['on a new connection', null, 'cluster', ['waiting', 'result']],
  ])('after a crash, %s', async (_, earlier, endpoint, kinds) => {
    const page = await openConsole();
    const { player, store, app } = page;
    store.getState().setEndpoint(store.getState().activeSession, endpoint);
    if (earlier) await page.run(earlier);
    player.executeAct({ op: 'crash', target: 'W' });
    await page.run(sql);
    for (const kind of kinds) {
      const { write, select, endedAt } = app.ownStatement.current()!;
      const { reply } = (select ?? write)!;
      expect({
        panel: page.kinds().at(-1),
        picture: reply ? (reply.problem ? 'problem' : 'result') : 'waiting',
        hasEnded: endedAt !== null,
      }).toEqual({ panel: kind, picture: kind, hasEnded: page.client().waitingSinceUs === null });
      await skipWait(player, page.client());
    }
  });
});
