/** “Read it again” shows a cache hit beside the steps of a read. */

import { expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { driveSandbox, reopen, type SandboxDriver, withoutCrash } from '../stepping.testkit.ts';

const ON_DISK = 'coalescing.merged-and-discarded';
const openHome = () => driveSandbox(createHomeRun(), HOME_START_POSITION);
const isOffered = ({ presenter }: SandboxDriver) => presenter.screen().links.includes('read again');

async function pressUntil(screen: SandboxDriver, id: string): Promise<SandboxDriver> {
  for (let count = 0; screen.seen().id !== id; count++) {
    expect(count, screen.seen().headline).toBeLessThan(20);
    await screen.press();
  }
  return screen;
}

async function loneRead(): Promise<SandboxDriver> {
  const screen = openHome();
  await screen.presenter.controls.showRead();
  return pressUntil(screen, 'result.plain');
}

it.each([
  ['the story’s read', () => pressUntil(openHome(), 'result.survived')],
  ['the end of the story’s first part', () => pressUntil(openHome(), ON_DISK)],
  ['a read without a crash', () => pressUntil(withoutCrash(openHome()), 'result.kept')],
  ['a read of the workload', loneRead],
])('hits the cache after %s, and is no step', async (_, open) => {
  const instance = 'R1';
  const screen = await open();
  const [before, from] = [screen.seen(), screen.player.count()];
  expect(isOffered(screen)).toBe(true);
  await screen.presenter.controls.readAgain();
  const hit = screen.seen();
  expect(hit.id).toBe('result.cache-hit');
  const notes = [...screen.player.eventsNewestFirst()]
    .filter(({ count }) => count > from)
    .flatMap((event) => event.notes);
  expect(notes).toContainEqual(expect.objectContaining({ type: 'replied', instance }));
  expect(notes).not.toContainEqual(expect.objectContaining({ type: 'page-requested', instance }));
  expect(hit.steps?.label).toBe(before.steps?.label);
  const current = ({ steps }: typeof hit) => steps?.items.find(({ isCurrent }) => isCurrent);
  expect(current(hit)).toEqual(current(before));
  expect(isOffered(screen)).toBe(false);
  expect(reopen(screen).seen()).toEqual(hit);
  await screen.director.move(-1);
  expect(screen.seen()).toMatchObject({ id: before.id, at: before.at });
  await screen.presenter.controls.readAgain();
  expect(screen.seen()).toEqual(hit);
});

it('leads on to the page on disk', async () => {
  const screen = await pressUntil(openHome(), 'result.survived');
  await screen.presenter.controls.readAgain();
  await screen.press();
  expect(screen.seen().id).toBe(ON_DISK);
});

it('is not offered during the read, or once the instance has lost the page', async () => {
  const screen = await pressUntil(withoutCrash(openHome()), 'read.reconstructed');
  expect(isOffered(screen)).toBe(false);
  await pressUntil(screen, 'result.kept');
  await screen.click('R1');
  expect(isOffered(screen)).toBe(false);
});
