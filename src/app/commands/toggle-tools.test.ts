import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

it('toggles between the workbench and the sandbox, and saves the choice for the next visit', async () => {
  const { app } = await createPausedTestApp();
  const command = app.commands.find(({ id }) => id === 'simple')!;
  const snapshot = () => {
    const { settings, hidesTools } = app.store.getState();
    return { hidesTools, stored: settings.simple, next: command.title() };
  };
  void command.run();
  expect(snapshot()).toEqual({ hidesTools: true, stored: true, next: 'Show all tools' });
  void command.run();
  expect(snapshot()).toEqual({ hidesTools: false, stored: false, next: 'Show fewer tools' });
});
