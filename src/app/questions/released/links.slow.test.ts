/** Release 1.0 made these links, one at each screen. Each of its questions is gone, or has another run. */
import { expect, it } from 'vitest';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import SCREENS from './links.json' with { type: 'json' };
import { expectSandboxWithOffer } from './links.testkit.ts';

it.each(SCREENS)('link %# to $id keeps its run in the sandbox', async ({ id, link, hash }) => {
  const [lesson = ''] = id.split('.');
  await expectSandboxWithOffer(
    await openLesson(link),
    hash,
    lesson === 'write' ? 'only-log' : lesson,
  );
});

it.each(['page', 'quorum', 'reader', 'row', 'writer'])(
  'leaves %s for the sandbox if a file replaces its run with an earlier one',
  async (name) => {
    const old = await openLesson(SCREENS.find(({ id }) => id.startsWith(`${name}.`))!.link);
    const { app } = await openLesson(`#q=${name}`);
    app.player.open(old.app.player.run());
    expect(app.store.getState().screen.kind).toBe('first');
  },
);
