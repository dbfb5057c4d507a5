import { expect, it } from 'vitest';
import { actAt, sqlAct, TestCluster } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import { selectAllOrdersStatement } from '../../sim/aurora/script-builders.ts';
import { buildClusterView, type World } from '../../sim/aurora/view/cluster-view.ts';
import { generateTransaction } from '../../sim/database/workload.ts';
import { millis, seconds } from '../../sim/engine/time.ts';
import { HOME_PRESET } from '../home-run.ts';
import { decodeLink } from '../links/link.ts';
import { createWorld } from '../open.ts';
import { SANDBOX_SIM_US_PER_SECOND } from '../six-copies-run.ts';
import { createTerabyteRun, TERABYTE_PRESET, TERABYTE_START_POSITION } from '../terabyte-run.ts';

it('starts just before a write, whose acks are at least a third of a second apart', () => {
  const acks = [...createWorld(createTerabyteRun()).runUntil(millis(50))]
    .filter(({ envelope }) => envelope.type === 'ACK')
    .map(({ timeUs }) => (timeUs - TERABYTE_START_POSITION.timeUs) / SANDBOX_SIM_US_PER_SECOND)
    .filter((at) => at >= 0);
  expect(acks[0]).toBeLessThan(2);
  for (let k = 1; k < 6; k++) expect(acks[k]! - acks[k - 1]!).toBeGreaterThan(1 / 3);
});

it('spreads its writes over nearly all groups', () => {
  const workload = { ...TERABYTE_PRESET.config.workload, perSecond: 400, readPermille: 0 };
  const interventions = [actAt(1, { op: 'workload', workload })];
  const world = createWorld({ ...createTerabyteRun(), interventions });
  for (const _ of world.runUntil(seconds(1)));
  const { groups } = buildClusterView(world);
  expect(groups.filter(({ meter }) => meter !== null).length).toBeGreaterThan(90);
});

it('writes all three databases, but never the reserved row', () => {
  const { workload } = TERABYTE_PRESET.config;
  const tables = workload.tables!.map((table) => ({ ...table, rows: 3 }));
  const rows = Array.from({ length: 200 }, (_, i) =>
    generateTransaction({ ...workload, tables }, i, 1020, i),
  ).flatMap(([first]) =>
    first?.kind === 'update' ? JSON.stringify([first.table, first.where]) : [],
  );
  expect(new Set(rows).size).toBe(6);
  expect(rows.join()).not.toContain('1020');
});

it('reuses a group’s view only while a new one would be equal', () => {
  const { scenario, seed } = createTerabyteRun();
  const detection = { ...scenario.config.detection, segmentUs: millis(50) };
  const config = {
    ...scenario.config,
    groups: 4,
    volume: HOME_PRESET.config.volume,
    workload: HOME_PRESET.config.workload,
    hostsPerZone: 4,
    detection,
    segmentBytes: 5e7,
    lossPpm: 50_000,
  };
  const interventions = [
    actAt(2, { op: 'crash', target: 'B2' }),
    actAt(3, { op: 'write', count: 10 }),
    actAt(20, { op: 'isolate', target: 'C1', on: true }),
    actAt(40, { op: 'isolate', target: 'C1', on: false }),
    actAt(90, { op: 'crash', target: 'W' }),
  ];
  const run = { scenario: { ...scenario, config }, seed, interventions };
  const [world, twin] = [createWorld(run), createWorld(run)];
  // With a copy of the network, no cached view matches.
  const uncached = (network = { ...twin.network }): World =>
    new Proxy(twin, {
      get: (_, key) => {
        const value = key === 'network' ? network : Reflect.get(twin, key);
        return typeof value === 'function' ? value.bind(twin) : value;
      },
    });
  for (const { count } of world.runUntil(millis(130))) {
    twin.step();
    const { groups } = buildClusterView(world);
    if (count % 3 === 0)
      expect(JSON.stringify(groups)).toBe(JSON.stringify(buildClusterView(uncached()).groups));
  }
  expect(buildClusterView(world).groups.some(({ membershipEpoch }) => membershipEpoch > 1)).toBe(
    true,
  );
});

it('restores every group from the backup, whether or not it was written', () => {
  const select = (session: number, endpoint: string) =>
    sqlAct(session, [selectAllOrdersStatement()], endpoint);
  const config = { ...TERABYTE_PRESET.config, copyMbps: 1_000_000 };
  const cluster = new TestCluster(config, [
    actAt(200, { op: 'crash', target: 'B6' }),
    actAt(500, { op: 'workload', workload: { ...config.workload, on: false } }),
    actAt(600, select(101, 'W')),
    actAt(3_000, { op: 'restore-volume', toUs: millis(600) }),
    actAt(4_000, select(102, 'restored')),
  ]);
  const results: unknown[] = [];
  cluster.watch(({ envelope: { message, to } }) => {
    if (message.type === 'REPLY' && to.startsWith('you') && message.result?.kind === 'rows')
      results.push(message.result.rows);
  });
  cluster.runTo(5_000);
  expect(results[0]).toHaveLength(400);
  expect(results[1]).toEqual(results[0]);
});

/** The run kills a node and a zone, grows, and repairs. Its hash must never change. */
it('reproduces the recorded hash of a link', () => {
  const opened = decodeLink(
    '#v1.d.g6oBakhMqkRSYGxoCnOCKbjdBHQ-3B1moOYKtH0JkgD6thwkBG5hIalFSk0wdxvUAgA',
  );
  if (!opened.ok) throw new Error(opened.problem);
  const world = createWorld(opened.value.link.run);
  for (const _ of world.runUntil(seconds(45)));
  expect(world.hash()).toBe('5276563e19941bf6');
});
