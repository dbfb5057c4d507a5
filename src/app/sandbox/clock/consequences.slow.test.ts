import { expect, it, vi } from 'vitest';
import { statementAct, writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { REPAIR_LABEL } from '../../run/repair-settings.ts';
import { pictureOf, viewportInWindow } from '../picture.testkit.ts';
import { FRAME_MS, play, type Script } from './play.testkit.ts';

const REPAIR = { link: REPAIR_LABEL };
const WHY = { link: 'Why no repair?' };
const SKIP = 'Skip the wait';
const ADD = { op: 'add-instance', az: 'C' } as const;

it.each<[string, Script, string]>([
  ['a partitioned writer', [{ op: 'isolate', target: 'W', on: true }], 'cluster.promoted'],
  ['a planned failover', [{ op: 'promote', target: 'R1' }], 'cluster.promoted'],
  ['a failover without a replica', ['R1', 'W'], 'cluster.promoted'],
  ['a destroyed disk', [{ op: 'lose', target: 'A1' }, REPAIR], 'repair.done'],
  ['a zone and one more node', ['C', 'B1', 5, REPAIR], 'repair.done'],
  ['the writer’s zone and one more node', ['A', 'B1', REPAIR], 'repair.done'],
  ['three nodes', ['A1', 'B1', 'C1', REPAIR], 'repair.done'],
])('%s reaches its consequence within 20 seconds', async (_, script, id) => {
  const { phases, seen, player, presenter } = await play([...script, 20]);
  expect(seen().id).toBe(id);
  for (const { headline, shown } of phases.slice(0, -1)) {
    expect(shown.length * FRAME_MS, headline).toBeGreaterThanOrEqual(3_000);
    expect(shown[0]?.caption.subject, headline).toBeDefined();
  }
  const { interventions } = player.run();
  expect(interventions).toHaveLength(
    script.filter((step) => step !== REPAIR && typeof step !== 'number').length,
  );
  expect(presenter.screen().model.elapsed?.fromUs).toBe(interventions.at(-1)?.at.timeUs);
  expect(player.view().groups[0]?.health).toBe('writes continue');
});

it('keeps a pronoun next to its subject in the failover that follows a repair', async () => {
  const { phases } = await play(['A', 'B1', REPAIR, 20]);
  const details = phases.map(({ shown }) => shown[0]?.caption.detail);
  expect(details.find((detail) => detail?.includes('It asked'))).toMatch(/^It asked/);
});

it('still reports a repair after a seek, and offers no other that cannot help', async () => {
  const { player, presenter, seen } = await play(['A', 'B1', REPAIR, 20]);
  player.seekUntil(player.position().timeUs + 1_000);
  expect(player.skipRequest()).toBeNull();
  expect(seen()).toMatchObject({ id: 'repair.done', detail: expect.stringContaining('cannot') });
  expect(presenter.screen().links.map((link) => link[0])).not.toContain(REPAIR_LABEL);
});

it.each([4, 6])('offers no repair once %i disks are destroyed', async (count) => {
  const targets = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].slice(0, count);
  const { presenter } = await play([
    ...targets.map((target) => ({ op: 'lose', target }) as const),
    1,
  ]);
  expect(presenter.screen().links).toEqual(['backup', 'undo']);
});

it.each([9, 12])(
  'skips the wait of SQL that must find the new writer, sent %i s after the kill',
  async (delay) => {
    const begin = statementAct({ kind: 'begin' }, CLUSTER_ENDPOINT);
    const commit = statementAct({ kind: 'commit' }, CLUSTER_ENDPOINT);
    const update = writeWordAct(1900, 'x');
    const { player, presenter, wait, phases } = await play([
      begin,
      3,
      'W',
      delay,
      update,
      commit,
      update,
    ]);
    presenter.setOptions({ hasTools: true });
    wait(30);
    const client = player.view().clients.find(({ kind }) => kind === 'console');
    expect(client).toMatchObject({ endpoint: 'R1', waitingSinceUs: null, queued: 0 });
    expect(phases.map(({ shown }) => shown[0]?.caption.id)).toContain('act.sql-reconnecting');
  },
);

it('reports a repair that the wait for a new replica passes, and answers the next request', async () => {
  const { phases, seen, presenter } = await play(['A1', ADD, 6]);
  expect(phases.map(({ shown }) => shown[0]?.caption.id)).toEqual([
    'wait.creating',
    'replica.empty',
  ]);
  expect(seen().detail).toContain('A3 has replaced A1');
  await presenter.controls.act({ op: 'read', target: 'R2' });
  expect(seen().id).toMatch(/^act\./);
});

it.each<[Script]>([
  [[{ op: 'lose', target: 'A1' }]],
  [['A1', 'B1', 'C1', ADD]],
  [['A1', REPAIR, 'B1']],
])('skips to no repair unasked after %j', async (script) => {
  const { player } = await play([...script, 15]);
  expect(player.shownUs()).toBeLessThan(seconds(1));
});

it.each<[Script, string]>([
  [['C'], 'AZ C is unavailable'],
  [['C', 'A1', 'B1'], 'read quorum'],
  [['A3', 'A4', 'A1'], 'no spare'],
  [[{ op: 'control', on: false }, 'A1'], 'control plane'],
])('says why repair cannot help after %j', async (script, reason) => {
  const { seen, player } = await play([...script, WHY, 1]);
  expect(seen()).toMatchObject({ id: 'repair.blocked', detail: expect.stringContaining(reason) });
  player.seekUntil(seconds(75));
  expect(player.landmarks().flatMap(({ notes }) => notes.map(({ type }) => type))).not.toContain(
    'hydrated',
  );
});

it.each([
  ['the user', 5_000, false, false],
  ['a program', 500, true, false],
  ['the constant pace', 500, false, true],
])('keeps a rate that %s chose, until the user skips', async (_, rateUs, isExact, isConstant) => {
  const { player, wait, follow, seen, setHooks, presenter } = await play(['W']);
  setHooks({ skipsIdleTime: () => false, ...(isConstant && { keepsRate: () => true }) });
  player.setRate(rateUs, isExact);
  wait(1);
  const fromUs = player.shownUs();
  wait(5);
  expect(player.shownUs() - fromUs).toBeCloseTo(5 * rateUs);
  for (const id of ['failover.target-restart', 'cluster.promoting']) {
    presenter.screen().skipWait?.();
    await player.settled();
    expect([seen().id, player.isPlaying()]).toEqual([id, true]);
  }
  follow(SKIP);
  wait(20);
  expect([seen().id, player.rateUs()]).toEqual(['cluster.promoted', rateUs]);
});

it('paces a failover at a slow rate that an embed does not keep', async () => {
  const { player, wait, seen, setHooks } = await play(['W']);
  setHooks({ skipsIdleTime: () => false, keepsRate: () => false });
  player.setRate(100);
  wait(22);
  expect(seen().id).toBe('cluster.promoted');
});

it('a new replica’s label leaves the stopwatch in view on a phone', async () => {
  const { presenter } = await play(['B1', ADD, 1]);
  const { texts } = pictureOf(presenter.screen(), viewportInWindow(393, 659));
  expect(texts.filter(({ id }) => /^elapsed.*time$/.test(id))).toHaveLength(1);
  expect(texts.some(({ of }) => of === 'subject')).toBe(true);
});

it('a heavy skip shows its progress, and stays stopped', async () => {
  const { player, frames, wait, follow } = await play([ADD], false, createSixCopiesRun());
  frames.costMs = 1;
  frames.advance(6_000, FRAME_MS);
  expect(player.seekProgress()?.toUs).toBeGreaterThan(seconds(120));
  expect(player.seekProgress()?.fraction).toBeGreaterThan(0);
  player.pause();
  const stoppedUs = player.shownUs();
  player.play();
  wait(8);
  expect(player.shownUs() - stoppedUs).toBeLessThan(seconds(0.1));
  follow(SKIP);
  wait(1);
  expect(player.state()).toBe('seeking');
});

it('with the tools, builds no view for steady frames, but paces a failover', async () => {
  const { player, presenter, frames, wait, seen } = await play([]);
  presenter.setOptions({ hasTools: true });
  presenter.screen();
  const [view, fromUs] = [vi.spyOn(player, 'view'), player.shownUs()];
  frames.advance(80, 16);
  expect(player.shownUs()).toBeGreaterThan(fromUs);
  expect(view).not.toHaveBeenCalled();
  view.mockRestore();
  await presenter.controls.act({ op: 'crash', target: 'W' });
  wait(22);
  expect(seen().id).toBe('cluster.promoted');
});

it('neither promises nor waits for a repair that 3 of 6 cannot finish', async () => {
  const run = createHomeRun();
  const config = { ...run.scenario.config, mutations: ['three-writes'] } as const;
  const { seen, player, wait } = await play(['A1', 'B1', 'C1', WHY, 1], false, {
    ...run,
    scenario: { ...run.scenario, config },
  });
  expect(seen()).toMatchObject({
    id: 'repair.blocked',
    detail: expect.stringContaining('are a write quorum'),
  });
  player.intervene({ op: 'replace', target: 'A1', reason: 'suspected' });
  player.seekUntil(seconds(10));
  wait(8);
  expect(player.shownUs()).toBeLessThan(seconds(11));
  expect(seen().detail).toContain('are a write quorum');
  expect(seen().detail).not.toContain('taking over');
});
