import { expect, it } from 'vitest';
import { proseToPlainText } from '../glossary/prose.ts';
import { stepTexts } from '../glossary/step-texts.ts';
import { CHAPTERS } from './chapters.ts';

/**
 * Phrases that refer to parts of the UI, each with the view that contains that part. Null marks
 * parts that are not visible next to a step on every screen size.
 */
const UI_REFERENCES: readonly (readonly [pattern: RegExp, view: string | null])[] = [
  [/\blog view|above the columns/i, 'log'],
  [/space-time view|slanted line/i, 'spacetime'],
  [/\bcharts?\b/i, null],
  [/inspect tab|inspector|\bpanel|event list|timeline|legend|under the stage|\bmeter\b/i, null],
];

const STEPS = CHAPTERS.flatMap(({ id, steps }) =>
  steps.map((step) => [`${id}.${step.id}`, step] as const),
);

it.each(STEPS)('%s mentions only parts of the UI that are visible', (_, step) => {
  const text = stepTexts(step).join(' ');
  const notVisible = UI_REFERENCES.filter(
    ([pattern, requiredView]) => pattern.test(text) && requiredView !== (step.view ?? 'cluster'),
  );
  expect(notVisible.map(([pattern]) => pattern.exec(text)?.[0])).toEqual([]);
});

it.each(STEPS.filter(([, { view }]) => !view))(
  '%s names a subject on each screen',
  (_, { intro, midpoint, outcome }) => {
    for (const { headline, detail, subject } of [intro, midpoint?.text ?? [], outcome].flat()) {
      expect(subject?.phrase, headline).toBeTruthy();
      expect(proseToPlainText(`${headline} ${detail}`.replace(/{\w+}/g, ''), new Map())).toContain(
        subject?.phrase,
      );
    }
  },
);
