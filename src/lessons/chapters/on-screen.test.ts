import { expect, it } from 'vitest';
import { CHAPTERS } from './chapters.ts';

/** Words for places on the page, and the view that has them; null where not every screen shows them beside a step. */
const UI_REFERENCES: readonly (readonly [pattern: RegExp, view: string | null])[] = [
  [/\blog view|above the columns/i, 'log'],
  [/space-time view|slanted line/i, 'spacetime'],
  [/fleet view|each hexagon/i, 'fleet'],
  [/\bcharts?\b/i, 'metrics'],
  [/inspector|\bpanel|event list|timeline|legend|under the stage|\bmeter\b/i, null],
];

const STEPS = CHAPTERS.flatMap(({ id, steps }) =>
  steps.map((step) => [`${id}.${step.id}`, step] as const),
);

it.each(STEPS)(
  '%s names only what is before the reader',
  (_, { intro, outcome, view, prediction }) => {
    const text = [intro, outcome, prediction?.question].join(' ');
    const notVisible = UI_REFERENCES.filter(
      ([pattern, requiredView]) => pattern.test(text) && requiredView !== view,
    );
    expect(notVisible.map(([pattern]) => pattern.exec(text)?.[0])).toEqual([]);
  },
);
