import { expect, it } from 'vitest';
import { actAt, sqlAct } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { seconds } from '../../sim/engine/time.ts';
import { recordDeployment } from './evidence.testkit.ts';
import type { OperationsRecord } from './record.ts';

/** Returns each event's source and number. An event without an ID shows its first three words. */
const summaryOf = ({ rdsEvents }: OperationsRecord): readonly string[] =>
  rdsEvents.map(
    ({ source, id, message }) => `${source} ${id?.slice(-4) ?? message.split(' ', 3).join(' ')}`,
  );

const crash = (second: number, target: string) => actAt(second * 1_000, { op: 'crash', target });

it('reports a failover after a crash in AWS’s words, at the times of the deployment', () => {
  const record = recordDeployment(30, [crash(1, 'W')], { application: { requestsPerSecond: 1 } });
  const startUs = record.failovers[0]?.startUs ?? 0;
  expect(
    record.rdsEvents.map(({ atUs, source, id, message }) => [
      Math.floor((atUs - startUs) / seconds(1)),
      source,
      id,
      message,
    ]),
  ).toEqual([
    [0, 'cluster', 'RDS-EVENT-0073', 'Started cross AZ failover to DB instance: R1.'],
    [11, 'R1', 'RDS-EVENT-0006', 'DB instance restarted.'],
    [14, 'W', null, 'A new writer was promoted. Restarting database as a reader.'],
    [14, 'W', 'RDS-EVENT-0006', 'DB instance restarted.'],
    [16, 'cluster', 'RDS-EVENT-0071', 'Completed failover to DB instance: R1.'],
    [18, 'R1', 'RDS-EVENT-0385', 'Cluster topology is updated.'],
  ]);
});

it('reports the shutdown of a planned failover, and a target in the same zone', () => {
  const promote = actAt(1_000, { op: 'promote', target: 'R1' });
  expect(summaryOf(recordDeployment(20, [promote], { zones: ['A', 'A'] }))).toEqual([
    'cluster 0072',
    'W 0004',
    'R1 0006',
    'W A new writer',
    'W 0006',
    'cluster 0071',
  ]);
});

it('reports a failed failover if the target dies, and the promotion of the previous writer', () => {
  const acts = [actAt(1_000, { op: 'promote', target: 'R1' }), crash(2, 'R1')];
  expect(summaryOf(recordDeployment(36, acts))).toEqual([
    'cluster 0073',
    'W 0004',
    'cluster 0069',
    'cluster 0070',
    // It returns from its shutdown, and then restarts as the writer.
    'W 0006',
    'W 0006',
    'cluster 0071',
  ]);
});

it('reports a failed failover once if the only zone is down', () => {
  const outage = actAt(1_000, { op: 'crash-zone', az: 'A' });
  expect(summaryOf(recordDeployment(15, [outage], { zones: ['A', 'A'] }))).toEqual([
    'cluster 0069',
  ]);
});

it('reports a recovery instead of a failover if a lone writer is recreated', () => {
  expect(summaryOf(recordDeployment(135, [crash(1, 'W')], { zones: ['A'] }))).toEqual([
    'W2 0020',
    'W2 0021',
  ]);
});

it('tells the recovery of a host from a restart of the engine', () => {
  const acts = [
    crash(1, 'R1'),
    actAt(1_500, { op: 'restore', target: 'R1' }),
    actAt(2_000, sqlAct(101, [{ kind: 'system', does: 'crash', what: 'instance' }])),
  ];
  expect(summaryOf(recordDeployment(4, acts))).toEqual(['R1 0020', 'R1 0021', 'W 0006']);
});

it('reports the creation and the deletion of an instance', () => {
  const acts = [
    actAt(1_000, { op: 'add-instance', az: 'C' }),
    actAt(2_000, { op: 'remove-instance', target: 'R1' }),
  ];
  expect(summaryOf(recordDeployment(125, acts))).toEqual(['R1 0003', 'R2 0005']);
});
