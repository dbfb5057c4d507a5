import { expect, it } from 'vitest';
import { openTestQuestion } from './question-controller.testkit.ts';

it('starts on 48 nodes, and sends each write only to the six of its protection group', async () => {
  const { player, questions, caption } = await openTestQuestion('row', true);
  expect(player.view().hosts).toHaveLength(48);
  const segments = player.view().groups.flatMap((group) => group.segments);
  /** Takes a step, and returns the segments to which the writer sent any message. */
  const write = async (action = caption().action) => {
    const from = player.position();
    await questions.runAction(action!);
    const sent = player.events(from, player.position()).map(({ envelope }) => envelope);
    return segments.filter(({ id }) => sent.some((each) => each.from === 'W' && each.to === id));
  };
  const [own, other, stock] = [
    await write(),
    await write(caption().otherActions![0]),
    await write(),
  ];
  expect([own.length, other.length]).toEqual([6, 6]);
  expect(new Set([...own, ...other].map(({ host }) => host)).size).toBe(12);
  expect(stock).toEqual(own);
  expect(caption()).toMatchObject({ id: 'row.databases' });
});
