import { expect, it, vi } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';

vi.mock('../../lessons/chapters/chapters.ts', () => {
  throw new Error('no connection');
});

const LOAD_ERROR = 'The story could not be loaded. Check your connection and try again.';

it('shows a new error toast each time the story fails to load', async () => {
  const { app } = await createPausedTestApp();
  const stepRef = { chapter: 's05', step: 'count' };
  app.links.open('#ch=s05.count');
  await Promise.all([app.story.open(stepRef), app.links.settled(), app.story.load()]);
  const [first] = app.store.getState().toasts;
  expect(await app.story.load()).toBeNull();
  const { toasts, story } = app.store.getState();
  expect(story).toBeNull();
  expect([first, ...toasts].map((toast) => toast?.text)).toEqual([LOAD_ERROR, LOAD_ERROR]);
  expect(toasts[0]?.id).not.toBe(first?.id);
});
