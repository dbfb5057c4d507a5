import { beforeAll, describe, expect, it } from 'vitest';
import { loadDetails } from '../../../app/sandbox/details/load-details.ts';
import { loadStepper } from '../../../app/stepper/lazy-stepper.ts';
import { STORY } from '../../../lessons/story/order.ts';
import { readingMs } from '../../../text/action-line.ts';
import { describeMismatches, FRAME_MS, watchPress } from './playback.testkit.ts';
import { findFalseClaims, openStory } from './story.testkit.ts';

const MAX_PRESSES = 20;

/** Returns each stop of a part, with the texts that lead to it. */
async function watchPart(name: (typeof STORY)[number]['name']) {
  const story = await openStory('zebra', false);
  const { questions, lessons, director, store } = story.app;
  await Promise.all([loadDetails(), loadStepper(), questions.load(name)]);
  const forward = () => director.move(1);
  const press = async (command: () => unknown) => ({
    spans: await watchPress(story, command),
    stop: story.caption(),
    falseAtStop: findFalseClaims(story),
  });
  const presses = [await press(name === 'your-write' ? forward : () => questions.open(name))];
  const hasEnded = () =>
    questions.question
      ? lessons.progress() === 'finished'
      : store.getState().settings.seen.includes(name);
  while (!hasEnded()) {
    if (presses.length > MAX_PRESSES) throw new Error('the part does not end');
    presses.push(await press(forward));
  }
  return presses;
}

describe.each(STORY.map(({ name }) => name))('part %s in motion', (name) => {
  let presses: Awaited<ReturnType<typeof watchPart>>;
  const spans = () => presses.flatMap((press) => press.spans);
  beforeAll(async () => {
    presses = await watchPart(name);
  }, 120_000);

  it('says only what is true, in every frame', () => {
    for (const span of spans())
      expect.soft(span.mismatches.size, describeMismatches(span).join()).toBe(0);
    expect(presses.flatMap(({ falseAtStop }) => falseAtStop)).toEqual([]);
  });

  it('gives each animation a line of its own, with a claim and the time to read it', () => {
    const headlines = presses.map(({ stop }) => stop.headline);
    for (const { text, durationMs } of spans()) {
      const { headline, detail, claim } = text;
      expect.soft(headlines).not.toContain(headline);
      expect.soft(detail, headline).toBe('');
      expect.soft(claim, headline).not.toEqual({});
      expect.soft(durationMs + 2 * FRAME_MS, headline).toBeGreaterThanOrEqual(readingMs(headline));
    }
  });

  it('shows the lines that are on record', async () => {
    const rows = presses.flatMap((press) => [
      ...press.spans.map(
        ({ text, durationMs }) => `  ${(durationMs / 1_000).toFixed(1)} s  ${text.headline}`,
      ),
      press.stop.headline,
    ]);
    await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot(`lines/${name}.snapshot.txt`);
  });
});
