import { expect, it } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { listedCommands } from './listed-commands.ts';

it('lists kill mode once, with the X key only while nothing is selected', async () => {
  const { app } = await createPausedTestApp();
  const killModeKeys = () =>
    listedCommands(app.commands)
      .filter((command) => command.title().startsWith('Kill mode'))
      .map(({ keys }) => keys);
  expect(killModeKeys()).toEqual([['X']]);
  app.store.getState().select({ kind: 'node', id: 'B2' });
  expect(killModeKeys()).toEqual([[]]);
});
