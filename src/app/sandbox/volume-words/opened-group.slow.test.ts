import { range } from 'd3-array';
import { expect, test, vi } from 'vitest';
import { openGroup } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { groupOfStatement, rowsInGroup } from '../../../analysis/requests/row/group-rows.ts';
import { statementAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import { itemsDatabase } from '../../../sim/database/volume.ts';
import { generateWriteBurst } from '../../../sim/database/workload.ts';
import { millis } from '../../../sim/engine/time.ts';
import { openSandbox } from '../answers/sandbox.testkit.ts';
import { linkTo, receive, scriptedRun } from '../replay/replay.testkit.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { driveSandbox, idleSixCopiesRun, reopen, withoutCrash } from '../stepping.testkit.ts';
import { writeShare } from './write-share.ts';

function open(group: number) {
  const sandbox = openSandbox(createTerabyteRun(), TERABYTE_START_POSITION);
  sandbox.presenter.setOptions({ isHome: true });
  sandbox.presenter.open(openGroup(group));
  return { ...sandbox, screen: () => sandbox.presenter.screen() };
}

function follow({ links }: SandboxScreen, label: string): void {
  const link = links.find((each) => each[0] === label);
  if (typeof link !== 'object') throw new Error(`No link is labeled “${label}”.`);
  link[1]();
}

test('the word goes to an opened group without orders, and is read from there', async () => {
  const sandbox = open(90);
  const { seen, screen, write, stepper, presenter } = sandbox;
  expect(seen().detail).toMatch(/pages of billing and stock, and gets about 1 in 200 writes/);
  do {
    await withoutCrash(sandbox).press();
    expect([screen().moment.group.id, !!screen().model.wayBack], seen().id).toEqual([90, true]);
  } while (['step', 'crash'].includes(seen().steps!.action));
  expect(write().groups.map(({ id }) => id)).toEqual([90]);
  expect(seen().headline).toContain('“hello”');
  expect(reopen(sandbox).seen()).toEqual(seen());
  stepper.stop();
  await presenter.controls.showRead();
  while (seen().steps?.action === 'step') await sandbox.press();
  expect(seen().headline).toContain('“hello”');
});

test.each([0, 41, 90])('every step of a read stays in opened group %i', async (group) => {
  const { seen, screen, presenter, press } = open(group);
  await presenter.controls.showRead();
  const opened = [];
  for (; seen().steps?.action === 'step'; await press()) {
    opened.push(screen().model.opened);
    expect([screen().moment.group.id, !!screen().model.wayBack], seen().id).toEqual([group, true]);
  }
  expect(opened.some(Boolean), 'the node that serves the page').toBe(true);
});

test('the word is read back from a table with a text key, whose last column is a number', async () => {
  const { create } = itemsDatabase('zoo', 'pets', 0).tables[0]!;
  const [id, item] = create.columns;
  const columns = [
    { ...id!, type: item!.type },
    { ...item!, name: 'food' },
    { ...item!, name: 'age', type: id!.type },
  ];
  const tables = [{ create: { ...create, columns }, rows: [['Cat', 'fish', 3]] }];
  const volume = { databases: [{ name: 'zoo', tables }] };
  const run = idleSixCopiesRun({ groups: 2, maxGroups: 2, hostsPerZone: 5, volume });
  const { presenter, press, seen } = withoutCrash(driveSandbox(run));
  const { moment } = presenter.screen();
  presenter.setOptions({ group: [0, 1].find((each) => !rowsInGroup(moment, each).next().done)! });
  do await press();
  while (['step', 'crash'].includes(seen().steps!.action));
  expect(seen().headline).toMatch(/read.* “hello”/);
});

test('the write to a broken group leaves the reader’s word alone', async () => {
  const { press, stepper, wait, click, screen, player } = open(98);
  await press();
  stepper.stop();
  await wait(millis(10));
  await click('A3', 'A6', 'B7');
  await wait(millis(10));
  const [, write] = screen().links.find(([label]) => label === 'Write to group 98')!;
  (write as () => void)();
  const rows = player
    .run()
    .interventions.flatMap(({ act }) =>
      act.op === 'sql' ? act.text.replace(/SET.*WHERE/, '') : [],
    );
  expect(new Set(rows).size).toBe(2);
});

test('an empty group says so, and nothing is sent', async () => {
  const { act, wait, press, seen, presenter, player } = open(0);
  await act({ op: 'grow' });
  await wait(millis(100));
  presenter.open(openGroup(100));
  const run = player.run();
  for (const send of [press, () => presenter.controls.showRead()]) {
    presenter.notice.clear();
    await send();
    expect(seen().headline).toBe('Group 100 has no rows yet.');
  }
  expect(player.run()).toBe(run);
});

test('an opened group rests while the writes go to others', async () => {
  const { screen, player } = open(41);
  const { commits } = player.view().counters;
  while (player.view().counters.commits < commits + 2) {
    player.seekUntil(millis(500), () => true);
    await player.settled();
    const { count, client, flights, row } = screen().model;
    expect([count?.unit, client?.state, Math.floor(row!.page / 16)]).toEqual([
      'nodes up',
      'idle',
      41,
    ]);
    expect(flights.filter(({ kind }) => /query|reply|stream|redo/.test(kind))).toEqual([]);
  }
});

test('a step sets another group aside, and opening that one ends the steps', async () => {
  const { press, presenter, screen } = open(90);
  await press(2);
  presenter.opened.show(openGroup(41));
  expect(screen().model.volume?.writtenGroup).toBe(90);
  presenter.open(openGroup(41));
  expect([screen().steps, screen().model.count?.group]).toEqual([null, 41]);
});

test.each([openGroup(41), { id: 'B8' }])(
  'the page says that opening %o has ended the steps, and offers the way back',
  async (other) => {
    const { press, presenter, screen, seen } = open(90);
    await press(2);
    const step = seen();
    presenter.open(other);
    // A pick follows, and the user can go on to other groups.
    presenter.setOptions({ group: 41 });
    expect(seen().id).toBe('notice.steps-ended');
    expect(seen().detail).toContain('group 90');
    follow(screen(), 'Back to the steps');
    expect(seen()).toEqual(step);
    await press();
    expect([!!seen().steps, screen().moment.group.id]).toEqual([true, 90]);
  },
);

test('the way back to the steps is withdrawn once the run has changed', async () => {
  const { press, presenter, seen, click } = open(90);
  await press(2);
  presenter.open(openGroup(41));
  await click('B8');
  expect(seen().id).not.toBe('notice.steps-ended');
});

test('a replay that an opened group has ended can be watched again', async () => {
  const run = scriptedRun([[50, { op: 'crash', target: 'B6' }]], createTerabyteRun());
  const { presenter, screen, watch } = await receive(linkTo(run, 300));
  await watch();
  presenter.open(openGroup(20));
  expect([screen().steps, screen().caption.id]).toEqual([null, 'notice.steps-ended']);
  follow(screen(), 'Watch again');
  await vi.waitUntil(() => screen().steps);
});

test('the volume can grow while a group is picked', async () => {
  const { presenter, screen, wait, player, seen } = open(41);
  presenter.open(null);
  presenter.setOptions({ group: 41 });
  follow(screen(), 'Grow the volume');
  player.pause();
  await wait(millis(805));
  expect(seen().headline).toContain('grew to 108 groups');
});

test('an injected fault is labeled only on the copies that it affects', async () => {
  const { act, wait, presenter, screen, player } = open(41);
  const fault = { is: 'disk-failure', in: { of: 'disk', index: 41 } } as const;
  await act(statementAct({ kind: 'system', does: 'simulate', fault, ppm: 1e6, seconds: 1 }, 'W'));
  await wait(millis(2));
  expect(screen().model.subject?.label).toBe('an injected fault');
  const { groups } = player.view();
  const neighbor = groups.find(
    ({ id, segments }) =>
      id !== 41 && segments.some(({ host }) => host === groups[41]!.segments[0]!.host),
  );
  presenter.open(openGroup(neighbor!.id));
  expect(screen().model.subject).toBeUndefined();
});

test.each([{}, { skewPermille: 600 }, { skewPermille: 300, hotRowId: 2_000 }])(
  'a group’s share of the writes is the generator’s, with %o',
  (changes) => {
    const { moment } = open(0).screen();
    const workload = { ...createTerabyteRun().scenario.config.workload, ...changes };
    const groups = generateWriteBurst(workload, 5_000, 1).map(
      ([each]) => groupOfStatement(moment, each!)?.id,
    );
    for (const id of range(100)) {
      const expected = groups.length * writeShare(workload, [...rowsInGroup(moment, id)]);
      const error = Math.abs(groups.filter((each) => each === id).length - expected);
      expect(error).toBeLessThanOrEqual(4 * Math.sqrt(expected));
    }
  },
);

test('a link with a picked group has its summary, and a replay shows the killed node', async () => {
  const run = scriptedRun([[50, { op: 'crash', target: 'B6' }]], createTerabyteRun());
  const { presenter, screen, watch, next } = await receive(linkTo(run, 300));
  presenter.setOptions({ group: 20 });
  expect([screen().isSummary, screen().model.volume?.pickedGroup]).toEqual([true, 20]);
  presenter.account?.closeSummary();
  expect(screen().caption.id).toBe('volume.group');
  presenter.open(openGroup(20));
  await watch();
  if (screen().steps?.title !== 'Killed B6') await next();
  expect(screen().steps?.title).toBe('Killed B6');
  expect(screen().model.zones[1]?.nodes.map(({ id }) => id)).toContain('B6');
});

test('one group keeps its logs, however many spare nodes there are', () => {
  const { model } = driveSandbox(idleSixCopiesRun({ hostsPerZone: 5 })).presenter.screen();
  expect(model.volume).toBeUndefined();
  expect(model.zones.flatMap(({ nodes }) => nodes.filter(({ marks }) => marks))).toHaveLength(6);
});
