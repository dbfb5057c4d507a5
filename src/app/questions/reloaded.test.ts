import { expect, it } from 'vitest';
import { openTestQuestion } from './question-controller.testkit.ts';

it('keeps slider positions across a reload', async () => {
  const { questions, reload, caption } = await openTestQuestion('odds');
  questions.setSlider(1, 2);
  const after = await reload();
  expect(after.caption()).toEqual(caption());
  expect(after.questions.shortUrlHash()).toBeUndefined();
});

it('keeps slider positions while other questions are open', async () => {
  const { questions, caption } = await openTestQuestion('odds');
  questions.setSlider(0, 1);
  const { headline } = caption();
  await questions.open('three');
  await questions.open('odds');
  expect(caption().headline).toBe(headline);
});

it('after a reload, cannot undo the setup of the question’s second run', async () => {
  const { runToResult, reload } = await openTestQuestion('three');
  await runToResult();
  await runToResult();
  const { player, caption } = await reload();
  expect(caption().id).toBe('three.waited');
  expect(player.canUndo()).toBe(false);
});

it('after a reload, can undo the user’s acts but not the question’s setup', async () => {
  const { runToResult, reload } = await openTestQuestion('three');
  await runToResult();
  const { player } = await reload();
  expect(player.canUndo()).toBe(true);
  player.undo();
  expect(player.run().interventions.length).toBeGreaterThan(0);
  expect(player.canUndo()).toBe(false);
});
