import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

it('toggles between the workbench and the sandbox, and saves the choice for the next visit', async () => {
  const { app } = await createPausedTestApp();
  const command = app.commands.find(({ id }) => id === 'simple')!;
  const snapshot = () => {
    const { settings, isSimpleView } = app.store.getState();
    return { isSimpleView, stored: settings.simple, next: command.title() };
  };
  void command.run();
  expect(snapshot()).toEqual({ isSimpleView: true, stored: true, next: 'Show all tools' });
  void command.run();
  expect(snapshot()).toEqual({ isSimpleView: false, stored: false, next: 'Show fewer tools' });
});
