import type { Intervention } from '../intervention.ts';
import { begin, commit, put, selectOrders, update } from './faults.testkit.ts';
import {
  actAt,
  idleConfig,
  rawLogConfig,
  sqlAct,
  TestCluster,
  testConfig,
} from './test-cluster.testkit.ts';

const stopWorkload = actAt(700, {
  op: 'workload',
  workload: { ...testConfig().workload, on: false },
});
const replicaReads = (from: number, count: number, stepMs: number): readonly Intervention[] =>
  Array.from({ length: count }, (_, i) =>
    actAt(
      from + i * stepMs,
      sqlAct(110 + (i % 9), [selectOrders(1_000 + 40 * (i % 30))], `R${1 + (i % 2)}`),
    ),
  );

/**
 * Scenarios that together cover the transitions for storage nodes, replicas, sessions, backup and
 * volume growth.
 */
export const CHART_COVERAGE_SCRIPTS: readonly (readonly [ms: number, script: () => TestCluster])[] =
  [
    // A slow storage node restarts and serves reads while it catches up. This needs engine version
    // 2, because later versions soon stop sending reads to such a node.
    [
      450,
      () =>
        new TestCluster(
          testConfig({
            engine: 2,
            cachePages: 16,
            builtPages: 0,
            groups: 1,
            pagesPerGroup: 31,
            hostsPerZone: 2,
            allocationLimit: 60,
            workload: { perSecond: 500, skewPermille: 900 },
          }),
          [
            ...['B1', 'B2'].flatMap((target) => [
              actAt(20, { op: 'slow', target, on: true }),
              actAt(100, { op: 'crash', target }),
              actAt(200, { op: 'restore', target }),
              actAt(201, { op: 'slow', target, on: true }),
              actAt(202, { op: 'slow', target, on: false }),
              actAt(203, { op: 'isolate', target, on: true }),
              actAt(204, { op: 'isolate', target, on: false }),
              actAt(205, { op: 'restore', target }),
              actAt(206, { op: 'slow', target, on: true }),
            ]),
            actAt(120, { op: 'write', count: 3 }),
            actAt(130, { op: 'read', target: 'W' }),
            actAt(131, { op: 'write', count: 2, perSecond: 1_000 }),
            actAt(131, { op: 'reserve-row', id: 2_000 }),
            ...replicaReads(250, 60, 1),
          ],
        ),
    ],
    // A storage node restarts while partitioned, then crashes again.
    [
      1650,
      () =>
        new TestCluster(
          testConfig({
            groups: 1,
            pagesPerGroup: 31,
            hostsPerZone: 2,
            workload: { perSecond: 100 },
          }),
          [
            actAt(20, { op: 'slow', target: 'C1', on: true }),
            actAt(30, { op: 'isolate', target: 'C1', on: true }),
            actAt(40, { op: 'restore', target: 'C1' }),
            actAt(80, { op: 'crash', target: 'C1' }),
            actAt(90, { op: 'restore', target: 'C1' }),
            actAt(100, { op: 'crash', target: 'C1' }),
            actAt(120, { op: 'restore', target: 'C1' }),
            actAt(121, { op: 'isolate', target: 'C1', on: true }),
            actAt(180, { op: 'isolate', target: 'C1', on: true }),
            actAt(1_500, { op: 'crash', target: 'C1' }),
            actAt(1_510, { op: 'restore', target: 'C1' }),
            actAt(1_511, { op: 'isolate', target: 'C1', on: true }),
            actAt(1_570, { op: 'isolate', target: 'C1', on: true }),
            actAt(1_600, { op: 'isolate', target: 'C1', on: false }),
            stopWorkload,
          ],
        ),
    ],
    // Replicas crash, fall behind and reattach.
    [
      2600,
      () =>
        new TestCluster(
          testConfig({ cachePages: 16, workload: { perSecond: 150, readPermille: 400 } }),
          [
            ...['A1', 'A2', 'A3', 'A4'].flatMap((target) => [
              actAt(300, { op: 'slow', target, on: true }),
              actAt(500, { op: 'slow', target, on: false }),
            ]),
            actAt(50, { op: 'isolate', target: 'R1', on: true }),
            actAt(80, { op: 'isolate', target: 'R1', on: false }),
            actAt(120, { op: 'isolate', target: 'R1', on: true }),
            actAt(122, { op: 'isolate', target: 'R1', on: false }),
            ...[126, 128, 130, 132, 134, 136].map((ms) => actAt(ms, { op: 'read', target: 'R1' })),
            actAt(150, { op: 'crash', target: 'R2' }),
            actAt(160, { op: 'read', target: 'R2' }),
            actAt(170, { op: 'restore', target: 'R2' }),
            actAt(170.1, { op: 'isolate', target: 'R2', on: true }),
            actAt(180, { op: 'read', target: 'R2' }),
            actAt(190, { op: 'crash', target: 'R2' }),
            actAt(200, { op: 'restore', target: 'R2' }),
            actAt(200.1, { op: 'isolate', target: 'R2', on: true }),
            actAt(1_250, { op: 'isolate', target: 'R2', on: false }),
            stopWorkload,
            actAt(1_600, { op: 'restore', target: 'R2' }),
            actAt(2_500, { op: 'read', target: 'R2' }),
          ],
        ),
    ],
    // A replica is partitioned from the writer only, so storage garbage-collects the page versions
    // that the replica still reads.
    [
      4_400,
      () => {
        const workload = { perSecond: 100, readPermille: 0 };
        const partition = (ms: number, on: boolean) => [
          actAt(ms, { op: 'partition', from: ['W'], to: ['R1'], on }),
          actAt(ms, { op: 'partition', from: ['R1'], to: ['W'], on }),
        ];
        return new TestCluster(
          testConfig({
            replicas: 1,
            cachePages: 16,
            backupEveryUs: 200_000,
            replicaBehindUs: 3_000_000,
            workload,
          }),
          [
            ...partition(200, true),
            ...Array.from({ length: 60 }, (_, i) =>
              actAt(2_500 + i * 20, { op: 'read', target: 'R1' }),
            ),
            ...partition(3_900, false),
            actAt(4_160, { op: 'read', target: 'R1' }),
            actAt(4_200, { op: 'crash', target: 'R1' }),
          ],
        );
      },
    ],
    // A replica gets no redo, until the control plane has it restart.
    [
      1_000,
      () =>
        new TestCluster(
          testConfig({
            replicas: 1,
            replicaBehindUs: 300_000,
            detection: { ...testConfig().detection, on: true, heartbeatUs: 100_000 },
            workload: { perSecond: 50, readPermille: 0 },
          }),
          [
            actAt(100, { op: 'isolate', target: 'R1', on: true }),
            actAt(101, { op: 'isolate', target: 'R1', on: false }),
            actAt(200, { op: 'partition', from: ['W'], to: ['R1'], on: true }),
            actAt(950, { op: 'isolate', target: 'R1', on: true }),
          ],
        ),
    ],
    // A replica receives more concurrent reads than it has vCPUs.
    [
      10,
      () =>
        new TestCluster(
          testConfig({ vcpus: 1, connections: 16 }),
          Array.from({ length: 16 }, () => actAt(1, { op: 'read', target: 'R1' })),
        ),
    ],
    // A session runs several statements, and the writer crashes.
    [
      250,
      () =>
        new TestCluster(testConfig({ workload: { perSecond: 200 } }), [
          actAt(20, sqlAct(101, [begin, update(1_000, 'anvil'), commit])),
          actAt(20.1, sqlAct(101, [selectOrders(1_000)])),
          actAt(200, { op: 'crash', target: 'W' }),
          actAt(210, sqlAct(101, [selectOrders(1_000)])),
        ]),
    ],
    // Pages are corrupted while segments catch up, and the volume is restored from backup more than
    // once.
    [
      1200,
      () =>
        new TestCluster(
          testConfig({
            groups: 1,
            pagesPerGroup: 31,
            hostsPerZone: 2,
            replicas: 0,
            backupEveryUs: 5_000,
            scrubEveryUs: 4_000,
            segmentBytes: 10_000_000,
            workload: { perSecond: 400, skewPermille: 900 },
          }),
          [
            actAt(20, sqlAct(101, [selectOrders(1_000)], 'restored')),
            actAt(40, { op: 'restore-volume', toUs: 30_000 }),
            actAt(40.6, sqlAct(102, [selectOrders(1_000)], 'restored')),
            actAt(42, { op: 'restore-volume', toUs: 20_000 }),
            actAt(100, sqlAct(103, [selectOrders(1_000)], 'restored')),
            actAt(120, { op: 'restore-volume', toUs: 90_000 }),
            ...['A1', 'A2', 'B2'].map((target) => actAt(150, { op: 'crash', target })),
            actAt(160, { op: 'corrupt', target: '0/a', page: 4 }),
            // B1 still receives messages from the writer and the object store, but not from its
            // peers, so it cannot catch up until the partition heals.
            actAt(140, {
              op: 'partition',
              from: ['A1', 'A2', 'B2', 'C1', 'C2'],
              to: ['B1'],
              on: true,
            }),
            actAt(141, { op: 'crash', target: 'B1' }),
            actAt(145, { op: 'restore', target: 'B1' }),
            actAt(1_000, {
              op: 'partition',
              from: ['A1', 'A2', 'B2', 'C1', 'C2'],
              to: ['B1'],
              on: false,
            }),
            ...['A1', 'A2', 'B2'].flatMap((target) => [
              actAt(300, { op: 'restore', target }),
              actAt(301, { op: 'slow', target, on: true }),
            ]),
            ...[360, 380, 400, 420, 440, 460, 480].flatMap((ms) =>
              ['0/a', '0/b', '0/c', '0/d', '0/e'].map((target) =>
                actAt(ms, { op: 'corrupt', target, page: 4 }),
              ),
            ),
            stopWorkload,
          ],
        ),
    ],
    // The volume fills up while a storage node is down. The control plane is also down at first.
    [
      5_500,
      () =>
        new TestCluster(idleConfig({ groups: 3, maxGroups: 12, cachePages: 60 }), [
          actAt(5, { op: 'control', on: false }),
          actAt(5, { op: 'crash', target: 'B3' }),
          actAt(
            10,
            sqlAct(
              101,
              Array.from({ length: 120 }, (_, i) => put(10_000 + i, 'tea')),
            ),
          ),
          actAt(2_000, { op: 'control', on: true }),
          actAt(3_700, { op: 'grow', count: 2 }),
          actAt(4_000, { op: 'grow' }),
        ]),
    ],
    // Raw log writes, without the SQL layer.
    [50, () => new TestCluster(rawLogConfig())],
  ];
