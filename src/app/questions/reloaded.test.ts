import { expect, it } from 'vitest';
import { openTestQuestion } from './question-controller.testkit.ts';

it('keeps where the sliders stand', async () => {
  const { questions, reload, caption } = await openTestQuestion('odds');
  questions.setSlider(1, 2);
  const after = await reload();
  expect(after.caption()).toEqual(caption());
  expect(after.questions.shortUrlHash()).toBeUndefined();
});

it('keeps them while other questions are asked', async () => {
  const { questions, caption } = await openTestQuestion('odds');
  questions.setSlider(0, 1);
  const { headline } = caption();
  await questions.open('three');
  await questions.open('odds');
  expect(caption().headline).toBe(headline);
});

it('takes back nothing of the other run that it may begin with', async () => {
  const { runAction, reload } = await openTestQuestion('three');
  await runAction();
  await runAction();
  const { player, caption } = await reload();
  expect(caption().headline).toBe('This commit had to wait for four acks.');
  expect(player.canUndo()).toBe(false);
});

it('takes back what somebody did, and never what the question begins with', async () => {
  const { runAction, reload } = await openTestQuestion('three');
  await runAction();
  const { player } = await reload();
  expect(player.canUndo()).toBe(true);
  player.undo();
  expect(player.run().interventions.length).toBeGreaterThan(0);
  expect(player.canUndo()).toBe(false);
});
