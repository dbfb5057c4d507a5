import { expect, it } from 'vitest';
import { openTestQuestion } from './asking.testkit.ts';

it('adds three copies, and takes them back', async () => {
  const { caption, press, openedMs, player, questions, rest } = await openTestQuestion('odds');
  expect(openedMs).toBe(0);
  expect(caption()).toMatchObject({
    headline: 'With three copies, data is lost once in 81 years.',
    action: { label: 'Add three copies' },
  });
  expect(await press()).toBe(0);
  expect(caption()).toMatchObject({
    headline: 'Six copies are over 100 million times safer than three.',
    isAnswered: true,
  });
  player.undo();
  rest();
  expect(caption().isAnswered).toBeUndefined();
  // Machines that fail every month.
  questions.choose(0, 0);
  expect(caption().headline).toBe('With three copies, data is lost 1.8 times a year.');
});

it('says what is true wherever the sliders stand, in words that have room', async () => {
  const { caption, press, questions } = await openTestQuestion('odds');
  const said = new Set<string>();
  for (const action of [false, true]) {
    if (action) await press();
    for (let machine = 0; machine < 8; machine++) {
      for (let zone = 0; zone < 8; zone++) {
        questions.choose(0, machine);
        questions.choose(1, zone);
        said.add(caption().headline);
      }
    }
  }
  for (const sentence of said) {
    expect(sentence.split(' ').length, sentence).toBeLessThanOrEqual(10);
    expect(sentence).toMatch(
      /^With three copies, data is lost (once in [\d.,]+ years|[\d.]+ times a year)\.$|^Six copies are over [\d,]+( [bm]illion)? times safer than three\.$/,
    );
  }
  expect(said.size).toBeGreaterThan(20);
});
