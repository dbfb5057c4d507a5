import { describe, expect, it } from 'vitest';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { createCheckerObserver } from '../../web/transcript/checker-observer.ts';
import { GLOSSARY } from '../glossary/glossary.ts';
import { parseProse, proseToPlainText, wordCount } from '../glossary/prose.ts';
import { paragraphsOf, stepTexts } from '../glossary/step-texts.ts';
import { CHAPTERS } from './chapters.ts';
import { evaluateCondition } from './conditions/watch.ts';
import { resolvePlaceholders } from './model/placeholders.ts';
import { simulateChapter } from './model/simulate-chapter.ts';
import type { ChapterStep } from './model/step.ts';
import { stepRangeOf } from './model/step-range.ts';
import { formatStepRef } from './model/step-ref.ts';

/** Returns each text of a step with the number of words that fit a phone's screen. */
function limitedTexts({ intro, midpoint, outcome, action, prediction }: ChapterStep) {
  const limit = (maxWords: number, ...texts: readonly (string | undefined)[]) =>
    texts.map((text = '') => [text, maxWords] as const);
  const screens = [intro, midpoint?.text, outcome];
  return [
    ...limit(11, ...screens.map((screen) => screen?.headline)),
    ...limit(26, ...screens.map((screen) => screen?.detail)),
    ...limit(70, ...screens.map((screen) => screen?.more)),
    ...limit(5, action.label, midpoint?.label),
    ...limit(12, prediction?.question),
    ...limit(7, ...(prediction?.choices.map(({ text }) => text) ?? [])),
  ];
}

it('gives every chapter and step a unique ID', () => {
  const names = CHAPTERS.flatMap(({ id, steps }) => [
    id,
    ...steps.map((step) => `${id}.${step.id}`),
  ]);
  expect(new Set(names).size).toBe(names.length);
});

const SIMULATED_CHAPTERS = CHAPTERS.map((chapter) => ({
  chapter,
  walked: simulateChapter(chapter, createCheckerObserver),
}));

it('records the end position of every step in ends.json', async () => {
  const lines = SIMULATED_CHAPTERS.flatMap(({ chapter: { id }, walked }) =>
    walked.map(({ step, end: { at } }) => {
      const name = formatStepRef({ chapter: id, step: step.id });
      return `  "${name}": { "timeUs": ${at.timeUs}, "n": ${at.n} }`;
    }),
  );
  await expect(`{\n${lines.join(',\n')}\n}\n`).toMatchFileSnapshot('./model/ends.json');
});

describe.each(SIMULATED_CHAPTERS.map((each) => [each.chapter.id, each] as const))(
  'chapter %s',
  (_, { chapter, walked }) => {
    it('has the same step ranges when simulated as the app uses', () => {
      const ranges = walked.map(({ start, end }) => ({ start, end }));
      expect(chapter.steps.map((_, number) => stepRangeOf(chapter, number))).toEqual(ranges);
    });

    it.each([
      chapter.opening,
      ...chapter.steps.flatMap(({ opening }) => (opening ? [opening] : [])),
    ])(
      'has openings that survive a round trip through a link without being adjusted',
      ({ run, at }) => {
        const opened = decodeLink(encodeLink({ ...DEFAULT_LINK, run, at }));
        expect(opened).toMatchObject({ ok: true, value: { adjusted: [] } });
      },
    );

    it.each(walked.map((one) => [one.step.id, one] as const))(
      '%s reaches its end condition',
      (_id, one) => {
        expect(one.done).toBe(true);
      },
    );

    it.each(walked.map((one) => [one.step.id, one] as const))(
      '%s has claims that hold and placeholders that resolve',
      (_id, one) => {
        const { step, watch, view, violated } = one;
        expect(
          step.claims.filter((claim) => !evaluateCondition(claim, watch, view, violated)),
        ).toEqual([]);
        const figures = resolvePlaceholders(step, watch);
        const outcome = paragraphsOf(step.outcome).join(' ');
        const text = proseToPlainText(outcome, figures);
        expect(text).not.toContain('…');
        const placeholderCount = parseProse(outcome).filter(({ kind }) => kind === 'figure').length;
        expect(Object.keys(step.placeholders ?? {})).toHaveLength(placeholderCount);
      },
    );

    it('follows only protection groups that exist', () => {
      for (const { step, view } of walked) expect(step.group ?? 0).toBeLessThan(view.groups.length);
    });

    it.each(chapter.steps.map((step) => [step.id, step] as const))(
      '%s meets the length and style rules',
      (_id, step) => {
        expect(limitedTexts(step).filter(([text, limit]) => wordCount(text) > limit)).toEqual([]);
        for (const text of stepTexts(step)) expect(text).not.toMatch(/\bchapter \d/i);
        for (const text of stepTexts(step)) expect(text).not.toMatch(/!|\bsimply\b|\bjust\b/i);
        if (step.prediction)
          expect(step.prediction.choices.filter(({ correct }) => correct)).toHaveLength(1);
      },
    );

    it('has at most one prediction quiz', () => {
      expect(chapter.steps.filter(({ prediction }) => prediction).length).toBeLessThanOrEqual(1);
    });
  },
);

it('marks only terms that are in the glossary', () => {
  const marked = CHAPTERS.flatMap(({ steps }) => steps.flatMap(stepTexts)).flatMap(parseProse);
  const unknown = marked.flatMap((piece) =>
    piece.kind === 'term' && !(piece.term in GLOSSARY) ? [piece.term] : [],
  );
  expect(unknown).toEqual([]);
});
