/** The first screen's cluster at 1 TB. It is idle until the volume grows, so only the reader writes. */

import type { Run } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { orderRow, writeRowAct } from '../../captions/stepper/word-acts.ts';
import type { QuestionOpening } from '../../kit/question.ts';
import { actAt, ORDER_ID } from '../word-run.ts';

export const SHOP = { database: 'shop', table: 'orders' } as const;
export const STOCK = { database: 'stock', table: 'parts' } as const;

const { scenario, seed } = createTerabyteRun();
const { config } = scenario;

const RUN: Run = {
  scenario: { ...scenario, config: { ...config, workload: { ...config.workload, on: false } } },
  seed,
  interventions: [actAt(0, { op: 'reserve-row', id: ORDER_ID })],
};

export const opening = (): QuestionOpening => ({ run: RUN, at: { timeUs: 1, n: 0 }, rateUs: 500 });

export const START_WORKLOAD: Act = { op: 'workload', workload: config.workload };

export interface RowUpdate {
  readonly table: typeof SHOP | typeof STOCK;
  readonly key: number;
  readonly word: string;
}

/** An order on six other nodes, and a part in the same group as the reader's row. */
export const OTHER_ORDER: RowUpdate = { table: SHOP, key: 2_040, word: 'tea' };
export const PART: RowUpdate = { table: STOCK, key: 3_880, word: 'bolt' };

export const updateAct = (writer: string, { table, key, word }: RowUpdate): Act =>
  writeRowAct({ ...orderRow(key), table }, word, writer);
