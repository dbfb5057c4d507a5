import { describe, expect, it } from 'vitest';
import { type MarkedAct, withMarkedActs } from '../../../scenario/acts/left-out.ts';
import {
  insertOrderStatement,
  ORDERS_TABLE,
  updateOrderStatement,
} from '../../../scenario/demonstrations/demonstration.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { listActions } from './list-actions.ts';

const kill = (target: string): Act => ({ op: 'crash', target });
const cut = (from: string, to: string): Act => ({
  op: 'partition',
  from: [from],
  to: [to],
  on: true,
});
const toggle: readonly Act[] = [kill('A1'), { op: 'restore', target: 'A1' }];
const sql = (statement: Statement, text = printStatement(statement)): Act => ({
  op: 'sql',
  session: 101,
  endpoint: 'W',
  statements: [statement],
  text,
});
const update = sql(updateOrderStatement(7, 'pear'));
const lookup: Statement = {
  kind: 'select',
  table: ORDERS_TABLE,
  where: [{ column: 'id', is: '=', value: 7 }],
  columns: 'all',
  limit: null,
};

/** Clicks on a paused run. */
const clicks = (acts: readonly Act[]) => acts.map((act, n) => ({ at: { timeUs: 1, n }, act }));
const actionsOf = (acts: readonly MarkedAct[]) =>
  listActions(withMarkedActs(createHomeRun(), acts));
const sizesOf = (acts: readonly MarkedAct[]) =>
  actionsOf(acts).map(({ interventions }) => interventions.length);

describe('listActions', () => {
  it.each<[string, readonly Act[], readonly number[]]>([
    ['keeps separate kills apart', ['A1', 'B1', 'C1'].map(kill), [1, 1, 1]],
    ['keeps two restarts of a node apart', [...toggle, ...toggle], [1, 1, 1, 1]],
    ['folds longer toggling', [...toggle, ...toggle, ...toggle, kill('B1')], [6, 1]],
    [
      'folds both directions of a partition',
      [cut('W', 'A1'), cut('A1', 'W'), cut('W', 'B1')],
      [2, 1],
    ],
    ['folds a repeated act', [update, update, update], [3]],
    [
      'folds an import',
      [...[1, 2].map((id) => sql(insertOrderStatement(id, 'a'), '')), update],
      [2, 1],
    ],
    [
      'omits the stepper’s own acts',
      [{ op: 'reserve-row', id: 7 }, update, kill('W'), sql(lookup)],
      [1, 1],
    ],
    ['keeps a SELECT that is typed as the stepper would', [update, sql(lookup)], [1, 1]],
    ['keeps a typed SELECT', [update, sql(lookup, 'select * from orders where id = 7')], [1, 1]],
  ])('%s', (_, acts, sizes) => {
    expect(sizesOf(clicks(acts))).toEqual(sizes);
  });

  it('folds kills at one position', () => {
    expect(sizesOf(['A1', 'B1'].map((id) => ({ at: { timeUs: 1, n: 0 }, act: kill(id) })))).toEqual(
      [2],
    );
  });

  it('keeps the numbers when actions are left out', () => {
    const reasons = [{ reason: 'chosen' }, { reason: 'opposite' }] as const;
    const marked = clicks([...toggle, kill('B1')]).map((each, k) => ({ ...each, ...reasons[k] }));
    expect(actionsOf(marked).map(({ number, status }) => `${number} ${status}`)).toEqual([
      '1 chosen',
      '2 opposite',
      '3 applied',
    ]);
  });
});
