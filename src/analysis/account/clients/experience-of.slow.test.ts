import { describe, expect, it } from 'vitest';
import { INCIDENTS } from '../../../lessons/incidents/incidents.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import {
  insertOrdersStatement,
  ORDERS_TABLE,
  sqlAct,
} from '../../../sim/aurora/script-builders.ts';
import { DEFAULT_APPLICATION } from '../../../sim/aurora/settings/application-config.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { ClientExperience } from './experience.ts';
import { presetWith, recordClients, type TimedActs } from './record-clients.testkit.ts';

const each = (op: 'crash' | 'restore' | 'lose' | 'drop-next', targets: string): Act[] =>
  targets.split(' ').map((target) => ({ op, target }));
const toggle = (op: 'slow' | 'isolate', targets: string, on = true): Act[] =>
  targets.split(' ').map((target) => ({ op, target, on }));
const sql = (...statements: Statement[]) => sqlAct(101, CLUSTER_ENDPOINT, ...statements);
const INSERT = insertOrdersStatement([[7, 'pear']]);
const UPDATE_ALL: Statement = {
  kind: 'update',
  table: ORDERS_TABLE,
  set: [{ column: 'item', value: 'fig' }],
  where: [],
};
const PAUSED = { ...presetWith('one-row', []).scenario.config.workload, on: false };

const sparse = (endMs: number, ...script: TimedActs[]) =>
  recordClients(presetWith('one-row', script), endMs);
const idle = (endMs: number, ...script: TimedActs[]) =>
  recordClients(presetWith('one-row', script, { workload: PAUSED }), endMs);
const kindsOf = ({ writes }: ClientExperience) => writes.map(({ kind }) => kind);

it('counts a commit before an action that is taken at the instant of its reply', () => {
  const replyUs = idle(20, [1, sql(INSERT)]).recorder.log.series.commits.last!.timeUs;
  const { writes } = idle(20, [1, sql(INSERT)], [replyUs / 1_000, ...each('crash', 'A1')]);
  expect(writes.map(({ count }) => count)).toEqual([0, 1, 0]);
});

it('measures four actions, with and without the first', () => {
  const rest: TimedActs[] = [
    [60, ...toggle('slow', 'A1')],
    [120, ...each('crash', 'B2')],
    [150, ...each('restore', 'B2')],
  ];
  const table = (script: TimedActs[]) =>
    recordClients(presetWith('writes-and-reads', script), 300).writes.map(
      ({ fromUs, kind, medianWaitUs }) => [
        Math.round(fromUs / 1_000),
        kind,
        medianWaitUs && Math.round(medianWaitUs / 100) / 10,
      ],
    );
  expect(table([[30, { op: 'crash-zone', az: 'C' }], ...rest])).toEqual([
    [0, 'normal', 1.7],
    [30, 'normal', 2],
    [60, 'slower', 4.3],
    [119, 'stopped', null],
    [251, 'slower', 4.5],
  ]);
  expect(table(rest)).toEqual([
    [0, 'normal', 1.6],
    [60, 'normal', 1.9],
    [120, 'normal', 2],
    [150, 'normal', 2],
  ]);
});

describe('an outage', () => {
  it('begins with the first write that waits, shows within milliseconds, and stays open', () => {
    const run = sparse(2_000, [300, ...each('crash', 'A1 B1 C1')]);
    expect(run.at(323)).toMatchObject({ outages: [], outcomes: { waiting: 1 } });
    expect(run.at(326).outages).toHaveLength(1);
    expect(run.outages).toMatchObject([{ fromUs: expect.closeTo(321_800, -2), isOpen: true }]);
    expect(run.outcomes).toMatchObject({ failed: 0, keepsCommits: true });
    expect(run.reads.filter(({ kind }) => kind === 'stopped')).toEqual([]);
  });

  it.each([2, 5, 9] as const)('lasts for the whole failover on engine %i', (engine) => {
    const { outages } = recordClients(
      presetWith('one-row', [[300, ...each('crash', 'W')]], { engine }),
      8_000,
    );
    expect(outages.map(({ fromUs, toUs }) => Math.round((toUs - fromUs) / 1e6))).toEqual([7]);
  });

  it('includes a write that waits for dropped records', () => {
    const run = idle(
      500,
      [1, sql(INSERT)],
      [20, ...each('drop-next', 'A1 B1 C1'), sql(insertOrdersStatement([[8, 'fig']]))],
    );
    expect(run.outages).toMatchObject([{ isOpen: false }]);
  });

  it('ends with the failover if the only write was never answered', () => {
    const run = idle(
      60_000,
      [1, ...each('crash', 'A1 B1 C1'), sql(INSERT)],
      [10, ...each('crash', 'W'), ...each('restore', 'A1')],
    );
    expect(run.outages).toMatchObject([{ isAbandoned: true, isOpen: false }]);
    expect(run.outages[0]?.toUs).toBeLessThan(19e6);
    expect(run.outcomes).toMatchObject({ committed: 0, failed: 0, unknown: 1, waiting: 0 });
  });

  it('lasts for as long as an application stays with the old writer', () => {
    const application = { ...DEFAULT_APPLICATION, dnsCacheUs: 600e6 };
    const run = recordClients(
      presetWith('quiet', [[1_000, ...each('crash', 'W')]], { application }),
      20_000,
    );
    expect(run.outages).toMatchObject([{ isOpen: true }]);
    expect(run.outcomes.failed).toBeGreaterThan(100);
  });
});

describe('no outage comes from', () => {
  it('three kills and three restarts between two writes', () => {
    const write: Act = { op: 'write', count: 1 };
    const run = idle(
      300,
      [1, write],
      [10, ...each('crash', 'A1 B1 C1')],
      [20, ...each('restore', 'A1 B1 C1')],
      [200, write],
    );
    expect(run).toMatchObject({ outages: [], outcomes: { committed: 2 } });
  });

  it('a partition between two writes of the sparse load', () => {
    const run = sparse(
      600,
      [300, ...toggle('isolate', 'A1 B1 C1')],
      [315, ...toggle('isolate', 'A1 B1 C1', false)],
    );
    expect(new Set(kindsOf(run))).toEqual(new Set(['normal', 'none']));
  });

  it('a failover while the workload is paused', () => {
    const run = sparse(
      9_000,
      [300, { op: 'workload', workload: PAUSED }],
      [400, ...each('crash', 'W')],
    );
    expect(kindsOf(run)).toEqual(['normal', 'none', 'none']);
  });

  it('a lock wait', () => {
    const run = sparse(
      2_500,
      [300, sql({ kind: 'begin' }, UPDATE_ALL)],
      [2_000, sql({ kind: 'rollback' })],
    );
    expect(run.outages).toEqual([]);
    expect(run.at(1_900).writes.at(-1)).toMatchObject({ waitsForLock: true });
  });

  it('an SQL error, or a write to a replica', () => {
    const run = idle(3_000, [1, sql(INSERT, INSERT)], [100, sqlAct(102, 'R1', INSERT)]);
    expect(run).toMatchObject({ outages: [], outcomes: { committed: 1, failed: 2, unknown: 0 } });
  });

  it('an overloaded writer that keeps committing', () => {
    const run = recordClients(INCIDENTS['small-replica'].run, 3_000);
    expect(run.outages).toEqual([]);
    expect(run.outcomes.committed).toBeGreaterThan(10);
  });

  it('a long statement', () => {
    const script: TimedActs[] = [[1, ...toggle('slow', 'W'), sql(UPDATE_ALL)]];
    const run = recordClients(presetWith('quiet', script, { allocationLimit: 20 }), 1_000);
    expect(run.at(100).outcomes.waiting).toBe(1);
    expect(run).toMatchObject({ outages: [], outcomes: { committed: 1 } });
  });
});

describe('the pace', () => {
  it('is slower after three slow writes, and stays so', () => {
    const run = sparse(1_000, [300, ...toggle('slow', 'A1 B1 C1')]);
    for (let ms = 301; ms < 1_000; ms += 10) {
      const { kind, count = 0 } = run.at(ms).writes.at(-1) ?? {};
      expect(kind).toBe(['none', 'few', 'few'][count] ?? 'slower');
    }
  });

  it('returns to normal when a restart completes', () => {
    const script: TimedActs[] = [
      [30, ...each('crash', 'C1 C2'), ...toggle('slow', 'B1')],
      [60, ...each('restore', 'C1')],
    ];
    expect(kindsOf(recordClients(presetWith('six-copies', script), 400)).slice(-2)).toEqual([
      'slower',
      'normal',
    ]);
  });

  it.each([
    ['one-row', 150],
    ['first-write', 10],
    ['rough-day', 10],
    ['busy', 3],
  ])('takes no noise for a slowdown in %s', (id, everyMs) => {
    const script = Array.from(
      { length: 12 },
      (_, i): TimedActs => [(i + 1) * everyMs, { op: 'loss', ppm: 0 }],
    );
    const kinds = [1, 2, 3, 4].flatMap((seed) =>
      kindsOf(recordClients({ ...presetWith(id, script), seed }, 14 * everyMs)),
    );
    expect(kinds).toContain('normal');
    expect(kinds.filter((kind) => kind === 'slower' || kind === 'stopped')).toEqual([]);
  });
});

describe('reads in engine 11', () => {
  it('get a lane once one fails, and stop until one succeeds', () => {
    const script: TimedActs[] = [
      [300, ...each('crash', 'R1')],
      [1_500, ...each('restore', 'R1')],
    ];
    const run = recordClients(presetWith('one-row', script, { engine: 11 }), 3_000);
    expect(run.at(500).reads).toEqual([]);
    expect(run.reads.slice(-2)).toMatchObject([{ kind: 'stopped', count: 0 }, { kind: 'normal' }]);
    expect(run.outages).toEqual([]);
  });

  it('have one outage while another replica answers', () => {
    const { reads } = recordClients(
      presetWith('first-write', [[10, ...each('crash', 'R1')]], { engine: 11 }),
      400,
    );
    expect(reads.filter(({ kind }) => kind === 'stopped')).toEqual([reads.at(-1)]);
    expect(reads.at(-1)?.count).toBeGreaterThan(0);
  });
});

describe('the check of commits', () => {
  it.each([
    ['crash', 'A1 A2 B1 B2 C1 C2', 0, true],
    ['lose', 'A1 B1 C1', 0, true],
    ['lose', 'A1 A2 B1 C1', 0, false],
    ['lose', 'A1 A2 B1 B2 C1 C2', 6, false],
  ] as const)('after %s of %s finds %i lost', (op, targets, lost, keepsCommits) => {
    const run = sparse(400, [300, ...each(op, targets)]);
    expect(run.outcomes).toMatchObject({ committed: 6, lost, keepsCommits });
    expect(run.at(299).outcomes).toMatchObject({ lost: 0, keepsCommits: true });
  });

  it('counts only the commits that the surviving disks missed', () => {
    const run = idle(
      100,
      [1, sql(INSERT)],
      [10, ...each('crash', 'C1 C2'), { op: 'write', count: 1 }],
      [50, ...each('lose', 'A1 A2 B1 B2')],
    );
    expect(run.outcomes).toMatchObject({ committed: 2, lost: 1, keepsCommits: false });
  });

  it('counts repaired copies', () => {
    const run = idle(
      91_000,
      [1, sql(INSERT)],
      [10, ...each('lose', 'A1 B1 C1')],
      [90_000, ...each('lose', 'A2 B2 C2')],
    );
    expect(run.outcomes).toMatchObject({ committed: 1, lost: 0, keepsCommits: true });
  });
});
