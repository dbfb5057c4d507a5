import { expect, it } from 'vitest';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createWorld } from '../../scenario/open.ts';
import { actAt } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { partitionAct } from '../../sim/aurora/script-builders.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { diagnose } from '../cluster/diagnose.ts';
import { repairOutlook } from './repair-outlook.ts';

const REPLACE = actAt(100, { op: 'replace', target: 'A1', reason: 'suspected' });
const destroy = (ms: number, ...targets: string[]) =>
  targets.map((target) => actAt(ms, { op: 'lose', target }));

const byTime = (a: Intervention, b: Intervention) => a.at.timeUs - b.at.timeUs;

function clusterAt(
  endS: number,
  interventions: readonly Intervention[],
  ...mutations: MutationName[]
) {
  const { scenario, seed } = createHomeRun();
  const config = {
    ...scenario.config,
    workload: { ...scenario.config.workload, on: false },
    mutations,
  };
  const world = createWorld({ scenario: { ...scenario, config }, seed, interventions });
  while (world.hasEventBy(endOfInstant(seconds(endS)))) world.step();
  const view = buildClusterView(world);
  const nodes = view.groups[0]?.segments.map(({ host }) => host);
  return { ...repairOutlook(view), nodes, remedy: diagnose(view, world.network).remedy };
}

it('expects a copy to finish if the read quorum was lost only after it began', () => {
  const kills = ['B1', 'C1', 'C2'].map((target) => actAt(2_000, { op: 'crash', target }));
  const acts = [...destroy(1, 'A1'), REPLACE, ...kills];
  expect(clusterAt(3, acts).copying).toMatchObject([{ from: 'A1' }]);
  expect(clusterAt(20, acts).nodes).not.toContain('A1');
});

it('offers a repair as the remedy only if it can finish', () => {
  const acts = destroy(1, 'A1', 'B1', 'C1');
  expect(clusterAt(1, acts).remedy.action?.act.op).toBe('replace');
  expect(clusterAt(20, [...acts, REPLACE]).nodes).not.toContain('A1');

  const stuck = clusterAt(20, [...acts, REPLACE], 'three-writes');
  expect(stuck.nodes).toContain('A1');
  for (const { remedy } of [clusterAt(1, acts, 'three-writes'), stuck]) {
    expect(remedy.action?.act.op).not.toBe('replace');
    expect(remedy.isAutomatic).toBe(false);
  }
});

const [SPARES, SOURCES] = [
  ['A3', 'A4'],
  ['A2', 'B1', 'B2', 'C1', 'C2'],
];

it.each([
  ['to its sources, before the copy', 50, partitionAct(SPARES, SOURCES)],
  ['from its sources, during the copy', 2_000, partitionAct(SOURCES, SPARES)],
])('expects no repair while a spare’s links are cut %s', (_, ms, cut) => {
  const acts = [...destroy(1, 'A1'), REPLACE, actAt(ms, cut)].sort(byTime);
  for (const endS of [(ms + 1) / 1_000, 20]) {
    const { blocked, copying, waiting, nodes } = clusterAt(endS, acts);
    expect([copying, waiting]).toEqual([[], []]);
    expect(blocked).toMatchObject([{ node: 'A1', obstacle: { kind: 'cut-links' } }]);
    expect(nodes).toContain('A1');
  }
  const { remedy } = clusterAt(20, acts);
  expect(remedy.isAutomatic).toBe(false);
  expect(clusterAt(30, [...acts, actAt(20_000, remedy.action!.act)]).nodes).not.toContain('A1');
});

it('expects a copy to finish while its spare reaches one source', () => {
  const acts = [...destroy(1, 'A1'), REPLACE, actAt(2_000, partitionAct(SOURCES.slice(1), SPARES))];
  const { copying, remedy } = clusterAt(3, acts);
  expect(copying).toMatchObject([{ from: 'A1' }]);
  expect(remedy.isAutomatic).toBe(true);
  expect(clusterAt(20, acts).nodes).not.toContain('A1');
});
