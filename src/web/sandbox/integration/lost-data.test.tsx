/** What the live caption names and offers once data is lost. */
import { expect, it } from 'vitest';
import { driveSandbox, type SandboxDriver } from '../../../app/sandbox/stepping.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { captionLinks } from '../caption-links.ts';

const [FIRST, OTHERS] = [
  ['A1', 'B1', 'C1'],
  ['A2', 'B2', 'C2'],
];

async function wait({ player }: SandboxDriver, ms: number): Promise<void> {
  player.seek(endOfInstant(player.position().timeUs + millis(ms)));
  await player.settled();
}

function openUnsafeScreen(): SandboxDriver {
  const run = createHomeRun();
  const config = { ...run.scenario.config, mutations: ['three-writes'] as const };
  return driveSandbox({ ...run, scenario: { ...run.scenario, config } }, HOME_START_POSITION);
}

async function writeWord(screen: SandboxDriver): Promise<void> {
  screen.word.setState('mango');
  await screen.press();
  screen.stepper.stop();
  await wait(screen, 50);
}

/** Replaces the three running nodes with those that missed their writes, and recovers from those. */
async function swapNodes(screen: SandboxDriver): Promise<void> {
  await wait(screen, 200);
  await screen.click(...OTHERS, ...FIRST, 'W');
  await wait(screen, 19_000);
}

it('names the reader’s word if a lost commit wrote it, although later commits are lost too', async () => {
  const screen = openUnsafeScreen();
  await screen.click(...FIRST);
  await writeWord(screen);
  await swapNodes(screen);
  expect(screen.player.lostCommitCount()).toBeGreaterThan(1);
  expect(screen.seen().detail).toContain('Your word “mango” is gone.');
});

it('names another write if the reader’s word was on all six nodes', async () => {
  const screen = openUnsafeScreen();
  await writeWord(screen);
  await screen.click(...FIRST);
  await swapNodes(screen);
  const { detail } = screen.seen();
  expect(detail).toMatch(/The write of “\$\d+” is gone\./);
  expect(detail).not.toContain('mango');
});

it('offers the backup once it alone can help, and only until it is restored', async () => {
  const screen = driveSandbox(createHomeRun(), HOME_START_POSITION);
  const { presenter, player } = screen;
  const findLink = () =>
    captionLinks(presenter.screen(), { presenter } as never).find(
      ([label]) => label === 'Restore from backup',
    );
  for (const target of [...FIRST, 'A2']) {
    expect(findLink()).toBeUndefined();
    await presenter.controls.act({ op: 'lose', target });
    await wait(screen, 100);
  }
  expect(screen.seen().detail).toContain('Only the backup can help');
  findLink()?.[1]();
  expect(findLink()).toBeUndefined();
  await wait(screen, 10_000);
  expect(player.view().restored?.state).toBe('open');
  expect(screen.seen().detail).toContain('The restored volume is ready');
  expect(findLink()).toBeUndefined();
});
