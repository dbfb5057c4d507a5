import { expect, it } from 'vitest';
import { listActions } from '../../../analysis/account/actions/list-actions.ts';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { leaveOut } from '../../account/leave-out.ts';
import { loadDetails } from '../details/load-details.ts';
import { linkTo, receive, type Script, scriptedRun } from './replay.testkit.ts';

const kill = (target: string): Act => ({ op: 'crash', target });
/** The kills of A1 and C1 each interrupt a write. */
const CLICKS: Script = [
  [210.3, kill('A1')],
  [257, kill('B1')],
  [302.95, kill('C1')],
  [305, kill('W')],
  [307, { op: 'restore', target: 'A1' }],
];
const open = (script: Script, ms: number, reducedMotion = true) =>
  receive(linkTo(scriptedRun(script), ms), reducedMotion);

async function stopsOf(script: Script, ms: number, run = createHomeRun()) {
  const { watch, next, screen, player, falseClaims } = await receive(
    linkTo(scriptedRun(script, run), ms),
  );
  const stops = [];
  for (await watch(); screen().steps; await next()) {
    expect(falseClaims()).toEqual([]);
    stops.push({ ...screen().caption, view: player.view(), ...player.position() });
  }
  return stops;
}

it('follows a write in flight to its commit, or to its last ack', async () => {
  const [before, first, , third] = await stopsOf(CLICKS, 310);
  const waiting = [before, first].map((stop) => stop?.view.instances[0]?.waitingCommits.length);
  expect(waiting).toEqual([1, 0]);
  expect(third?.timeUs).toBeGreaterThan(304_000);
});

it('follows a restart until the node is up, and plays on to a failover under way', async () => {
  const [restart, , last] = (await stopsOf(CLICKS, 18_002)).slice(5);
  expect(restart?.headline).toBe('A1 is up.');
  expect(last?.timeUs).toBe(18_002_000);
  expect(last?.detail).toMatch(/^To recover, it asks.* A1 is back\.$/);
});

it('stops in a failover’s restart, names the phases on the way, and adds no stop', async () => {
  const { watch, next, screen } = await open([[300, kill('W')]], 19_000, false);
  const [titles, headlines] = [[] as string[], [...(await watch())]];
  for (; screen().steps; headlines.push(...(await next())))
    titles.push(screen().steps?.title ?? '');
  expect(titles).toEqual([
    'Before the first action',
    'Killed the writer',
    'Noticing, then restarting',
    'Aurora failed over to R1',
  ]);
  expect(headlines).toEqual(
    expect.arrayContaining(['Noticing, then restarting…', 'Restarting, then recovery…']),
  );
});

it('answers a restart that the next action cuts short', async () => {
  const stops = await stopsOf([...CLICKS, [309, kill('A2')]], 2_000);
  expect(stops[5]?.headline).toBe('A1 is starting.');
  expect(stops).toHaveLength(7);
});

it('follows an added replica until it is ready', async () => {
  await loadDetails();
  const run = createHomeRun();
  const { config } = run.scenario;
  // The time to create an instance is a multiple of this timeout.
  const detection = { ...config.detection, instanceUs: 100_000 };
  const scenario = { ...run.scenario, config: { ...config, detection } };
  const stops = await stopsOf([[10, { op: 'add-instance', az: 'C' }]], 4_000, { ...run, scenario });
  expect(stops[1]?.headline).toBe('R2 is open, and its memory is empty.');
});

const REPLICAS: Script = [
  [300, addInstanceAct('C')],
  [310, addInstanceAct('A')],
  [4_500, kill('R1')],
];

it('follows consecutive additions as one step, and then says who answers the reads', async () => {
  const stops = await stopsOf(REPLICAS, 6_000);
  expect(stops).toHaveLength(3);
  expect(stops[1]?.view.instances.filter(({ readShare }) => readShare).length).toBeGreaterThan(1);
  expect(`${stops[2]?.headline} ${stops[2]?.detail}`).toContain('R2 and R3');
});

it('leaves out consecutive additions together', async () => {
  const { app, player, settle, screen } = await open(REPLICAS, 6_000);
  await settle(leaveOut(app.playing, listActions(player.run())[0]!));
  expect(screen().caption).toMatchObject({
    headline: 'Without adding two replicas, all reads go to the writer.',
    detail: 'With it, they went to R2 and R3.',
  });
});

it('plays to the first consequence by itself, and stays at the start after Previous', async () => {
  const { watch, settle, screen, app } = await open(CLICKS, 310, false);
  const ids = [];
  for (const press of [watch, () => app.director.move(-1)]) {
    await press();
    for (let frame = 0; frame < 60; frame++) await settle();
    ids.push(screen().caption.id);
  }
  expect(ids).toEqual(['cluster.nodes-down', 'cluster.healthy']);
});

it.each([false, true])('answers an act in a comparison (in its replay: %s)', async (isReplay) => {
  const { app, player, presenter, screen, settle, watch, next } = await open(CLICKS, 310);
  await settle(leaveOut(app.playing, listActions(player.run())[2]!));
  if (isReplay) for (const press of [watch, next]) await press();
  await settle(presenter.controls.act(kill('C2')));
  expect(screen().isSummary).toBeUndefined();
  expect(screen().links).toContain('undo');
  expect(screen().caption.detail.includes('three later actions')).toBe(isReplay);
});

it.each<Act>([kill('C2'), { op: 'sql', session: 1, endpoint: 'W', statements: [], text: '' }])(
  'says that $op replaced later actions, only beside Undo',
  async (act) => {
    const { player, presenter, screen, settle } = await open(CLICKS, 230);
    presenter.setOptions({ hasTools: true });
    await settle(player.executeAct(act));
    player.seek(endOfInstant(240_000));
    expect(screen().caption.detail).toContain('four later actions');
    expect(screen().links).toContain('undo');
    player.seek(endOfInstant(1_000));
    expect(screen().caption.detail).not.toContain('Undo');
    await settle(presenter.controls.undo());
    player.seek(endOfInstant(240_000));
    expect(screen().caption.detail).not.toContain('Undo');
  },
);

it('stops at a finished repair only once the picture has the new copy', async () => {
  const run = createHomeRun();
  const { config } = run.scenario;
  const detection = { ...config.detection, segmentUs: 200_000 };
  const scenario = { ...run.scenario, config: { ...config, detection, copyMbps: 1_000_000 } };
  const stops = await stopsOf([[10, kill('A1')]], 2_000, { ...run, scenario });
  const { view } = stops.find(({ headline }) => headline.startsWith('Aurora rebuilt'))!;
  expect(view.groups[0]?.segments.map(({ host }) => host)).not.toContain('A1');
});
