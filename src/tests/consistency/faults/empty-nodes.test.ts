/** A storage node that restarts without its disk is up, but holds no copy. Every screen says so. */
import { expect, it } from 'vitest';
import { presetWith } from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { statusAnnouncement } from '../../../app/feeds/announcer.ts';
import { sandboxCaption } from '../../../app/sandbox/sandbox-caption.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { diagnose } from '../../../status/cluster/diagnose.ts';
import { clusterTableRows } from '../../../web/workbench/views/cluster/cluster-rows.ts';
import { sandboxPictureOf } from '../status-displays.testkit.ts';

const EMPTIED = ['A1', 'B1', 'C1'];
const END = endOfInstant(millis(1_000));
const run = {
  ...createHomeRun(),
  interventions: presetWith('quiet', [
    ...EMPTIED.map((target, k) => [250 + 60 * k, { op: 'lose', target }] as const),
    ...EMPTIED.map((target, k) => [500 + 100 * k, { op: 'restore', target }] as const),
  ]).interventions,
};
const world = createWorld(run);
while (world.hasEventBy(END)) world.step();
const view = buildClusterView(world);
const diagnosis = diagnose(view, world.network);

it('has every node up in the engine', () => {
  expect(view.hosts.filter(({ state }) => state !== 'up')).toEqual([]);
});

it('counts copies in “What happened”', () => {
  const lines = computeAccount(run, END).entries.map(({ consequence }) => consequence);
  expect(lines.at(-1)).toBe('Up after 50\u00a0ms, but empty. Three copies up, four needed.');
  expect(lines.join()).not.toMatch(/nodes/);
});

it('counts copies in the caption and the picture', () => {
  const { interventions } = run;
  const { headline } = sandboxCaption({ view, group: view.groups[0]!, diagnosis, interventions });
  expect(headline).toMatch(/^Three copies left: writes stop/);
  const { scene, description } = sandboxPictureOf(view);
  expect(JSON.stringify([scene, description])).not.toMatch(/nodes (are )?up/);
  expect(description).toContain('A1 empty');
});

it('calls the nodes empty in the table and to a screen reader', () => {
  const empty = clusterTableRows(view).filter(([, , status]) => status === 'empty');
  expect(empty.map(([id]) => id)).toEqual(EMPTIED);
  const { workload } = run.scenario.config;
  expect(statusAnnouncement(view, { shownUs: 0, state: 'paused', workload })).toContain(
    'Nothing is down. Up, but empty: A1, B1, and C1.',
  );
});
