import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

it('shows all tools or the simple stage, and the next visit opens with it', async () => {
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
