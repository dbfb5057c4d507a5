import { expect, it } from 'vitest';
import { Reader } from './reader.testkit.ts';

const groupCount = (reader: Reader): number => reader.app.player.view().groups.length;

async function openBeforeGrowth(reducedMotion = true): Promise<Reader> {
  const reader = await Reader.open('row', reducedMotion);
  await reader.choose(2);
  await reader.next();
  expect(reader.step.id).toBe('row.databases');
  return reader;
}

it('confirms that a second database uses the same segments', async () => {
  const reader = await Reader.open('row');
  await reader.choose(0);
  await reader.app.questions.guide.next(reader.step.otherActions![0]);
  await reader.choose(2);
  const text = 'You were right: “In the same segments”.';
  expect(reader.step.verdict?.text).toBe(text);
  expect((await reader.reload()).step.verdict?.text).toBe(text);
});

it('grows by eight groups, which a link keeps and one step back removes', async () => {
  const reader = await openBeforeGrowth();
  const before = reader.app.player.hash();
  await reader.next();
  expect(reader.step.headline).toBe('The volume grew to 108 groups, and no write waited.');
  expect(reader.step.detail).toMatch(/ahead of the data.*256 TiB.*AWS FAQ/);
  expect((await reader.reload()).text).toBe(reader.text);
  await reader.app.questions.guide.back();
  expect([reader.step.id, reader.app.player.hash()]).toEqual(['row.databases', before]);
});

it('goes on from a pause within the growth', async () => {
  const reader = await openBeforeGrowth(false);
  const { questions, player, frames } = reader.app;
  await questions.guide.next(questions.guide.mainAction());
  while (groupCount(reader) < 103) frames.advance(50);
  player.pause();
  const linked = await reader.reload();
  expect(linked.step.id).toBe('volume.growing');
  await linked.next();
  expect([linked.step.id, groupCount(linked)]).toEqual(['volume.grown', 108]);
});

it('goes on after a kill within the growth', async () => {
  const reader = await openBeforeGrowth(false);
  const { questions, player, frames } = reader.app;
  await questions.guide.next(questions.guide.mainAction());
  while (groupCount(reader) < 103) frames.advance(50);
  player.pause();
  const node = player.view().groups[100]!.segments[0]!.host;
  await reader.act('crash', node);
  expect(reader.step.claim?.down).toEqual([node]);
  await reader.readToEnd();
  expect([reader.step.id, groupCount(reader)]).toEqual(['volume.grown', 108]);
});

it('stops at 128 groups', async () => {
  const reader = await openBeforeGrowth();
  await reader.next();
  for (const count of [116, 124, 128]) {
    await reader.app.questions.guide.next(reader.step.otherActions![0]);
    expect(groupCount(reader)).toBe(count);
  }
  expect(reader.step.otherActions).toEqual([]);
  expect(reader.step.detail).toContain('This simulation stops there');
});

it('still ends if the writer is killed', async () => {
  const reader = await Reader.open('row');
  await reader.choose(0);
  await reader.act('crash', 'W');
  await reader.readToEnd();
  expect(reader.step.id).toBe('volume.grown');
});
