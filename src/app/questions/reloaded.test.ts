import { expect, it } from 'vitest';
import { asked } from './asking.testkit.ts';

it('keeps where the sliders stand', async () => {
  const { asking, reloaded, caption } = await asked('odds');
  asking.choose(1, 2);
  const after = await reloaded();
  expect(after.caption()).toEqual(caption());
  expect(after.asking.address()).toBeUndefined();
});

it('keeps them while other questions are asked', async () => {
  const { asking, caption } = await asked('odds');
  asking.choose(0, 1);
  const { headline } = caption();
  await asking.open('three');
  await asking.open('odds');
  expect(caption().headline).toBe(headline);
});

it('takes back nothing of the other run that it may begin with', async () => {
  const { press, reloaded } = await asked('three');
  await press();
  await press();
  const { player, caption } = await reloaded();
  expect(caption().headline).toBe('This commit had to wait for four acks.');
  expect(player.canUndo()).toBe(false);
});

it('takes back what somebody did, and never what the question begins with', async () => {
  const { press, reloaded } = await asked('three');
  await press();
  const { player } = await reloaded();
  expect(player.canUndo()).toBe(true);
  player.undo();
  expect(player.run().interventions.length).toBeGreaterThan(0);
  expect(player.canUndo()).toBe(false);
});
