/**
 * Release 1.1 made these links, one at each screen of its main path, with the word “zebra” and always
 * after choosing the second answer. A choice may be reworded, but must keep its meaning and its place.
 */
import { expect, it } from 'vitest';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import SCREENS from './links-1.1.json' with { type: 'json' };

it.each(SCREENS)('link %# to $lesson keeps its run, word, question and verdict', async (screen) => {
  const { app, finish, caption } = await openLesson(screen.link);
  const { prediction, verdict, moment } = app.questions.guide.step();
  expect(app.store.getState().lesson).toBe(screen.lesson);
  expect(app.player.hash()).toBe(screen.hash);
  expect(moment.word).toBe('zebra');
  expect(prediction?.choices).toEqual(screen.choices);
  expect(verdict?.kind).toBe(screen.verdict);
  if (screen.result) expect(verdict?.text).toContain(screen.result);
  await finish();
  expect(caption().isAnswered).toBe(true);
});
