import { expect, it } from 'vitest';
import { submitSqlDraft } from '../../../app/sql-console/answer-now.ts';
import { sceneTexts } from '../../../graphics/scene/texts.testkit.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { openTwoClusters, type TwoClusters } from './driver.testkit.ts';

const UPDATE = "UPDATE orders SET item = 'tea' WHERE id = 1010;";

async function type({ app }: TwoClusters, ...texts: readonly string[]): Promise<void> {
  for (const text of texts) {
    app.store.getState().setDraft(FIRST_CONSOLE_SESSION, text);
    await submitSqlDraft(app, FIRST_CONSOLE_SESSION);
  }
}

const mysqlResult = (view: TwoClusters) => view.read().model.results.mysql.wordings[0];
const loggedValues = (view: TwoClusters) =>
  view.read().model.mysql.zones.flatMap(({ disks }) => disks.map(({ record }) => record));

it.each([
  ['an UPDATE', [UPDATE], 'tea'],
  ['an INSERT', ["INSERT INTO orders VALUES (5000, 'tea');"], 'tea'],
  ['a DELETE', ['DELETE FROM orders WHERE id = 1010;'], null],
  [
    'a script that reads its write back',
    [`${UPDATE} SELECT * FROM orders WHERE id = 1010;`],
    'tea',
  ],
  ['a transaction', [`BEGIN; ${UPDATE} COMMIT;`], 'tea'],
  ['a transaction that is typed in parts', ['BEGIN;', UPDATE, 'COMMIT;'], 'tea'],
])('goes on to MySQL’s commit of %s with one press', async (_, texts, value) => {
  const view = await openTwoClusters();
  await type(view, ...texts);
  expect(mysqlResult(view)).toBe('not yet committed');
  expect(view.read().model.mysql.client).toEqual({ name: 'You', state: 'waiting' });
  expect(view.mainLabel()).toBe('Next step');
  await view.press();
  expect(mysqlResult(view)).toMatch(/^committed in/);
  expect(view.read().caption.id).toBe('compare.committed');
  expect(loggedValues(view)).toEqual(Array(4).fill({ value, isDurable: true }));
  expect(view.mainLabel()).toMatch(/^Race/);
});

it.each([
  ['is still open', ['BEGIN;', UPDATE]],
  ['was rolled back', [`BEGIN; ${UPDATE} ROLLBACK;`]],
  ['has failed', ["INSERT INTO orders VALUES (1010, 'tea');"]],
])('does not race a write that %s', async (_, texts) => {
  const view = await openTwoClusters();
  await type(view, ...texts);
  expect(view.read().race).toBeNull();
});

it('lets the reader return to the workload before MySQL has committed', async () => {
  const view = await openTwoClusters();
  await type(view, UPDATE);
  view.link(/^Follow the workload/)!.run();
  expect(mysqlResult(view)).toBe('writes continue');
});

it('keeps the changed part of a value that it cuts, on both sides', async () => {
  const view = await openTwoClusters();
  for (const time of ['09:00', '17:30']) {
    await type(view, `UPDATE orders SET item = 'ordered on 2024-03-05 ${time}' WHERE id = 1010;`);
    await view.press();
  }
  const cut = sceneTexts(view.draw().scene).filter((text) => /ordered.*…$|^…\d/.test(text));
  expect(new Set(cut.filter((text) => text.startsWith('…')))).toContain('…17:30');
  expect(cut.filter((text) => text.endsWith('…'))).toEqual([]);
});
