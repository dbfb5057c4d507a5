import { expect, it } from 'vitest';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import { SYSTEM_TXN } from '../../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { millis } from '../../../sim/engine/time.ts';
import { RunSource } from '../../cluster/run-source.testkit.ts';
import { WRITE_STAGES } from './write-lifecycle.ts';
import { finalFate } from './write-outcome.ts';

const { config } = SIX_COPIES_PRESET;
const IDLE_SCENARIO = {
  ...SIX_COPIES_PRESET,
  config: { ...config, workload: { ...config.workload, on: false } },
};

const insertOf = (id: number): Statement => ({
  kind: 'insert',
  table: { database: 'shop', table: 'orders' },
  columns: null,
  rows: [[id, 'tea']],
  onDuplicate: [],
});

it('follows every INSERT to its commit, even if it first splits a page', () => {
  const run = new RunSource({ scenario: IDLE_SCENARIO, seed: 1, interventions: [] }).to(millis(1));
  let splitCount = 0;
  for (let id = 9_001; id <= 9_012; id++) {
    const statements = [insertOf(id)];
    run.act({ op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint: 'W', statements, text: '' });
    const { write, eventsNewestFirst } = run.after(millis(20)).source();
    const notes = [...eventsNewestFirst()]
      .filter(({ timeUs }) => timeUs >= (write?.sinceUs ?? 0))
      .flatMap((event) => event.notes);
    if (notes.some((note) => note.type === 'mtr-closed' && note.txn === SYSTEM_TXN)) splitCount++;
    const commit = notes.find((note) => note.type === 'commit-returned');
    expect(write).toMatchObject({ txn: commit?.txn, commitLsn: commit?.lsn });
    expect(write?.steps.map(({ kind }) => kind)).toEqual(WRITE_STAGES);
    expect(write && finalFate(write)).toEqual({ client: 'committed', storage: 'durable' });
  }
  expect(splitCount).toBeGreaterThan(0);
});
