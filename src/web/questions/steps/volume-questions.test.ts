import { expect, it } from 'vitest';
import { Reader } from './reader.testkit.ts';

it.each([
  ['growth', 1, 'To the full group'],
  ['row', 2, 'In the same segments'],
] as const)('%s: the run confirms choice %i of the follow-up', async (name, choice, result) => {
  const reader = await Reader.open(name);
  await reader.choose(0);
  if (name === 'row') await reader.app.questions.guide.next(reader.step.otherActions![0]);
  await reader.choose(choice);
  const text = `You were right: “${result}”.`;
  expect(reader.step.verdict?.text).toBe(text);
  expect((await reader.reload()).step.verdict?.text).toBe(text);
});

it('still ends if the writer is killed on twelve nodes', async () => {
  const reader = await Reader.open('row');
  await reader.choose(0);
  await reader.act('crash', 'W');
  await reader.readToEnd();
  expect(reader.step.id).toBe('row.databases');
});
