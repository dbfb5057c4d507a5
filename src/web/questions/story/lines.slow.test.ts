/** How the guide shows lines, in any lesson. */

import { expect, it } from 'vitest';
import { UNTIL_APPLIED, untilCommits } from '../../../lessons/kit/pause-conditions.ts';
import type { LessonName } from '../../../lessons/names.ts';
import { dropActFor } from '../../../status/components/droppable.ts';
import { MIN_LINE_MS } from '../../../text/action-line.ts';
import { describeMismatches, FRAME_MS, watchPress } from './playback.testkit.ts';
import { openStory } from './story.testkit.ts';

const MAX_PRESSES = 20;

async function open(name: LessonName, reducedMotion = false) {
  const story = await openStory('zebra', reducedMotion);
  const { questions } = story.app;
  await questions.open(name);
  const watch = (command: () => unknown) => watchPress(story, command);
  return { ...story, guide: questions.guide, watch };
}

it.each(['page', 'writer', 's04.gossip'] as const)(
  '%s plays under true lines, none of which flickers',
  async (name) => {
    const { app, watch } = await open(name);
    expect.hasAssertions();
    for (let k = 0; k < MAX_PRESSES && app.lessons.progress() !== 'finished'; k++)
      for (const span of await watch(() => app.lessons.next())) {
        const { headline, detail } = span.text;
        expect.soft(describeMismatches(span)).toEqual([]);
        expect.soft(detail, headline).toBe('');
        expect.soft(headline).not.toMatch(/^(Next step|Continue|…)/);
        expect.soft(span.durationMs + 2 * FRAME_MS, headline).toBeGreaterThanOrEqual(MIN_LINE_MS);
      }
  },
);

it('replaces the verdict with the title of the reader’s own act', async () => {
  const { guide, press, move, caption } = await open('quorum');
  await press(() => guide.choose(1));
  await move(1);
  expect(guide.step().verdict).toBeTruthy();
  await guide.act({ op: 'crash', target: 'A1' });
  expect(guide.step().verdict).toBeNull();
  expect(caption()).toMatchObject({ headline: 'A1 killed…', detail: '' });
});

it('replaces a line that a drop may have made false, and plays on', async () => {
  const { app, guide, frames, caption } = await open('quorum');
  const drops = () => app.player.view().flights.flatMap((flight) => dropActFor(flight) ?? []);
  await guide.choose(0);
  while (app.player.isWaiting() && drops().length === 0) frames.advance(FRAME_MS);
  await guide.act(drops()[0]!);
  frames.advance(FRAME_MS);
  expect(caption().headline).toMatch(/dropped…$/);
  expect(app.player.isWaiting()).toBe(true);
});

it.each([
  ['with reduced motion', true, { matches: () => false, timeoutUs: 2_000, rateUs: 1_000 }],
  ['for a very brief animation', false, UNTIL_APPLIED],
])('shows no line %s', async (_, reducedMotion, until) => {
  const { app, guide, press, watch } = await open('quorum', reducedMotion);
  await press(() => guide.choose(0));
  const endUs = app.player.position().timeUs + until.timeoutUs;
  const lines: unknown[] = [];
  app.player.subscribe(() => lines.push(guide.step().isLine));
  expect(await watch(() => guide.next({ label: 'Wait', until }))).toEqual([]);
  expect(lines).not.toContain(true);
  expect(app.player.position().timeUs).toBe(endUs);
});

it('counts each event once, although it looks ahead', async () => {
  const endAt = async (rateUs: number, reducedMotion: boolean) => {
    const { app, guide, press } = await open('quorum', reducedMotion);
    await press(() => guide.choose(0));
    await press(() => guide.next({ label: 'Wait', until: { ...untilCommits(3, 1e6), rateUs } }));
    return app.player.position();
  };
  const skipped = await endAt(1_000, true);
  for (const rateUs of [2_000, 1e7]) expect(await endAt(rateUs, false)).toEqual(skipped);
});

it('does not pause early after a drop changes the events that it looked ahead to', async () => {
  const { app, guide, frames, press } = await open('quorum');
  const { player } = app;
  const drops = () => player.view().flights.flatMap((flight) => dropActFor(flight) ?? []);
  await press(() => guide.choose(0));
  const from = player.position();
  await guide.next({ label: 'Wait', until: { ...untilCommits(3, 1e6), rateUs: 6_000 } });
  while (player.isWaiting() && drops().length === 0) frames.advance(FRAME_MS);
  await press(() => guide.act(drops()[0]!));
  const notes = player.events(from, player.position()).flatMap((event) => event.notes);
  expect(notes.filter(({ type }) => type === 'commit-returned').length).toBeGreaterThanOrEqual(3);
});

it('ends a chapter’s step at its result, as it does without looking ahead', async () => {
  const endAt = async (reducedMotion: boolean) => {
    const { app, press } = await open('s07.rebuild', reducedMotion);
    const { until, ...action } = app.questions.caption()!.action!;
    await press(() => app.questions.runAction({ ...action, until: { ...until!, rateUs: 1e6 } }));
    return app.player.position();
  };
  expect(await endAt(false)).toEqual(await endAt(true));
});

it('takes the same steps when long frames overshoot the end of an action that continues', async () => {
  const stops = async (reducedMotion: boolean) => {
    const { app, guide, frames, caption } = await open('failures', reducedMotion);
    const ids: string[] = [];
    while (ids.length < MAX_PRESSES && app.lessons.progress() !== 'finished') {
      await guide.next(guide.mainAction());
      while (app.player.isPlaying()) frames.advance(100, 100);
      ids.push(caption().id);
    }
    return ids;
  };
  expect(await stops(false)).toEqual(await stops(true));
});
