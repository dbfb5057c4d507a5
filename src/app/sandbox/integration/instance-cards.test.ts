import { expect, it } from 'vitest';
import { wiresOf } from '../../../graphics/scene/cluster/wires.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { driveSandbox, type SandboxDriver } from '../stepping.testkit.ts';

const openHome = () => driveSandbox(createHomeRun(), HOME_START_POSITION);

async function wait({ player }: SandboxDriver, us: number): Promise<void> {
  player.seek(endOfInstant(player.position().timeUs + us));
  await player.settled();
}

const titlesOf = ({ presenter }: SandboxDriver) =>
  presenter
    .screen()
    .model.zones.flatMap(({ instances }) => instances)
    .map(({ names, alias }) => [names[0], alias?.at(-1)].filter(Boolean).join(', '));

it('titles an instance by its role, and keeps its ID below that through two failovers', async () => {
  const screen = openHome();
  const titles = [titlesOf(screen)];
  for (const [id, waitS] of [
    ['W', 20],
    ['W', 1],
    ['R1', 20],
    ['R1', 1],
  ] as const) {
    await screen.click(id);
    await wait(screen, seconds(waitS));
    titles.push(titlesOf(screen));
  }
  expect(titles).toEqual([
    ['Writer', 'Read replica R1'],
    ['Old writer', 'Writer, was R1'],
    ['Read replica, was W', 'Writer, was R1'],
    ['Writer, was W', 'Old writer, was R1'],
    ['Writer', 'Read replica R1'],
  ]);
});

it('wires a replica to all six nodes while the caption says that it shares them', async () => {
  const screen = openHome();
  const wired = () =>
    wiresOf(screen.presenter.screen().model).flatMap(({ from, to }) => (from === 'R1' ? to : []));
  expect(wired()).toEqual([]);
  await screen.click('R1', 'R1');
  await wait(screen, 10_000);
  expect(screen.seen().detail).toContain('same storage');
  expect(wired().toSorted()).toEqual(['A1', 'A2', 'B1', 'B2', 'C1', 'C2']);
});
