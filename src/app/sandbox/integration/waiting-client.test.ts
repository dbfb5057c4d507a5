import { expect, it } from 'vitest';
import { deriveOutside } from '../../../analysis/cluster/outside.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { endOfInstant, seconds } from '../../../sim/engine/time.ts';
import { driveSandbox, reopen } from '../stepping.testkit.ts';

async function waitWithoutQuorum() {
  const screen = driveSandbox(createHomeRun(), HOME_START_POSITION);
  await screen.click('A1', 'B1', 'C1');
  screen.player.seek(endOfInstant(seconds(1)));
  const { client } = screen.presenter.screen().model;
  expect(client?.state).toBe('waiting');
  screen.player.seek(endOfInstant(seconds(12)));
  return { screen, client };
}

it('a client keeps its long-waiting write after a seek, after a kill, and in a link', async () => {
  const { screen, client } = await waitWithoutQuorum();
  expect(screen.presenter.screen().model.client).toEqual(client);
  await screen.click('C2');
  expect(screen.presenter.screen().model.client).toEqual(client);
  expect(reopen(screen).presenter.screen().model.client).toEqual(client);
});

it('a client still waits once its write has left the cached events', async () => {
  const { screen } = await waitWithoutQuorum();
  const { client } = deriveOutside({ ...screen.presenter.screen().moment, write: null });
  expect(client?.state).toBe('waiting');
});
