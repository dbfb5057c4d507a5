import { expect } from 'vitest';
import { ENGINE_VERSION } from '../../../sim/aurora/settings/engine-version.ts';
import type { openLesson } from '../../lessons/lesson.testkit.ts';

/** Checks that a link's run is open in the sandbox, and takes its offer of today's lesson. */
export async function expectSandboxWithOffer(
  { app, press }: Awaited<ReturnType<typeof openLesson>>,
  hash: string,
  lesson: string,
): Promise<void> {
  const { screen, toasts } = app.store.getState();
  expect([screen.kind, app.player.hash(), toasts.length]).toEqual(['first', hash, 1]);
  const offer = toasts[0]!.action;
  if (typeof offer !== 'object' || !offer) throw new Error('the notice offers nothing');
  await press(offer.run);
  expect(app.store.getState().lesson).toBe(lesson);
  expect(app.player.run().scenario.config.engine).toBe(ENGINE_VERSION);
}
