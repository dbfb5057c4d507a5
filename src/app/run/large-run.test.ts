import { expect, it } from 'vitest';
import { createWorld } from '../../scenario/open.ts';
import { createTerabyteRun } from '../../scenario/terabyte-run.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { getSegment } from '../../sim/aurora/view/view-actors.ts';
import { countGroupCopies } from '../../status/cluster/group-copies.ts';
import { fillGroupCaches } from './large-run.ts';

const terabyte = createTerabyteRun();
const withModel = (quorumModel: '4/6' | 'full-tail') => {
  const config = { ...terabyte.scenario.config, quorumModel };
  return { ...terabyte, scenario: { ...terabyte.scenario, config } };
};

function viewAfterFirstWrite(run: typeof terabyte) {
  const world = createWorld(run);
  Array.from(world.runUntil(45_000));
  return { world, view: buildClusterView(world) };
}

it('prepares the views and counts that a simulation of the run then uses', () => {
  const run = withModel('4/6');
  const prepared = new Set(fillGroupCaches(run));
  const { view } = viewAfterFirstWrite(run);
  for (const facts of [view.groups, countGroupCopies(view)])
    expect(facts.filter((each) => prepared.has(each)).length).toBeGreaterThan(90);
  expect(view).toEqual(viewAfterFirstWrite(withModel('4/6')).view);
});

it.each(['4/6', 'full-tail'] as const)('shows each segment of a %s volume as itself', (model) => {
  const { world, view } = viewAfterFirstWrite(withModel(model));
  for (const segment of view.groups.flatMap(({ segments }) => segments)) {
    const { context, chart } = getSegment(world, segment.id);
    const { id, group, host, kind, scl, floor, epochs } = context;
    expect(segment).toMatchObject({ id, group, host, kind, scl, floor, epochs, chart });
  }
});
