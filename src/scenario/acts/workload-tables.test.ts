import { assert, expect, it } from 'vitest';
import { createItemsTable, itemsDatabase } from '../../sim/database/volume.ts';
import { parseScenarioFile } from '../files/file.ts';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../links/link.ts';
import { PRESETS } from '../presets.ts';
import { TERABYTE_PRESET } from '../terabyte-run.ts';

function open(fields: object) {
  const file = { format: 'redoscope-scenario', version: 1, preset: 'terabyte', ...fields };
  const parsed = parseScenarioFile(JSON.stringify(file));
  assert(parsed.ok, parsed.ok ? '' : parsed.problem);
  return parsed.value;
}

const MISTYPED = { database: 'shop', table: 'order', rows: 400 };

it.each([
  [MISTYPED, 'The workload uses the table shop.order, which does not exist.'],
  [
    { database: 'billing', table: 'orders', rows: 400 },
    'The workload uses the table billing.orders, which does not exist.',
  ],
  [
    { database: 'shop', table: 'orders', rows: 2_000 },
    'The workload uses 2,000 rows of shop.orders, but that table starts with 400 rows.',
  ],
])('warns of %j in a file and a link, and leaves the run as it is', (table, warning) => {
  const { run, adjusted } = open({ config: { workload: { tables: [table] } } });
  expect(adjusted).toEqual([warning]);
  expect(run.scenario.config.workload.tables).toEqual([table]);
  expect(decodeLink(encodeLink({ ...DEFAULT_LINK, run }))).toMatchObject({ value: { adjusted } });
});

it('warns once of a table that later workloads name', () => {
  const workload = { ...TERABYTE_PRESET.config.workload, tables: [MISTYPED] };
  const interventions = ['1ms', '2ms'].map((at) => ({ at, op: 'workload', workload }));
  expect(open({ interventions }).adjusted).toEqual([expect.stringContaining('shop.order,')]);
});

it('warns of a volume without the default table only if the workload runs', () => {
  const volume = { databases: [itemsDatabase('stock', 'parts', 2)] };
  const warnings = (on: boolean) =>
    open({ preset: 'quiet', config: { volume, workload: { on } } }).adjusted;
  expect(warnings(true)).toEqual([expect.stringContaining('shop.orders, which does not exist')]);
  expect(warnings(false)).toEqual([]);
});

const create = createItemsTable('shop', 'order');

it.each([
  ['IDs', { create, rows: [1, 2].map((id) => [id, 'tea']) }],
  [
    'columns',
    { create: { ...create, columns: create.columns.slice(0, 1) }, rows: [[1000], [1010]] },
  ],
])('warns of a table with other %s', (_, table) => {
  const volume = { databases: [{ name: 'shop', tables: [table] }] };
  const config = { volume, workload: { tables: [{ ...MISTYPED, rows: 2 }] } };
  expect(open({ preset: 'quiet', config }).adjusted).toEqual([
    expect.stringContaining('the columns id and item, and the IDs'),
  ]);
});

it('accepts a table that the run creates', () => {
  const sql = { op: 'sql', session: 101, endpoint: 'cluster', statements: [create], text: '' };
  const config = { workload: { tables: [MISTYPED] } };
  expect(open({ config, interventions: [{ at: '0ms', ...sql }] }).adjusted).toEqual([]);
});

it('ignores the case of names, as the database does', () => {
  const tables = [{ database: 'Shop', table: 'ORDERS', rows: 400 }];
  expect(open({ config: { workload: { tables } } }).adjusted).toEqual([]);
});

it('accepts every preset', () => {
  expect(PRESETS.flatMap(({ id }) => open({ preset: id }).adjusted)).toEqual([]);
});
