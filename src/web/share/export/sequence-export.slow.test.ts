import { describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { exportSequenceDiagram } from './sequence-export.ts';

const LINK = 'https://example.test/#v1';
/** Long enough to produce more events than the event cache holds. */
const LONG_US = millis(6_000);

async function setUp() {
  const { app, api } = await createPausedTestApp();
  await api.seek(millis(12));
  const { player, store } = app;
  return { player, store, drawn: () => exportSequenceDiagram({ player, store, link: LINK }) };
}

describe('exportSequenceDiagram', () => {
  it('covers the last few milliseconds by default, with a hint on selecting a transaction', async () => {
    const { description, name, text } = (await setUp()).drawn();
    expect(description).toMatch(
      /^The diagram shows all messages from .*7.* to .*12.*\. To diagram a single transaction/,
    );
    expect(name).toBe('sequence');
    expect(text).toContain('%% From 7.000ms to 12.000ms');
    expect(text).toContain(`%% ${LINK}`);
  });

  it('covers the loop range if one is set', async () => {
    const { player, drawn } = await setUp();
    player.setLoop({ fromUs: millis(2), toUs: millis(4) });
    expect(drawn().text).toContain('%% From 2.000ms to 4.000ms');
  });

  it('covers the selected or followed transaction', async () => {
    const { store, drawn } = await setUp();
    store.getState().select({ kind: 'transaction', id: '9' });
    expect(drawn()).toMatchObject({ name: 'transaction 9' });
    store.getState().followTxn(10);
    expect(drawn().description).toBe('It shows transaction 10 up to this moment.');
    expect(drawn().text).toContain('committed transaction 10 at LSN 1006');
  });

  it('truncates a range that would require recomputing the whole run, and reports where it ends', async () => {
    const { player, store, drawn } = await setUp();
    player.seek(endOfInstant(LONG_US));
    player.setLoop({ fromUs: 0, toUs: LONG_US });
    expect(drawn().description).toMatch(
      /^The diagram shows all messages from 0\.000 ms to [1-5]\.\d+ s\./,
    );
    store.getState().followTxn(10);
    const { description, text } = drawn();
    expect(description).toMatch(/^It shows transaction 10 up to [1-5]\.\d+ s\.$/);
    expect(text).toContain('committed transaction 10 at LSN 1006');
  });

  it('falls back to a time range if the transaction has no recorded writes', async () => {
    const { store, drawn } = await setUp();
    store.getState().followTxn(999_999);
    expect(drawn().description).toMatch(
      /^Transaction 999999 has no writes .*\. The diagram shows all messages from /,
    );
  });
});
