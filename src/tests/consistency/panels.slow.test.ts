/** The random sequences run this check too. It relies on IDs and wording, so it could go blind unnoticed. */
import { expect, it, vi } from 'vitest';
import { openAppDriver } from './sequences/app-driver.testkit.ts';
import { writeAndReadBack } from './sequences/compound-actions.testkit.ts';
import {
  findPanelDisagreements,
  type Panels,
  readPanels,
} from './sequences/panel-checks.testkit.ts';
import { Session } from './sequences/session.testkit.ts';

async function openSession(): Promise<Session> {
  const driver = await openAppDriver(() => vi.dynamicImportSettled());
  return new Session(driver, await driver.read(), ({ kind, message }) =>
    expect.fail(`${kind}: ${message}`),
  );
}

it('finds a wrong VDL, writer, health and status after a write, a crash and a read', async () => {
  const session = await openSession();
  await writeAndReadBack(session, ['plum', 4]);
  await session.press('All tools');
  await session.press('Kill A1');
  const { screen } = session;
  const plant = (fault: Partial<Panels>) =>
    findPanelDisagreements(screen, { ...readPanels(screen), ...fault });
  expect(plant({})).toEqual([]);
  expect(plant({ vdls: ['1018'] })).toEqual([
    expect.stringMatching(/^the VDL is 1018 beside “VDL 20/),
  ]);
  expect(plant({ writers: ['W'] })).toEqual([expect.stringMatching(/^the writer is W/)]);
  expect(
    plant({
      health: [
        ['A1', 'healthy'],
        ['B1', 'down'],
      ],
    }),
  ).toHaveLength(2);
  expect(plant({ status: 'W is the writer.' })).toHaveLength(1);
});

it.each(['Kill Writer', 'Kill Availability Zone A'])(
  'finds nothing throughout the failover after “%s”',
  async (kill) => {
    const session = await openSession();
    await session.press('All tools');
    if (session.screen.isPlaying) await session.press('Pause');
    expect(session.find(/^Kill/)).toContain(kill);
    await session.press(kill);
    const { driver } = session;
    const vdls = new Set<string>();
    const coarse = Array.from({ length: 18 }, (_, k) => (k + 1) * 1_250_000);
    const fine = Array.from({ length: 50 }, (_, k) => 18_000_000 + k * 200);
    for (const timeUs of [...coarse, ...fine].sort((a, b) => a - b)) {
      await driver.seek(timeUs);
      const screen = await driver.read();
      expect(findPanelDisagreements(screen), `${timeUs} µs`).toEqual([]);
      vdls.add(readPanels(screen).vdls.join());
    }
    // The VDL was unknown, recomputed, at the end of the annulled range, and then advanced.
    expect(vdls.size).toBeGreaterThan(3);
  },
);
