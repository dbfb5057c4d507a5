import { describe, expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../../scenario/six-copies-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../../sim/aurora/settings/deployment.ts';
import { openSandbox } from './sandbox.testkit.ts';

const kill = (...ids: string[]) => ids.map((target): Act => ({ op: 'crash', target }));
const destroy = (...ids: string[]) => ids.map((target): Act => ({ op: 'lose', target }));
const slow = (...ids: string[]) => ids.map((target): Act => ({ op: 'slow', target, on: true }));
const CONTROL_DOWN: Act = { op: 'control', on: false };
const HOME = createHomeRun();

async function sandboxAfter(acts: readonly Act[], settings: Partial<ClusterConfig> = {}) {
  const config = { ...HOME.scenario.config, ...settings };
  const sandbox = openSandbox({ ...HOME, scenario: { ...HOME.scenario, config } });
  await sandbox.act(...acts);
  return sandbox;
}

it.each<[string, Act[], Partial<ClusterConfig>?]>([
  ['cluster.nodes-down', kill('A1')],
  ['act.destroyed', destroy('A1')],
  ['cluster.writes-stop', [...kill('A1', 'B1'), ...destroy('C1')]],
  ['cluster.destroyed', destroy('A1', 'A2', 'B1', 'B2')],
  ['act.spare', kill('A3')],
  ['cluster.bare-quorum', [{ op: 'isolate', target: 'A1', on: true }, ...kill('B1')]],
  ['cluster.writes-stop', kill('A1', 'B1', 'C1', 'R1')],
  ['act.unchanged', [...kill('A1'), ...slow('A1')]],
  ['act.unchanged', [CONTROL_DOWN, { op: 'grow' }]],
  ['act.unchanged', [{ op: 'grow' }], { maxGroups: 1 }],
  ['cluster.no-failover', [CONTROL_DOWN, ...kill('W')]],
  [
    'cluster.no-failover',
    kill('W'),
    { detection: { ...HOME.scenario.config.detection, on: false } },
  ],
  ['notice.refused', kill('A1', 'A1')],
  ['notice.refused', [CONTROL_DOWN, { op: 'add-instance', az: 'C' }]],
])('shows %s after %j', async (id, acts, settings) => {
  expect((await sandboxAfter(acts, settings)).seen().id).toBe(id);
});

describe('what an answer says about commits', () => {
  async function medianWaitUs(acts: readonly Act[]): Promise<number> {
    const { player, wait } = await sandboxAfter(acts);
    const from = player.position();
    await wait(1_500_000);
    const waits = player
      .events(from)
      .flatMap(({ notes }) =>
        notes.flatMap((note) => (note.type === 'commit-returned' ? note.waitedUs : [])),
      );
    return waits.toSorted((a, b) => a - b)[waits.length >> 1]!;
  }

  it.each<[string, Act[], boolean]>([
    ['act.slow-node', slow('A1'), false],
    ['act.slow-node', slow('A1', 'B1'), false],
    ['act.slow-replica', slow('R1'), false],
    ['act.slow-commits', slow('A1', 'B1', 'C1'), true],
    ['act.slow-commits', [...kill('B1', 'C1'), ...slow('A1')], true],
    ['act.slow-writer', slow('W'), true],
  ])('is measurable for %s after %j', async (id, acts, isSlower) => {
    expect((await sandboxAfter(acts)).seen().id).toBe(id);
    expect((await medianWaitUs(acts)) > 2 * (await medianWaitUs([]))).toBe(isSlower);
  });

  it('promises none while every message is lost', async () => {
    const sandbox = await sandboxAfter([{ op: 'loss', ppm: 1_000_000 }, ...kill('A1')]);
    expect(sandbox.seen().claim).toEqual({ lossPercent: 100, down: ['A1'] });
  });
});

it.each([[kill('A1')], [kill('A1', 'B1', 'C1')], [slow('W')], [destroy('A1')]])(
  'returns to full color for good after %j, also in a link',
  async (acts) => {
    const sandbox = await sandboxAfter(acts);
    let colors = '';
    for (let k = 0; k < 100; k++) {
      colors += sandbox.presenter.screen().model.subject ? 'p' : 'F';
      await sandbox.wait(3_000);
    }
    expect(colors).toMatch(/^p+F+$/);
    const link = openSandbox(sandbox.player.run(), sandbox.player.position());
    expect(link.caption()).toEqual(sandbox.caption());
    expect(link.presenter.screen().model.subject).toBeUndefined();
  },
);

it('points “quorum again” only at a count that is a quorum', async () => {
  const { act, wait, presenter } = openSandbox(createSixCopiesRun(), SIX_COPIES_START_POSITION);
  await act(...kill('A1', 'B1', 'C1'));
  await wait(5_000);
  await act({ op: 'restore', target: 'A1' });
  await wait(95_000);
  const counts = new Set<boolean | undefined>();
  for (let k = 0; k < 1_000; k++) {
    await wait(200);
    const { caption, model } = presenter.screen();
    if (caption.id === 'cluster.writes-resume') counts.add(model.count?.sets[0]?.isMet);
  }
  expect([...counts]).toEqual([true]);
});

it.each([[kill('A1')], [kill('A1', 'B1')]])(
  'labels the failed nodes, and not the acks, after %j',
  async (acts) => {
    const { presenter } = await sandboxAfter(acts);
    expect(presenter.screen().subject?.parts[0]).toBe('machine:A1');
  },
);

it('answers a slow node during the steps, and then goes on', async () => {
  const sandbox = openSandbox();
  await sandbox.press();
  await sandbox.act(...slow('A1'));
  expect(sandbox.seen().id).toBe('act.slow-node');
  await sandbox.press();
  expect(sandbox.seen().id).toBe('step.sent');
});

it('follows a statement beside the tools', async () => {
  const sandbox = openSandbox();
  sandbox.presenter.setOptions({ hasTools: true });
  await sandbox.act({
    op: 'sql',
    session: 102,
    endpoint: 'cluster',
    statements: [{ kind: 'rollback' }],
    text: '',
  });
  expect(sandbox.seen().id).toBe('act.sql-running');
  await sandbox.wait(5_000);
  expect(sandbox.seen().id).toBe('act.sql-answered');
});

it('refreshes the caption less often under load, but not during a failover', async () => {
  const sandbox = openSandbox();
  const periodMsAt = (rateUs: number) => {
    sandbox.player.setRate(rateUs);
    sandbox.seen();
    return sandbox.presenter.captionPeriodMs();
  };
  expect([periodMsAt(100), periodMsAt(100_000)]).toEqual([100, 300]);
  await sandbox.act({ op: 'crash', target: 'W' });
  expect(periodMsAt(100_000)).toBe(100);
});

it('answers the acts on a deployment', async () => {
  const instances = (['A', 'B', 'C'] as const).map((az) => ({ az, tier: 1, size: 'r6g.large' }));
  const deployment = { ...DEFAULT_DEPLOYMENT_TUNING, instances };
  const workload = { ...HOME.scenario.config.workload, perSecond: 2 };
  const sandbox = await sandboxAfter([{ op: 'set-tier', target: 'R2', tier: 0 }], {
    deployment,
    workload,
    replicas: 2,
  });
  expect(sandbox.seen().id).toBe('act.tier');
  const crashed = await sandboxAfter(kill('W'), { deployment, workload, replicas: 2 });
  await crashed.wait(50_000_000);
  expect(crashed.seen()).toMatchObject({ id: 'cluster.promoted', claim: { writer: 'R1' } });
  for (const target of ['R1', 'W']) {
    await sandbox.act({ op: 'remove-instance', target });
    for (let k = 0; k < 20; k++) {
      expect.soft(sandbox.problems()).toEqual([]);
      await sandbox.wait(target === 'W' ? 2_500_000 : 1_000);
    }
    expect(sandbox.seen()).toMatchObject({
      id: 'act.instance-deleted',
      claim: { absent: [target] },
    });
  }
});

it.each([null, { of: 'node', index: 0 } as const])(
  'tells of a disk failure injected in %j',
  async (place) => {
    const fault = { is: 'disk-failure', in: place } as const;
    const statement = {
      kind: 'system',
      does: 'simulate',
      fault,
      ppm: 1_000_000,
      seconds: 1,
    } as const;
    const sandbox = await sandboxAfter([
      { op: 'sql', session: 102, endpoint: 'cluster', statements: [statement], text: '' },
    ]);
    sandbox.presenter.setOptions({ hasTools: true });
    await sandbox.wait(5_000);
    expect(sandbox.seen().id).toBe('cluster.injected-fault');
    expect(sandbox.problems()).toEqual([]);
  },
);

it('draws one count during a repair, without a name to explain', async () => {
  const { act, wait, presenter } = openSandbox();
  await act({ op: 'crash', target: 'A1' }, { op: 'replace', target: '0/a', reason: 'suspected' });
  await wait(200_000);
  const { copies, count } = presenter.screen().model;
  expect(copies).toHaveLength(1);
  expect(count?.sets).toMatchObject([{ name: '', needed: 4 }]);
});

it('sets apart the answer to a kill during a failover, which keeps the headline', async () => {
  const { act, wait, caption } = await sandboxAfter(kill('W'));
  await wait(1_000_000);
  expect(caption().minorAnswer).toBeUndefined();
  await act(...kill('C2'));
  await wait(1_000);
  expect(caption()).toMatchObject({ id: 'cluster.writer-away', minorAnswer: 'C2 is down.' });
});

it('does not show the previous write as committed once writes have stopped', async () => {
  const { act, wait, caption, presenter } = openSandbox();
  const client = () => presenter.screen().model.client;
  while (client()?.state !== 'committed') await wait(100);
  await act(...kill('A1', 'B1', 'C1'));
  expect(caption().id).toBe('cluster.writes-stop');
  expect(client()).toMatchObject({ state: 'idle', wordings: ['no quorum'] });
});
