import { expect, it } from 'vitest';
import { createPausedTestApp } from '../../app/app.testkit.ts';
import { defaultLinkStart, describeLink } from './link-description.ts';

it('shares a question from its start until the user steps or kills a node', async () => {
  const { app } = await createPausedTestApp({ reducedMotion: true, hash: '#q=page' });
  const description = () => describeLink(app, defaultLinkStart(app));
  await expect
    .poll(description, { timeout: 20_000 })
    .toBe('This link opens this question from its start.');
  app.playing.stepSelection.setState('write');
  expect(description()).toBe('This link opens this step.');
  app.playing.stepSelection.setState(null);
  app.player.executeAct({ op: 'crash', target: 'B2' });
  expect(description()).toBe('This link opens this moment, with B2 down.');
  expect(describeLink(app, 'playing')).toBe('This link plays from this moment, with B2 down.');
  expect(describeLink(app, 'beginning')).toBe('This link opens this run from the beginning.');
});

it('shares the moment of a question in which the user has moved', async () => {
  const { app } = await createPausedTestApp({ reducedMotion: true });
  await app.questions.open('quorum');
  expect(defaultLinkStart(app)).toBe('screen');
  app.player.seek({ timeUs: app.player.position().timeUs + 500, n: 0 });
  expect(defaultLinkStart(app)).toBe('paused');
});
