import { describe, expect, test } from 'vitest';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import {
  growthSpan,
  hasNoWriteWaited,
  readGrowth,
} from '../../../analysis/cluster/volume/growth.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { openSandbox } from '../answers/sandbox.testkit.ts';
import { FRAME_MS, play } from '../clock/play.testkit.ts';
import { liveScreen } from '../live-screen.ts';
import { trackReplacedActions } from '../replay/replaced-actions.ts';
import { deriveSandboxState } from '../sandbox-state.ts';

/** Failures are detected sooner than in the preset, so that a repair takes less to simulate. */
function createRun(change: Partial<ClusterConfig> = {}) {
  const { scenario, ...run } = createTerabyteRun();
  const detection = { ...scenario.config.detection, segmentUs: seconds(2) };
  return {
    ...run,
    scenario: { ...scenario, config: { ...scenario.config, detection, ...change } },
  };
}

function openVolume(change?: Partial<ClusterConfig>) {
  const sandbox = openSandbox(createRun(change), TERABYTE_START_POSITION);
  const { player, presenter } = sandbox;
  const links = () => presenter.screen().links.filter((link) => typeof link !== 'string');
  return {
    ...sandbox,
    /** Checks the caption's claim against the run, too. */
    text: () => `${sandbox.seen().headline} ${sandbox.seen().detail}`,
    nodesOf: (group: number) => player.view().groups[group]!.segments.map(({ host }) => host),
    countOn: (node: string) =>
      player.view().groups.filter(({ segments }) => segments.some(({ host }) => host === node))
        .length,
    account: () => computeAccount(player.run(), player.position()),
    follow(label: string) {
      links().find(([each]) => each === label)![1]();
      player.pause();
    },
  };
}

test('the welcome and a kill count the whole volume, and hold still from write to write', async () => {
  const { text, wait, click, countOn } = openVolume();
  expect(text()).toMatch(
    /six of these 48 nodes.*Three databases share one volume.* 100 protection groups/,
  );
  await click('B6');
  const texts = new Set<string>();
  for (let k = 0; k < 8; k++) {
    await wait(millis(37));
    texts.add(text());
  }
  expect([...texts]).toEqual([
    expect.stringContaining(
      `${countOn('B6')} of 100 groups have five copies left: writes continue`,
    ),
  ]);
});

test('a group without a quorum stops every commit once the offered write reaches it', async () => {
  const { text, wait, click, nodesOf, follow, player } = openVolume();
  await click(...nodesOf(41).filter((_, slot) => slot % 2));
  await wait(millis(100));
  expect(text()).toMatch(/^Group 41 has three copies left: no write quorum/);
  const { commits } = player.view().counters;
  expect(commits).toBeGreaterThan(1);
  follow('Write to group 41');
  await wait(millis(400));
  expect(player.view().volume.blockingRecord?.group).toBe(41);
  expect(player.view().counters.commits).toBe(commits);
  expect(text()).toMatch(/writes stop\. The log is one sequence/);
});

test('a repair is one caption and one entry, whose time has its caveat', async () => {
  const { text, wait, act, click, countOn, follow, player, account } = openVolume();
  const count = countOn('B6');
  await act({ op: 'crash-zone', az: 'C' });
  await wait(millis(1));
  expect(text()).toContain('Every group has four copies left');
  await click('B6');
  await wait(seconds(10));
  follow('Let Aurora repair it');
  const sources = player
    .view()
    .groups.flatMap(({ places, segments }) =>
      segments.filter(({ id }) => places.some(({ replacement }) => replacement?.source === id)),
    );
  expect(text()).toMatch(new RegExp(`rebuilding B6’s copies. ${count} are \\d+% copied`));
  expect(text()).not.toContain('Gbit/s');
  expect(text()).toContain(`${new Set(sources.map(({ host }) => host)).size} nodes send`);
  await wait(seconds(7));
  expect(text()).toMatch(`Aurora rebuilt B6’s ${count} copies`);
  const { entries, summary } = account();
  const [repair, ...others] = entries.filter(({ action }) => !action);
  expect(others).toEqual([]);
  expect(repair?.title).toContain(`B6’s ${count} copies`);
  expect(repair?.consequence).toMatch(/copying 8\.0\ss.*our setting/);
  expect(summary?.headline).not.toContain('cannot commit');
});

test('unequal groups are all counted, and a partial repair says what waits and why', async () => {
  const { text, wait, act, click, player, caption } = openVolume();
  const withFewerThan = (copies: number) =>
    player.view().groups.filter(({ healthy }) => healthy < copies);
  await act({ op: 'crash-zone', az: 'C' });
  await click('A7', 'B6');
  expect([withFewerThan(4).length, withFewerThan(3).length]).toEqual([23, 2]);
  expect(text()).toMatch(/^23 of 100 groups have too few copies/);
  await wait(seconds(1));
  const [oldest] = player
    .view()
    .groups.filter(({ pgcl, tail }) => pgcl < tail)
    .sort((a, b) => a.tail - b.tail);
  expect(text()).toContain(`writes stop. A write has reached group ${oldest?.id}.`);
  await wait(seconds(17));
  expect(text()).toMatch(/rebuilt 21 copies.*Groups 54 and 61 have two copies left: /);
  expect(text()).toMatch(/Eight copies wait: repair needs a read quorum\. 196 copies wait: .*AZ C/);
  expect(caption().prompt).toMatch(/to restart it/);
});

test('copies that pile up on a node get the time that its link would need', async () => {
  const { text, wait, act, follow, countOn } = openVolume();
  const count = 100 - countOn('C5');
  await act({ op: 'crash-zone', az: 'C' }, { op: 'restore', target: 'C5' });
  await wait(seconds(10));
  follow('Let Aurora repair it');
  const minutes = Math.round((count * 80e9) / 10e9 / 60);
  expect(text()).toContain(`link to C5 would need about ${minutes} minutes (${count} copies`);
});

test('the first screen says that a repair needs no click, and it does start', async () => {
  const { text, wait, click, presenter } = openVolume();
  presenter.setOptions({ isHome: true });
  await click('B6');
  expect(text()).toMatch(/Repair of \w+ is automatic/);
  await wait(seconds(10));
  expect(text()).toMatch(/^Aurora is rebuilding B6’s copies\./);
});

test('a lost quorum is not blamed for a stop that no write to its groups began', async () => {
  const { wait, click, nodesOf, player, account } = openVolume();
  const lines = () => account().entries.flatMap((each) => (each.action ? each.consequence : []));
  await click(...nodesOf(41).filter((_, slot) => slot % 2));
  const { commits } = player.view().counters;
  await wait(millis(200));
  expect(player.view().counters.commits).toBeGreaterThan(commits);
  await click('W');
  for (const us of [seconds(1), seconds(14)]) {
    await wait(us);
    const [, , node, writer] = lines();
    expect(node).toContain('a write to some pages would wait');
    expect(writer).toMatch(/the writer was down.*: writes stopped/i);
  }
});

test('an action between a lost quorum and the write that meets it finds writes running', async () => {
  const { wait, click, nodesOf, follow, player, account } = openVolume();
  await click(...nodesOf(41).filter((_, slot) => slot % 2));
  await wait(millis(50));
  await click('R1');
  const { commits } = player.view().counters;
  await wait(millis(200));
  expect(player.view().counters.commits).toBeGreaterThan(commits);
  follow('Write to group 41');
  await wait(millis(400));
  const lines = account().entries.map(({ consequence }) => consequence);
  expect(lines[2]).toContain('writes stopped');
  expect(lines[3]).not.toMatch(/writes (stayed )?stopped/i);
});

test('growth names the new group’s nodes, and a picked group names its own', async () => {
  const { text, wait, click, act, nodesOf, player } = openVolume();
  await act({ op: 'grow' });
  await wait(millis(100));
  expect(text()).toMatch(/number 100: writes continue/);
  for (const node of nodesOf(100)) expect(text()).toContain(node);
  await click(nodesOf(20)[0]!);
  await wait(millis(300));
  const options = { isTouch: false, isHome: true, hasTools: false, isInspecting: false };
  const state = deriveSandboxState(player);
  const { headline, detail } = liveScreen(player, state, { ...options, pickedGroup: 20 }).caption;
  expect(headline).toBe('Group 20 has five of its six copies up.');
  for (const name of [...nodesOf(20), 'shop']) expect(detail).toContain(name);
});

test('one press grows the volume by eight groups, as one action that one Undo takes back', async () => {
  const { text, wait, follow, account, player, presenter } = openVolume();
  follow('Grow the volume');
  await wait(millis(350));
  expect(text()).toMatch(/Each new group.*ahead of the data/);
  await wait(millis(455));
  expect(text()).toMatch(/grew to 108 groups, and no write waited.*256 TiB/);
  expect(account().entries.map(({ title }) => title)).toEqual(['Grew the volume']);
  follow('Grow the volume');
  await wait(millis(805));
  expect(text()).toContain('116 groups');
  // A link has no undo stack.
  const linked = openSandbox(player.run(), player.position());
  await linked.player.settled();
  for (const each of [linked, { player, presenter }]) {
    await each.presenter.controls.undo();
    expect(each.player.run().interventions).toHaveLength(1);
  }
});

test('the last press stops at the run’s limit', async () => {
  const { text, wait, follow, presenter } = openVolume({ maxGroups: 103 });
  follow('Grow the volume');
  await wait(millis(305));
  expect(text()).toMatch(/grew to 103 groups.*stops there/);
  expect(presenter.screen().links.map(([label]) => label)).not.toContain('Grow the volume');
});

test('a growth does not say that no write waited if one did', async () => {
  const { text, wait, act, player } = openVolume();
  for (const { id, az } of player.view().hosts)
    if (az !== 'C') await act({ op: 'slow', target: id, on: true });
  await act({ op: 'grow', count: 8 });
  await wait(millis(805));
  expect(text()).not.toContain('no write waited');
  const span = growthSpan(player.run(), player.position(), player.view());
  const growth = readGrowth(span, player.position(), (a, b) => player.events(a, b));
  expect(hasNoWriteWaited(growth!)).toBe(false);
});

test.each<Act>([
  { op: 'crash', target: 'B6' },
  { op: 'crash', target: 'W' },
  { op: 'crash-zone', az: 'C' },
])('a growth goes on after %j, which keeps the headline', async (kill) => {
  const { text, seen, wait, follow, act, account, player, presenter } = openVolume();
  const addNote = trackReplacedActions(player, () => {});
  follow('Grow the volume');
  await wait(millis(250));
  await act(kill);
  await wait(millis(100));
  expect(seen().id).not.toBe('volume.growing');
  expect(addNote(presenter.screen()).caption.detail).toMatch(/The volume keeps growing\.$/);
  expect(account().entries[0]?.consequence).toMatch(/^Still growing/);
  await wait(millis(455));
  expect(text()).toMatch(/The volume (grew to 108 groups|has finished growing)/);
  expect(player.view().control.groupCount).toBe(108);
  expect(account().entries[0]?.consequence).toContain('The last group was ready');
  await presenter.controls.undo();
  expect(player.run().interventions.map(({ act }) => act)).toEqual([{ op: 'grow', count: 8 }]);
});

test.each<[Act, string, string]>([
  [{ op: 'crash', target: 'B6' }, 'lands on six nodes', 'grew to 108 groups, and no write waited'],
  [{ op: 'crash-zone', az: 'C' }, 'lands on four nodes', 'grew to 108 groups, and no write waited'],
  [{ op: 'crash', target: 'W' }, 'The volume is growing.', 'The volume has grown.'],
])('a growth is on offer after %j', async (kill, during, after) => {
  const { text, wait, follow, act, player } = openVolume();
  await act(kill);
  await wait(millis(200));
  follow('Grow the volume');
  await wait(millis(350));
  expect(text()).toContain(during);
  await wait(millis(455));
  expect(text()).toContain(after);
  expect(player.view().control.groupCount).toBe(108);
});

test('a growth waits for the control plane, and is not on offer without it', async () => {
  const { text, wait, follow, act, account, player, presenter } = openVolume();
  follow('Grow the volume');
  await wait(millis(250));
  await act({ op: 'control', on: false });
  await wait(seconds(2));
  expect(text()).not.toMatch(/keeps growing|Each new group|grew/);
  expect(presenter.screen().links.map(([label]) => label)).not.toContain('Grow the volume');
  expect(player.view().groups).toHaveLength(103);
  await act({ op: 'control', on: true });
  await wait(millis(500));
  expect(player.view().groups).toHaveLength(108);
  expect(account().entries[0]?.consequence).toContain('The last group was ready');
});

describe('a stored growth with an act for each group', () => {
  function openSpaced() {
    const sandbox = openVolume({ engine: 13 });
    const { timeUs } = sandbox.player.position();
    const acts = Array.from({ length: 8 }, (_, k) => ({
      at: { timeUs: timeUs + 1 + millis(100) * k, n: 0 },
      act: { op: 'grow' } as const,
    }));
    sandbox.player.interveneAll(acts, sandbox.player.position());
    return sandbox;
  }

  test('has the same captions, and one Undo takes it back', async () => {
    const { text, wait, account, player } = openSpaced();
    await wait(millis(350));
    expect(text()).toMatch(/Each new group.*ahead of the data/);
    await wait(millis(455));
    expect(text()).toMatch(/grew to 108 groups, and no write waited/);
    expect(account().entries.map(({ title }) => title)).toEqual(['Grew the volume']);
    const linked = openSandbox(player.run(), player.position());
    await linked.player.settled();
    await linked.presenter.controls.undo();
    expect(linked.player.run().interventions).toEqual([]);
  });

  test('is stopped by a kill, as its caption and its entry say', async () => {
    const { wait, click, account, player, presenter } = openSpaced();
    const addNote = trackReplacedActions(player, () => {});
    await wait(millis(250));
    await click('B6');
    expect(addNote(presenter.screen()).caption.detail).toMatch(
      /stopped the growth, which Undo resumes/,
    );
    await wait(millis(600));
    expect(account().entries[0]?.consequence).toContain('stopped it after three groups');
  });
});

test('playback gives each new group a second, and then holds the result', async () => {
  const { phases } = await play([{ link: 'Grow the volume' }, 13], false, createRun());
  expect(phases.map(({ shown }) => shown[0]?.caption.id)).toEqual([
    'volume.growing',
    'volume.grown',
  ]);
  const landed = phases[0]!.shown.flatMap(({ model }) => model.volume?.landedGroup ?? []);
  expect([...new Set(landed)]).toEqual([100, 101, 102, 103, 104, 105, 106, 107]);
  expect(phases[1]!.shown.at(-1)!.model.map?.newGroups).toHaveLength(8);
});

test('playback finishes a growth at its pace after a node is killed', async () => {
  const { phases } = await play([{ link: 'Grow the volume' }, 3, 'B6', 7], false, createRun());
  expect(phases.at(-1)?.headline).toBe('The volume grew to 108 groups, and no write waited.');
});

test('playback shows a node’s repair under one headline, with a write on its way', async () => {
  const { phases } = await play(
    ['B6', 1, { link: 'Let Aurora repair it' }, 16],
    false,
    createRun(),
  );
  expect(phases.map(({ shown }) => shown[0]?.caption.id)).toEqual([
    'repair.waiting',
    'repair.copying',
    'repair.done',
  ]);
  const times = new Set(phases[1]?.shown.map(({ moment }) => moment.view.timeUs));
  const inFlight = phases[1]!.shown.filter(({ moment }) =>
    moment.view.flights.some(({ kind }) => kind === 'redo' || kind === 'ack'),
  );
  expect(inFlight.length * FRAME_MS).toBeGreaterThan(1_000);
  // A time-lapse alone has ten moments.
  expect(times.size).toBeGreaterThan(20);
});
