/** The reader's word after they have left its steps. */
import { expect, it } from 'vitest';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { MANY_ROWS_RUN, MANY_ROWS_START } from '../../../scenario/links/many-rows-run.testkit.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { driveSandbox, reopen, type SandboxDriver } from '../stepping.testkit.ts';

const MANGO = { id: 'result.word', claim: { valueRead: 'mango' } };

async function write(presses: number, screen = driveSandbox(createHomeRun(), HOME_START_POSITION)) {
  screen.word.setState('mango');
  await screen.press(presses);
  return screen;
}

async function read(screen: SandboxDriver, afterMs = 0) {
  const { stepper, player, presenter, seen } = screen;
  stepper.stop();
  player.seek(endOfInstant(player.position().timeUs + millis(afterMs)));
  await presenter.controls.showRead();
  while (seen().steps?.action === 'step') await screen.press();
  expect(reopen(screen).seen()).toEqual(seen());
  return seen();
}

const titles = ({ player }: SandboxDriver) =>
  computeAccount(structuredClone(player.run()), player.position()).entries.map(
    ({ title }) => title,
  );

it.each([1, 3, 5])(
  'is reconstructed by every read after step %i, and listed once',
  async (step) => {
    const screen = await write(step);
    for (const afterMs of [0, 0, 500])
      expect(await read(screen, afterMs)).toMatchObject({ ...MANGO, claim: { served: {} } });
    expect(titles(screen)).toEqual(['Wrote “mango”']);
  },
);

it('outlasts a workload that writes to every other row', async () => {
  const screen = await write(5, driveSandbox(MANY_ROWS_RUN, MANY_ROWS_START));
  expect(await read(screen, 500)).toMatchObject(MANGO);
});

it('is read from the writer after the failover has used up the replica', async () => {
  expect(await read(await write(7))).toMatchObject(MANGO);
});

it('is the latest word before the moment shown', async () => {
  const screen = await write(5);
  await read(screen);
  screen.stepper.stop();
  screen.word.setState('lemon');
  await screen.press();
  expect((await read(screen)).claim.valueRead).toBe('lemon');
  screen.player.seek(HOME_START_POSITION);
  expect((await read(screen)).id).toBe('result.plain');
});

it.each([
  [['A1', 'B1', 'C1'], 0, /not confirmed/],
  [['W'], 9_000, /the recovery discarded it/],
])('says why the row lacks it after %j died', async (machines, afterMs, reason) => {
  const screen = await write(1);
  await screen.click(...machines);
  const { id, detail } = await read(screen, afterMs);
  expect([id, detail]).toEqual(['result.not-word', expect.stringMatching(reason)]);
});

it('gives way to typed SQL, which is not listed as a word', async () => {
  const screen = await write(5);
  screen.stepper.stop();
  screen.player.executeAct(writeWordAct(2_000, 'typed'));
  expect((await read(screen, 50)).detail).toMatch(/later write/);
  expect(titles(screen).slice(0, 2)).toEqual(['Wrote “mango”', 'Ran UPDATE']);
});
