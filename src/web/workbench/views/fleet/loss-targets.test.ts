import { expect, it } from 'vitest';
import { countUsedHosts, fleetFromView } from '../../../../analysis/fleet/fleet.ts';
import { createHomeRun } from '../../../../scenario/home-run.ts';
import { createWorld } from '../../../../scenario/open.ts';
import { buildClusterView } from '../../../../sim/aurora/view/cluster-view.ts';
import { searchFleet } from './loss-targets.ts';

const fleet = fleetFromView(buildClusterView(createWorld(createHomeRun())));

it('finds a group or a node by any of its names', () => {
  for (const name of ['0', 'group 0', 'Protection group 0', 'PG 0', 'pg0'])
    expect(searchFleet(fleet, name)).toEqual({ group: 0 });
  for (const name of ['b2', 'node B2'])
    expect(searchFleet(fleet, name)).toMatchObject({ host: { id: 'B2' } });
  for (const name of ['group 1', 'group', 'node']) expect(searchFleet(fleet, name)).toBeNull();
});

it('counts six nodes at 10 GB, without the spares', () => {
  expect([countUsedHosts(fleet), fleet.hosts.length]).toEqual([6, 12]);
});
