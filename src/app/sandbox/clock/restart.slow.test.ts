import { describe, expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { machineItems } from '../../../web/frame/menu/machine-items.ts';
import { offeredActs, openSandbox } from '../answers/sandbox.testkit.ts';
import { pictureOf, viewportInEmbed, viewportInWindow } from '../picture.testkit.ts';
import { reopen } from '../stepping.testkit.ts';
import { FRAME_MS, play } from './play.testkit.ts';

const KILL: Act = { op: 'crash', target: 'W' };
const RESTART = 'failover.target-restart';

async function openAtRestart(fault = KILL, run: Run = createHomeRun(), at = HOME_START_POSITION) {
  const sandbox = openSandbox(run, at);
  const skip = async () => {
    sandbox.presenter.screen().skipWait!();
    await sandbox.player.settled();
    expect(sandbox.problems()).toEqual([]);
    return sandbox.caption();
  };
  await sandbox.act(fault);
  await skip();
  return { ...sandbox, skip, shown: () => sandbox.presenter.screen() };
}

describe.each([
  ['10 GB', createHomeRun, HOME_START_POSITION],
  ['1 TB', createTerabyteRun, TERABYTE_START_POSITION],
])('at %s', (_, createRun, at) => {
  it('the main button skips each wait with one press', async () => {
    const { caption, skip, shown } = await openAtRestart(KILL, createRun(), at);
    expect(caption()).toMatchObject({ id: RESTART, claim: { hasReader: false } });
    expect((await skip()).id).toBe('cluster.promoting');
    expect(shown().skipWait).toBeUndefined();
  });

  it('the target keeps its cache, and its progress follows the time, also in a link', async () => {
    const sandbox = await openAtRestart(KILL, createRun(), at);
    await sandbox.wait(seconds(5.5));
    const { description, text } = pictureOf(sandbox.shown());
    expect(description).toMatch(/\(R1\) in AZ B: restarting as the writer, with its cache/);
    expect(text('R1.name')).toMatch(/^R1, restarting/);
    const linked = reopen(sandbox).presenter.screen();
    expect(linked.caption).toEqual(sandbox.caption());
    for (const viewport of [undefined, viewportInWindow(393, 659), viewportInEmbed(640, 420)]) {
      const { items } = pictureOf(linked, viewport);
      const [done = 0, whole = 0] = ['R1.restarted', 'R1.restart'].flatMap((id) =>
        items.flatMap((item) => (item.id === id && item.kind === 'rect' ? item.w : [])),
      );
      expect(done / whole).toBeCloseTo(0.5, 1);
    }
  });
});

it('the opened target shows the pages that it keeps', async () => {
  const { presenter, shown } = await openAtRestart();
  presenter.open({ id: 'R1' });
  expect(pictureOf(shown()).openedDescription?.()).toMatch(/holds 16 of 16 pages.*survives/);
});

it.each<[Act, number]>([
  [KILL, 0],
  [KILL, seconds(12)],
  [{ op: 'crash-zone', az: 'A' }, 0],
  [{ op: 'isolate', target: 'W', on: true }, 0],
])('after %j and %i µs, one press repeats the fault with a second replica', async (fault, us) => {
  const { presenter, player, wait, shown, skip } = await openAtRestart(fault);
  await wait(us);
  const before = player.run();
  expect(shown().links).toContain('second replica');
  await presenter.controls.trySecondReplica();
  player.pause();
  expect(await skip()).toMatchObject({ id: RESTART, claim: { hasReader: true, readers: ['R2'] } });
  expect(shown().links).not.toContain('second replica');
  const from = player.position();
  await wait(seconds(10));
  const replies = player
    .events(from, player.position())
    .flatMap(({ notes }) => notes)
    .filter((note) => note.type === 'replied' && note.instance === 'R2');
  expect(replies.length).toBeGreaterThan(30);
  await presenter.controls.undo();
  expect(player.run()).toBe(before);
});

it.each<[string, Act, string | undefined]>([
  ['killing the target', { op: 'crash', target: 'R1' }, undefined],
  ['restarting the old writer', { op: 'restore', target: 'W' }, 'R1'],
  ['adding a replica', { op: 'add-instance', az: 'C', launchUs: seconds(3) }, 'R1'],
])('captions stay true after %s during the restart', async (_, act, writer) => {
  const sandbox = await openAtRestart();
  await sandbox.act(act);
  for (let k = 0; k < 4; k++) {
    expect(sandbox.problems()).toEqual([]);
    expect(sandbox.caption().id === RESTART).toBe(!!writer);
    await sandbox.wait(seconds(3));
  }
  const open = sandbox.player
    .view()
    .instances.find((each) => each.role === 'writer' && each.state === 'open');
  expect(open?.id).toBe(writer);
});

it('a target that was killed has lost its cache, and is only starting', async () => {
  const { click, caption, player } = await openAtRestart();
  await click('R1', 'R1');
  expect(player.view().instances[1]).toMatchObject({ state: 'restarting', cache: [] });
  expect(caption().id).toBe('cluster.writer-away');
});

it('engine 12 has no restart, and offers no second replica', async () => {
  const { scenario, ...run } = createHomeRun();
  const old: Run = {
    ...run,
    scenario: { ...scenario, config: { ...scenario.config, engine: 12 } },
  };
  const { caption, shown } = await openAtRestart(KILL, old);
  expect(caption().id).toBe('cluster.promoting');
  expect(shown().links).toEqual(['undo']);
});

it('has a stopwatch only where no strip times the failover', async () => {
  const { presenter, shown } = await openAtRestart();
  expect(shown().model.elapsed?.since).toBe('since the writer failed');
  presenter.setOptions({ hasAccount: true });
  expect(shown().model.elapsed).toBeNull();
});

it('takes at most 18 s to watch', async () => {
  const { phases } = await play([2, 'W', 19]);
  expect(phases.at(-1)?.shown[0]?.caption.id).toBe('cluster.promoted');
  expect(phases.slice(0, -1).flatMap(({ shown }) => shown).length * FRAME_MS).toBeLessThanOrEqual(
    18_000,
  );
});

it('does not say that reads stop while a cut-off writer answers them from its cache', async () => {
  const { caption } = await openAtRestart({ op: 'isolate-zone', az: 'A', on: true });
  expect(caption()).toMatchObject({ id: RESTART, claim: { hasReader: true } });
  expect(caption().detail).toContain('Reads go to the old writer');
});

it('refuses another failover while one is under way, in the menu and in its answer', async () => {
  const sandbox = openSandbox();
  await sandbox.act({ op: 'add-instance', az: 'C', launchUs: seconds(1) });
  await sandbox.wait(seconds(2));
  const item = () =>
    machineItems(sandbox.player.view(), { kind: 'instance', id: 'R2' }, {} as never).items.find(
      ({ label }) => label === 'Fail over to it',
    );
  expect(item()).toMatchObject({ disabledReason: undefined });
  await sandbox.act({ op: 'promote', target: 'R1' });
  await sandbox.wait(seconds(4));
  expect(item()).toMatchObject({ disabledReason: 'A failover to R1 is under way.' });
  expect(offeredActs(sandbox.player.view()).map(({ op }) => op)).not.toContain('promote');
  await sandbox.act({ op: 'promote', target: 'R2' });
  expect(`${sandbox.caption().headline} ${sandbox.caption().detail}`).toContain('ignored');
  await sandbox.wait(seconds(9));
  expect(item()).toMatchObject({ disabledReason: undefined });
});

it('a target that is killed and restarted starts over, without its cache', async () => {
  const { act, wait, problems, shown, player } = await openAtRestart();
  await act({ op: 'crash', target: 'R1' });
  await wait(seconds(0.5));
  await act({ op: 'restore', target: 'R1' });
  for (const us of [seconds(0.05), seconds(1), seconds(9.5)]) {
    await wait(us);
    expect(problems()).toEqual([]);
    expect(player.view().endpoint.writer).toBe('W');
  }
  expect(pictureOf(shown()).description).toMatch(
    /\(R1\) in AZ B: restarting as the writer(?!, with)/,
  );
  await wait(seconds(1));
  expect(player.view().endpoint.writer).toBe('R1');
});
