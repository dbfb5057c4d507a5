import { expect, it } from 'vitest';
import { PRESETS } from '../../scenario/presets.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

it('zooms from the volume down to a page, and back up', async () => {
  const { questions, player } = await openTestQuestion('writer');
  const headline = () => questions.caption()?.headline;
  const question = questions.question;
  await questions.zoom(1, 'B1');
  expect(headline()).toBe('B1’s segment holds a redo log and the pages built from it.');
  await questions.zoom(1, 'page 3');
  expect(headline()).toBe('This is page 3 on B1.');
  await questions.zoom(1, null);
  expect(headline()).toBe('This is page 3 on B1.');
  for (let i = 0; i < 4; i++) await questions.zoom(-1, null);
  expect(headline()).toBe('This volume has one protection group.');
  const action = questions.caption()?.action;
  expect(action?.label).toBe('Back to the question');
  if (action) await questions.runAction(action);
  expect(questions.question).toBe(question);
  expect(player.canUndo()).toBe(false);
});

it.each(PRESETS.map(({ id }) => id))('shows every zoom level of "%s"', async (id) => {
  const { questions, player } = await openTestQuestion('own');
  const scenario = PRESETS.find((preset) => preset.id === id);
  if (!scenario) throw new Error(id);
  player.open({ scenario, seed: 1, interventions: [] }, { timeUs: 3_000, n: 0 });
  const last = player.view().groups.at(-1)?.id;
  await questions.zoom(-1, null);
  for (const name of [`group:${last}`, null, null]) {
    await questions.zoom(1, name);
    expect(questions.caption()?.headline).not.toBe('');
  }
  expect(questions.caption()?.headline).toMatch(/^This is page \d+ on \w+\.$/);
});
