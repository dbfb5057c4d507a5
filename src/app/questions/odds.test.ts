import { expect, it } from 'vitest';
import { openTestQuestion } from './question-controller.testkit.ts';

it('adds three copies, and removes them on undo', async () => {
  const { caption, runAction, openingDurationMs, player, questions, playUntilPaused } =
    await openTestQuestion('odds');
  expect(openingDurationMs).toBe(0);
  expect(caption()).toMatchObject({
    id: 'odds.three',
    claim: { showsText: ['81 years'] },
    action: { label: 'Add three copies' },
  });
  expect(await runAction()).toBe(0);
  expect(caption()).toMatchObject({
    id: 'odds.six',
    claim: { safetyFactor: 100_000_000 },
    isAnswered: true,
  });
  player.undo();
  playUntilPaused();
  expect(caption().isAnswered).toBeUndefined();
  // Set the node failure rate to once a month.
  questions.setSlider(0, 0);
  expect(caption()).toMatchObject({ id: 'odds.three', claim: { showsText: ['1.8 a year'] } });
});

it('shows a short, well-formed headline for every slider position', async () => {
  const { caption, runAction, questions } = await openTestQuestion('odds');
  const headlines = new Set<string>();
  for (const action of [false, true]) {
    if (action) await runAction();
    for (let nodeStep = 0; nodeStep < 8; nodeStep++) {
      for (let zoneStep = 0; zoneStep < 8; zoneStep++) {
        questions.setSlider(0, nodeStep);
        questions.setSlider(1, zoneStep);
        headlines.add(caption().headline);
      }
    }
  }
  for (const sentence of headlines) {
    expect(sentence.split(' ').length, sentence).toBeLessThanOrEqual(10);
    expect(sentence).toMatch(/ \d[\d.,]* /);
    expect(sentence).not.toMatch(/NaN|Infinity|undefined|\de/);
  }
  expect(headlines.size).toBeGreaterThan(20);
});
