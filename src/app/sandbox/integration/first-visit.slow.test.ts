import { expect, it } from 'vitest';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { describeRecordOrigin } from '../details/record-origins.ts';
import { OpenedChoice } from '../opened-choice.ts';
import { pictureOf } from '../picture.testkit.ts';
import { driveSandbox, reopen, type SandboxDriver } from '../stepping.testkit.ts';

const visit = (): SandboxDriver => driveSandbox(createHomeRun(), HOME_START_POSITION);
const openedId = ({ presenter }: SandboxDriver) => presenter.screen().model.opened?.id;

it('reconstructs a page during playback without moving any machine', () => {
  const { player, presenter } = visit();
  // The reconstructing node grows to the left, to hold its copy of the page.
  const placed = () =>
    pictureOf(presenter.screen()).hitTargets.map(({ id, x, y, w, h }) => [
      id === 'B1' || x,
      y,
      Math.round(x + w),
      h,
    ]);
  const before = placed();
  player.seek(endOfInstant(256_000));
  let description = '';
  while (!description.includes('reconstructs page') && player.position().timeUs < 260_000) {
    player.seek(endOfInstant(player.position().timeUs + 50));
    description = pictureOf(presenter.screen()).description ?? '';
    expect(placed()).toEqual(before);
  }
  expect(description).toContain('B1 reconstructs page 24');
});

it('steps through the workload’s own read, and opens its node while it reconstructs', async () => {
  const screen = visit();
  await screen.presenter.controls.showRead();
  expect(screen.player.run().interventions).toEqual([]);
  const opened = [openedId(screen)];
  while (screen.seen().steps?.action === 'step') {
    await screen.press();
    opened.push(openedId(screen));
  }
  expect(opened).toEqual([undefined, 'B1', 'B1', undefined, undefined]);
  expect(screen.seen()).toMatchObject({ id: 'result.plain', claim: { valueRead: '$32' } });
  await screen.director.move(-1);
  await screen.director.move(-1);
  expect(screen.seen().claim.served?.records).toBe(5);
  expect(reopen(screen).seen()).toEqual(screen.seen());
  screen.presenter.opened.choose(null);
  expect(openedId(screen)).toBeUndefined();
});

it('reads the first write back', async () => {
  const screen = visit();
  await screen.press(5);
  expect(screen.seen().steps?.label).toBe('Crash the writer');
  await screen.press(5);
  expect(screen.seen().id).toBe('read.reconstructed');
});

it('steps through a read at any time of the first two minutes', async () => {
  for (let timeUs = HOME_START_POSITION.timeUs; timeUs < 2_000_000; timeUs += 70_000) {
    const screen = driveSandbox(createHomeRun(), endOfInstant(timeUs));
    await screen.presenter.controls.showRead();
    expect(screen.seen()).toMatchObject({
      id: 'read.request',
      claim: { pendingRead: { from: 'R1' } },
    });
  }
});

it('hands a machine that was opened early to the store, once', () => {
  const saved: unknown[] = [];
  const choice = new OpenedChoice(() => {});
  choice.choose({ id: 'A1' });
  for (let visits = 0; visits < 2; visits++) choice.saveWith((value) => saved.push(value));
  choice.show({ id: 'B1' });
  choice.choose(null);
  expect(saved).toEqual([{ id: 'A1' }, null]);
});

it('names no sender for a record whose arrival has left the history', () => {
  const source = RunSource.fromStart('six-copies').until('commit-returned').source();
  const { host, scl } = source.group.segments.find((each) => each.recent.length > 0)!;
  const caption = describeRecordOrigin(`log:${host}`, scl, {
    ...source,
    eventsNewestFirst: () => [],
  });
  expect(caption).toMatchObject({
    id: 'origin.unknown',
    claim: { received: { node: host, lsn: scl } },
  });
});

it('stops a stepped write after three kills, although spare nodes could repair the group', async () => {
  const screen = visit();
  await screen.press();
  await screen.click('A1', 'B1', 'C1');
  for (let left = 10; left > 0 && !screen.outcome(); left--) await screen.press();
  expect(screen.outcome()).toBe('stuck');
  expect(screen.seen().tally).toEqual([3]);
  expect(screen.player.position().timeUs).toBeLessThan(1_000_000);
});
