import { describe, expect, it } from 'vitest';
import { deriveOutside } from '../../../analysis/cluster/outside.ts';
import { rowChangeOf } from '../../../analysis/requests/row/row-change.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { openSandbox } from '../answers/sandbox.testkit.ts';
import { AccountPresenter } from './account-presenter.ts';
import { linkTo, receive } from './replay.testkit.ts';

const SIZES = {
  '10 GB': () => openSandbox(createHomeRun(), HOME_START_POSITION),
  '1 TB': () => openSandbox(createTerabyteRun(), TERABYTE_START_POSITION),
};
const kill = (target: string): Act => ({ op: 'crash', target });
const destroy = (target: string): Act => ({ op: 'lose', target });

async function writeMango(size: keyof typeof SIZES = '10 GB', ...faults: Act[]) {
  const page = SIZES[size]();
  const { presenter, stepper, player } = page;
  presenter.setOptions({ hasAccount: true, isHome: true });
  presenter.account = new AccountPresenter(page, () => {});
  expect(presenter.screen().word).toBeUndefined();
  await page.act(...faults);
  page.word.setState('mango');
  await page.press(5);
  const group = player.view().groups[page.write().groups[0]!.id]!;
  stepper.stop();
  return {
    ...page,
    group: group.id,
    hosts: group.segments.map(({ host }) => host),
    isOffered: () => !!presenter.screen().offersReadBack,
    async read() {
      await presenter.controls.showRead(null);
      while (page.seen().steps?.action === 'step') await page.press();
      const answer = page.seen();
      stepper.stop();
      return answer;
    },
  };
}

it.each<[Act, boolean]>([
  [kill('W'), true],
  [kill('A1'), true],
  [destroy('B2'), true],
  [{ op: 'crash-zone', az: 'C' }, true],
  [{ op: 'promote', target: null }, true],
  [{ op: 'isolate', target: 'W', on: true }, true],
  [kill('R1'), false],
  [{ op: 'slow', target: 'A1', on: true }, false],
])('after %j, the read is the main button: %s', async (act, isDue) => {
  const page = await writeMango();
  expect([page.presenter.screen().word, page.isOffered()]).toEqual(['mango', false]);
  await page.act(act);
  expect(page.isOffered()).toBe(isDue);
  await page.presenter.controls.undo();
  expect(page.isOffered()).toBe(false);
});

it('lasts through a failover until the read, and returns with the next fault', async () => {
  const page = await writeMango();
  await page.act(kill('W'));
  await page.wait(9_000_000);
  expect(page.isOffered()).toBe(true);
  expect((await page.read()).claim.valueRead).toBe('mango');
  expect(page.isOffered()).toBe(false);
  await page.act(kill('R1'));
  expect(page.isOffered()).toBe(true);
});

it('keeps the word in the running nodes’ logs while it is read, and beside the tools', async () => {
  // The peers keep the record in their logs for A1, which has missed it.
  const { presenter, act, wait } = await writeMango('10 GB', kill('A1'));
  await act(kill('B2'));
  await wait(2_000_000);
  const live = presenter.screen();
  await presenter.controls.showRead();
  const {
    model,
    moment: { write },
  } = presenter.screen();
  const change = rowChangeOf(write!);
  const keeps = { write, change, row: change, select: null };
  for (const { log } of [model, deriveOutside(live.moment, { ...live.options, keeps })])
    expect(log.columns.slice(-4).map(({ value }) => value)).toContain('mango');
});

it('ends with a new word, and leaves steps and tours their buttons', async () => {
  const page = await writeMango();
  await page.act(kill('A1'));
  page.presenter.setOptions({ hasAccount: false });
  expect(page.isOffered()).toBe(false);
  page.presenter.setOptions({ hasAccount: true });
  page.word.setState('lemon');
  await page.press();
  expect(page.isOffered()).toBe(false);
  page.stepper.stop();
  expect([page.presenter.screen().word, page.isOffered()]).toEqual(['lemon', false]);
});

it('follows only the recipient’s own faults in a link, and never a replay', async () => {
  const sender = await writeMango();
  await sender.act(kill('A1'));
  const { screen, player, presenter, watch } = await receive(linkTo(sender.player.run(), 400));
  expect(screen()).toMatchObject({ word: 'mango', offersReplay: true, offersReadBack: false });
  player.step('event', 1);
  expect(screen().offersReadBack).toBeFalsy();
  await presenter.controls.act(kill('B1'));
  expect(screen().offersReadBack).toBe(true);
  await watch();
  expect(screen().offersReadBack).toBe(false);
});

it('ignores other groups and their nodes at 1 TB', async () => {
  const { presenter, player, group, hosts, act, isOffered, read } = await writeMango('1 TB');
  await act(kill(player.view().hosts.find(({ id }) => !hosts.includes(id))!.id));
  expect(isOffered()).toBe(false);
  presenter.setOptions({ group });
  expect(presenter.screen().word).toBe('mango');
  presenter.setOptions({ group: group + 1 });
  expect(presenter.screen().word).toBeUndefined();
  await act(kill(hosts[0]!));
  expect(presenter.screen()).toMatchObject({ word: 'mango', offersReadBack: true });
  expect((await read()).claim.valueRead).toBe('mango');
});

describe.each(['10 GB', '1 TB'] as const)('at %s', (size) => {
  it.each([
    ['read.stuck', kill, []],
    ['read.word-lost', destroy, []],
    ['result.word-in-memory', destroy, [kill('R1')]],
  ])('answers %s without the six copies', async (id, fault, others) => {
    const page = await writeMango(size);
    await page.wait(20_000);
    await page.act(...others, ...page.hosts.map(fault));
    expect((await page.read()).id).toBe(id);
  });

  it('draws the word as durable until its last disk is destroyed', async () => {
    const { presenter, hosts, act } = await writeMango(size);
    const log = () => presenter.screen().model.log;
    await act(...hosts.slice(1).map(destroy), kill(hosts[0]!));
    expect(log().valueRecord).toMatchObject({ value: 'mango', isDurable: true });
    await act(destroy(hosts[0]!));
    expect(log().valueRecord).toMatchObject({ value: 'mango', isDurable: false });
    presenter.open({ id: 'W' });
    expect(log()).toMatchObject({ durableLsn: 0, markers: [] });
  });
});
