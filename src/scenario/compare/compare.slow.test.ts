import { expect, it, vi } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { findPresetRun } from '../preset-run.ts';
import { DEFAULT_RUN, findPreset } from '../presets.ts';
import { compareWithMysql, type SystemComparison } from './compare.ts';
import { toMysqlAct, toMysqlConfig } from './counterpart.ts';
import { manyPagesRun } from './many-pages.testkit.ts';
import { PAPER_LOAD_DEMO } from './paper-load.ts';
import { countIosFromMessages } from './recount.testkit.ts';

vi.setConfig({ testTimeout: 60_000 });

/** Runs a preset with configuration overrides on both systems until `untilUs`. */
function comparePreset(
  preset: string,
  changes: Partial<ClusterConfig>,
  untilUs: number,
  acts: readonly (readonly [number, Act])[] = [],
): SystemComparison {
  const scenario = findPreset(preset) ?? DEFAULT_RUN.scenario;
  const run = {
    scenario: { ...scenario, config: { ...scenario.config, ...changes } },
    seed: 41,
    interventions: acts.map(([timeUs, act]) => ({ at: { timeUs, n: 0 }, act })),
  };
  return compareWithMysql(run, untilUs);
}

const WRITES = {
  on: true,
  perSecond: 400,
  readPermille: 0,
  skewPermille: 0,
  statementsPerTransaction: 1,
};

it('disk latency spikes barely affect Aurora, but raise tail latency on mirrored MySQL', () => {
  const changes = { tailPpm: 10_000, tailUs: millis(20), workload: { ...WRITES, perSecond: 100 } };
  const { aurora, mysql } = comparePreset('first-write', changes, seconds(12));
  expect(aurora.commitUs.p99 / aurora.commitUs.p50).toBeLessThan(1.7);
  expect(mysql.commitUs.p99 / mysql.commitUs.p50).toBeGreaterThan(3);
  expect(mysql.commitUs.p50 / aurora.commitUs.p50).toBeGreaterThan(5);
});

it('one slow disk barely affects Aurora, but slows down mirrored MySQL', () => {
  const slow: Act = { op: 'slow', target: 'B1', on: true };
  const before = comparePreset('first-write', { workload: WRITES }, seconds(1));
  const after = comparePreset('first-write', { workload: WRITES }, seconds(1), [[0, slow]]);
  expect(after.aurora.commitUs.p50 / before.aurora.commitUs.p50).toBeLessThan(1.15);
  expect(after.mysql.commitUs.p50 / before.mysql.commitUs.p50).toBeGreaterThan(1.5);
});

it('after an AZ fails, Aurora keeps committing, while MySQL stalls until it drops its standby', () => {
  const acts: readonly (readonly [number, Act])[] = [[seconds(1), { op: 'crash-zone', az: 'B' }]];
  const { aurora, mysql } = comparePreset('no-replicas', { workload: WRITES }, seconds(4), acts);
  expect(aurora.transactions).toBeGreaterThan(1_300);
  expect(aurora.commitUs.p99).toBeLessThan(millis(5));
  expect(mysql.transactions).toBeLessThan(450);
});

it('Aurora’s I/Os per transaction fall below one as load rises, with no added latency at low load', () => {
  const perTransaction = (perSecond: number): SystemComparison['aurora'] =>
    comparePreset(
      'latency-check',
      { workload: { ...WRITES, perSecond } },
      perSecond > 1_000 ? millis(40) : seconds(20),
    ).aurora;
  const lowLoad = perTransaction(20);
  const highLoad = perTransaction(20_000);
  const overload = perTransaction(250_000);
  expect(lowLoad.iosPerTransaction).toBeCloseTo(6, 1);
  expect(highLoad.iosPerTransaction).toBeLessThan(lowLoad.iosPerTransaction);
  expect(overload.iosPerTransaction).toBeLessThan(1);
  expect(lowLoad.commitUs.p50).toBeLessThan(1_100);
});

it('at the published load, Aurora sends batches at the published rate, and both systems need similar I/Os per transaction', () => {
  const { aurora, mysql } = compareWithMysql(PAPER_LOAD_DEMO.run, millis(200));
  // Table 1 reports 27,378,000 transactions in 1,800 s, at 0.95 I/Os each.
  expect(aurora.ios / 0.2 / ((27_378_000 * 0.95) / 1_800)).toBeCloseTo(1, 1);
  expect(aurora.iosPerTransaction).toBeLessThan(1.1);
  expect(mysql.iosPerTransaction).toBeGreaterThan(1);
  expect(mysql.iosPerTransaction).toBeLessThan(2.5);
});

it('MySQL’s redo log capacity is to a protection group’s size as 256 MB is to 10 GB', () => {
  const { config } = findPreset('busy')!;
  const { aurora } = comparePreset('busy', { workload: WRITES }, millis(300));
  // Each transaction writes three records, and each record is sent to six segments.
  const recordBytes = aurora.bytesPerTransaction / 6 / 3;
  const logBytes = toMysqlConfig(config).logCapacity * recordBytes;
  expect(logBytes / (config.pagesPerGroup * 16_384) / 0.0256).toBeCloseTo(1, 1);
});

it('under the same load, mirrored MySQL writes many times more bytes and commits fewer transactions', () => {
  const { aurora, mysql } = comparePreset('busy', {}, seconds(1));
  expect(aurora.transactions).toBeGreaterThan(1.5 * mysql.transactions);
  expect(mysql.bytesPerTransaction).toBeGreaterThan(10 * aurora.bytesPerTransaction);
  expect(mysql.iosPerTransaction).toBeGreaterThan(aurora.iosPerTransactionAtOneCopy);
  const { byKind } = mysql;
  const pages = (byKind['page']?.bytes ?? 0) + (byKind['double-write']?.bytes ?? 0);
  expect(pages).toBeGreaterThan(
    10 * ((byKind['redo']?.bytes ?? 0) + (byKind['binlog']?.bytes ?? 0)),
  );
});

it('Aurora needs fewer I/Os than MySQL for multi-page transactions, as published, but more for small ones', () => {
  const { run } = findPresetRun('many-pages')!;
  for (const seed of [1, 2, 3]) {
    const { aurora, mysql } = compareWithMysql({ ...run, seed }, run.scenario.lengthUs);
    expect(aurora.transactions).toBe(24);
    expect(mysql.transactions).toBe(24);
    expect(aurora.iosPerTransaction).toBeLessThan(0.8 * mysql.iosPerTransaction);
  }
  const small = comparePreset('first-write', { workload: WRITES }, millis(300));
  expect(small.aurora.iosPerTransaction).toBeGreaterThan(2 * small.mysql.iosPerTransaction);
});

it('Aurora still needs fewer I/Os over a longer multi-page run, and an independent count of messages agrees', () => {
  const run = manyPagesRun({ seed: 1, transactions: 160 });
  const { aurora, mysql } = compareWithMysql(run, run.scenario.lengthUs);
  expect(countIosFromMessages(run, run.scenario.lengthUs)).toEqual({
    aurora: { transactions: 160, ios: aurora.ios },
    mysql: { transactions: 160, ios: mysql.ios },
  });
  expect([aurora.transactions, mysql.transactions]).toEqual([160, 160]);
  expect(aurora.iosPerTransaction).toBeLessThan(0.8 * mysql.iosPerTransaction);
});

it('at the same rate but one transaction at a time, Aurora needs more I/Os than MySQL', () => {
  const run = manyPagesRun({ seed: 1, transactions: 80, sessions: 1, everyMs: 30 });
  const { aurora, mysql } = compareWithMysql(run, run.scenario.lengthUs);
  expect(aurora.iosPerTransaction).toBeGreaterThan(1.2 * mysql.iosPerTransaction);
});

it('Aurora’s recovery time does not depend on uptime, because it has no checkpoint', () => {
  const recovery = (crashUs: number): SystemComparison =>
    comparePreset('no-replicas', { workload: WRITES }, crashUs + seconds(3), [
      [crashUs, { op: 'crash', target: 'W' }],
      [crashUs + millis(500), { op: 'restore', target: 'W' }],
    ]);
  const [early, late] = [recovery(seconds(1)), recovery(seconds(8))];
  expect(early.mysql.recoveryUs).toHaveLength(1);
  expect(late.mysql.recoveryUs).toHaveLength(1);
  const [first = 0] = early.aurora.recoveryUs;
  const [second = 0] = late.aurora.recoveryUs;
  expect(first).toBeGreaterThan(0);
  expect(Math.abs(second / first - 1)).toBeLessThan(0.3);
});

it('toMysqlAct maps each act to its equivalent on mirrored MySQL, or to null', () => {
  const rows: readonly (readonly [Act, unknown])[] = [
    [
      { op: 'crash', target: 'W' },
      { op: 'crash', target: 'mysqlA' },
    ],
    [
      { op: 'restore', target: 'A1' },
      { op: 'restore', target: 'ebsA' },
    ],
    [
      { op: 'slow', target: 'B3', on: true },
      { op: 'slow', target: 'mirrorB', on: true },
    ],
    [{ op: 'crash', target: 'R1' }, null],
    [{ op: 'slow', target: 'C1', on: true }, null],
    [{ op: 'crash-zone', az: 'C' }, null],
    [
      { op: 'restore-zone', az: 'B' },
      { op: 'restore-zone', az: 'B' },
    ],
    [
      { op: 'write', count: 3 },
      { op: 'write', count: 3 },
    ],
    [{ op: 'isolate', target: 'W', on: true }, null],
  ];
  for (const [act, counterpart] of rows) expect(toMysqlAct(act)).toEqual(counterpart);
});
