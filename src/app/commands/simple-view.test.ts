import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

it('toggles between the workbench and the landing page, and saves the choice for the next visit', async () => {
  const { app } = await createPausedTestApp();
  const command = app.commands.find(({ id }) => id === 'simple')!;
  const snapshot = () => {
    const { settings, isLanding } = app.store.getState();
    return { simple: isLanding, kept: settings.simple, next: command.title() };
  };
  void command.run();
  expect(snapshot()).toEqual({ simple: true, kept: true, next: 'Show all tools' });
  void command.run();
  expect(snapshot()).toEqual({ simple: false, kept: false, next: 'Show the simple view' });
});
