import { expect, it } from 'vitest';
import { Reader } from './reader.testkit.ts';

/** The released run of `#q=row`, after its first insert and a wrong prediction. */
const RELEASED_ROW_LINK =
  '#v1.d.1ZfbbtswDIbfZdfdoPNhr7Irx_UcdbaVOnXSDOi77yepHpBhQIBdFbnKZ1GUSEr81cYcy_PXvh4KFMeHIVeqL_6l-qDTPso4raHzrvWV9ND_UqG3qo5_N7vPKz7er9YcU4yW6qg7HLA_SEatjLMuMlsxjpkJwck4ROUX-irBYBJ0LUO-AYlhOkWimJK43MuMBiTYxHDflZUZ_urA7L7WhqLySdC6UUP4YY3FYlgWD-PIxKZgg5AFgWUHNuasHFv-RDrR-og6ZTXGMkX9MIJ52-_YIZELwxi1USzHx608IeQEs8sxMNx38ywzeuNjCJkh7rQLsyD7ACs9r8Znn5zjJZbjhCgQDDpqjdgAPkCvSQSDTiYYfhs8iNuQUjQUm7svGEOHkWFWcCyQnUankgtsOHUzyWigHIxny2mYcUjAEiIfDTudC3LJLpK1OmMygrWNizplifyCcypes0o6YXcEN15uNikHcVH7oWPTHHTQnkNS8VYZxTR7b43ntxUew2WSulIWUGjpliowa2c0z_m4DZIQgtGLa7xTUdwEUYNWaTZfy24nKwdFBWOfTE-SJm20c6gIfk1tSHSDXrVaOm5ibBAzazmMT2V8NUZcaUME67lBhMwbw9vcZlT7NEGPEDdIauYIb0vfDpD1PlP-AU90hzCLGKp49adSJ2hyog4VGiWzEGyDxAmnz0cJ6RlXQTuBzsXXlJ9rlZHeamUlb8-XqR6oKOWDU1Sq9OGCOn9jLZ9g4j8o5BTVBfZ72K2yp2CNUVQhgBVZgsrCD5eGdA91RxFk2aSacLpJDN5wkV7JPpwMi3uHvNyo_8jFt2sR-D7NmxpsHQ-tRtrcIz-lSDX1-0rH-Lt6efkD&t=1.654ms.0&simple=1';

it('opens a released link to #q=row on its row, with its verdict', async () => {
  const reader = await Reader.open('row', true, RELEASED_ROW_LINK);
  expect(reader.step.claim?.pageLocation).toEqual({ page: 13, group: 1, nodes: 6 });
  expect(reader.step.verdict?.text).toBe('You predicted “Three”. Result: “Six”.');
  await reader.readToEnd();
  expect(reader.step.isAnswered).toBe(true);
});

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
