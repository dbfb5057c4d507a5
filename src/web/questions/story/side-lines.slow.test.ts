import { expect, it } from 'vitest';
import { currentCommitRace } from '../../../lessons/story/only-log/race.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { describeMismatches, watchPress } from './playback.testkit.ts';
import { openStory, readScreen } from './story.testkit.ts';

it.each<['only-log' | 'row' | 'sooner', Act | string, string]>([
  ['only-log', { op: 'slow', target: 'C1', on: true }, 'mysql.racing'],
  ['row', { op: 'crash', target: 'B2' }, 'row.killing'],
  ['row', { op: 'crash', target: 'W' }, 'row.killing'],
  ['sooner', 'Play to the read', 'sooner.to-read'],
])('%s has a true line for the side path %j', async (name, move, id) => {
  const story = await openStory('zebra', false);
  const { questions } = story.app;
  await questions.open(name);
  await story.move(1);
  await story.move(1);
  const action = questions.caption()?.otherActions?.find(({ label }) => label === move);
  const spans = await watchPress(story, () =>
    typeof move === 'string' ? questions.guide.next(action) : questions.guide.act(move),
  );
  expect(spans.map(({ text }) => text.id)).toEqual([id]);
  expect(spans.flatMap(describeMismatches)).toEqual([]);
});

it('shows Aurora’s round trip only after the race’s picture has faded in', async () => {
  const story = await openStory('zebra', false);
  const { app, frames, move } = story;
  const { questions, player } = app;
  await questions.open('only-log');
  await move(1);
  const { startUs, race } = currentCommitRace(questions.moment())!;
  await questions.guide.next(questions.guide.mainAction());
  frames.advance(100);
  expect(readScreen(story).texts).toContain('Aurora’s disks');
  frames.advance(500);
  expect(player.shownUs()).toBeLessThan(startUs);
  frames.advance(700);
  expect(player.shownUs()).toBeGreaterThan(startUs);
  expect(player.shownUs()).toBeLessThan(startUs + race.aurora.waitedUs);
});
