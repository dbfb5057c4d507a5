import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { sqlAct } from '../../../sim/aurora/script-builders.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { millis } from '../../../sim/engine/time.ts';
import { RunSource } from '../run-source.testkit.ts';

export const ORDERS = { database: 'shop', table: 'orders' };
export const WORD_ID = 2_000;

export const whereId = (value: number) => [{ column: 'id', is: '=', value }] as const;

export const setItem = (value: string, id = WORD_ID): Statement => ({
  kind: 'update',
  table: ORDERS,
  set: [{ column: 'item', value }],
  where: whereId(id),
});

export const typedAct = (...statements: readonly Statement[]): Act =>
  sqlAct(FIRST_CONSOLE_SESSION, CLUSTER_ENDPOINT, ...statements);

/** A word has a session of its own, so that it cannot join a typed transaction. */
export const wordActs = (word: string, id = WORD_ID): readonly Act[] => [
  { op: 'reserve-row', id },
  sqlAct(FIRST_CONSOLE_SESSION + 2, CLUSTER_ENDPOINT, setItem(word, id)),
];

/** Returns a run that has been playing for a while, just before the workload's next pause. */
export const startedRun = (run: Run = createHomeRun()): RunSource =>
  new RunSource(run).to(millis(220));
