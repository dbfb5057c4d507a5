/** Release 1.0 made these links, one at each screen, always after choosing the second answer. */
import { expect, it } from 'vitest';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import SCREENS from './links.json' with { type: 'json' };
import { expectSandboxWithOffer } from './links.testkit.ts';

it.each(SCREENS.filter(({ id }) => id.startsWith('write.')))(
  'link %# to $id keeps its run in the sandbox',
  async ({ link, hash }) => expectSandboxWithOffer(await openLesson(link), hash, 'only-log'),
);

const KEPT = SCREENS.filter(({ id }) => !id.startsWith('write.'));

it.each(KEPT)('link %# keeps its run, its caption $id and its verdict', async (screen) => {
  const { app, caption } = await openLesson(screen.link);
  const { prediction, verdict } = app.questions.guide.step();
  expect(app.player.hash()).toBe(screen.hash);
  expect(caption().id).toBe(screen.id);
  expect(prediction?.choices).toEqual(screen.choices);
  expect(verdict?.kind).toBe(screen.verdict);
  if (screen.result) expect(verdict?.text).toContain(screen.result);
});

const FIRST_SCREENS = KEPT.filter(
  ({ id }, k) => id.split('.')[0] !== KEPT[k - 1]?.id.split('.')[0],
);

it.each(FIRST_SCREENS)('a link to $id leads on to the answer', async ({ link }) => {
  const { finish, caption, verdicts } = await openLesson(link);
  await finish(1);
  expect(caption().isAnswered).toBe(true);
  expect(verdicts.at(-1)?.kind).toMatch(/right|possible|wrong/);
});
