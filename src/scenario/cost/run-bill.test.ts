import { describe, expect, it } from 'vitest';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../sim/aurora/settings/deployment.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { getInstance } from '../../sim/aurora/view/view-actors.ts';
import { millis } from '../../sim/engine/time.ts';
import { createWorld } from '../open.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { chooseInstances, formatInstanceClasses } from './instance-classes.ts';
import { billRun } from './run-bill.ts';
import { UsageMeter } from './usage.ts';

const BASE = DEFAULT_RUN.scenario.config;

const load = (perSecond: number, readPermille = 0, statementsPerTransaction = 1) => ({
  connections: 64,
  cachePages: 256,
  workload: { on: true, perSecond, readPermille, skewPermille: 0, statementsPerTransaction },
});

function simulate(changes: Partial<ClusterConfig>, ms: number, interventions: Intervention[] = []) {
  const config = { ...BASE, ...changes };
  const scenario = { ...DEFAULT_RUN.scenario, config };
  const world = createWorld({ ...DEFAULT_RUN, scenario, interventions });
  const usage = new UsageMeter();
  for (const event of world.runUntil(millis(ms))) usage.read(event);
  const view = buildClusterView(world);
  return {
    usage,
    cpuUs: view.instances.map(({ id }) => getInstance(world, id).context.cpu.totalUs),
    billAt: (overrides = {}) => billRun(usage, millis(ms), view, config, overrides),
  };
}

describe('the metered CPU time', () => {
  it.each([
    ['writes', load(2_000)],
    ['transactions of several statements', load(500, 300, 4)],
    ['reads on replicas', load(4_000, 1_000)],
  ])('is what the engine reserved on the busiest instance, for %s', (_, config) => {
    const { usage, cpuUs } = simulate(config, 50);
    expect(usage.cpu.busiestUs).toBeGreaterThan(millis(3));
    expect(usage.cpu.busiestUs).toBe(Math.max(...cpuUs));
  });

  it('follows the load to a new writer', () => {
    const promote = { op: 'promote', target: 'R1' } as const;
    const { usage, cpuUs } = simulate(load(20), 20_000, [
      { at: { timeUs: millis(1_000), n: 0 }, act: promote },
    ]);
    expect(usage.cpu.busiestUs).toBeGreaterThan(Math.max(...cpuUs));
  });
});

describe('the bill of a run', () => {
  it('prices a class that can carry the load, which reverses the advice', () => {
    const { billAt } = simulate({ ...load(10_000), replicas: 15 }, 60);
    const { bill, instances } = billAt();
    // 10,000 writes per second take 264 µs each.
    expect(instances.vcpusNeeded).toBeCloseTo(2.64, 0);
    expect(instances.classes).toEqual(Array(16).fill('db.r6g.xlarge'));
    expect(bill.lines.instances.standard).toBeCloseTo(16 * 0.519 * 730);
    expect(bill.total.standard).toBeLessThan(bill.total.optimized);
    // A saved price wins, even if it is that of the smallest class.
    const saved = billAt({ instance: 0.26 }).bill;
    expect(saved.lines.instances.standard).toBeCloseTo(16 * 0.26 * 730);
    expect(saved.total.optimized).toBeLessThan(saved.total.standard);
  });

  it('does not take the first statements for a heavy load', () => {
    const write = { at: { timeUs: 1, n: 0 }, act: { op: 'write', count: 20 } } as const;
    const { usage, billAt } = simulate(load(1), 1, [write]);
    expect(usage.cpu.busiestUs).toBeGreaterThan(millis(2));
    expect(billAt().instances.classes[0]).toBe('db.r6g.large');
  });

  it('keeps the classes of a deployment', () => {
    const instances = ['r5.2xlarge', 'r5.2xlarge', 't4g.medium'].map(
      (size) => ({ az: 'A', tier: 1, size }) as const,
    );
    const billed = simulate(
      { deployment: { ...DEFAULT_DEPLOYMENT_TUNING, instances } },
      20,
    ).billAt();
    expect(formatInstanceClasses(billed.instances).replaceAll('\u00a0', ' ')).toBe(
      '2 × db.r5.2xlarge, 1 × db.t4g.medium',
    );
    expect(billed.instances).toMatchObject({ vcpusNeeded: null, warning: null });
    expect(billed.bill.lines.instances.standard).toBeCloseTo((2 * 1.16 + 0.073) * 730);
  });
});

describe('the choice of a class', () => {
  it.each([
    [0, 'db.r6g.large'],
    [1.4, 'db.r6g.large'],
    [1.41, 'db.r6g.xlarge'],
    [3.98, 'db.r6g.2xlarge'],
    // The paper's peak of 121,000 writes per second saturated an 8xlarge.
    [121_000 * 0.000_264, 'db.r6g.12xlarge'],
    [45, 'db.r8g.24xlarge'],
    [134, 'db.r8g.48xlarge'],
  ])('leaves headroom, and gives %d vCPUs a %s', (vcpus, name) => {
    expect(chooseInstances([{}], vcpus)).toMatchObject({ classes: [name], warning: null });
  });

  it('warns if even the largest is too small', () => {
    expect(chooseInstances([{}], 140.5)).toMatchObject({
      classes: ['db.r8g.48xlarge'],
      vcpusNeeded: 140.5,
      warning:
        'No instance class can carry this load at 70% CPU: it needs 201 vCPUs, and db.r8g.48xlarge has 192.',
    });
  });

  it('warns if it estimates a price', () => {
    expect(chooseInstances([{ size: 'x2g.xlarge' }], 0)).toMatchObject({
      publishedPrice: 0.52,
      warning: expect.stringContaining('no published price for db.x2g.xlarge'),
    });
  });
});
