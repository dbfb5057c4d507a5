import { describe, expect, it } from 'vitest';
import { CHAPTERS } from '../chapters/chapters.ts';
import { parseStepRef } from '../steps/step-ref.ts';
import { MISCONCEPTIONS } from './misconceptions.ts';

describe('corrections', () => {
  it('are the twenty-two, each once', () => {
    expect(MISCONCEPTIONS.map(({ id }) => id)).toEqual(
      Array.from({ length: 22 }, (_, i) => `${i + 1}`),
    );
  });

  it.each(MISCONCEPTIONS.map((each) => [each.id, each] as const))(
    '%s has its place',
    (id, each) => {
      const stepRef = parseStepRef(each.shownIn);
      const chapter = CHAPTERS.find((one) => one.id === stepRef?.chapter);
      expect(chapter?.steps.map((step) => step.id)).toContain(stepRef?.step);
      expect(chapter?.corrections).toContain(id);
    },
  );

  it.each(MISCONCEPTIONS.map((each) => [each.id, each] as const))(
    '%s gives its source',
    (_, each) => {
      expect(each.source).toMatch(/\b20\d\d\b/);
      expect(`${each.claim} ${each.correction}`).not.toMatch(/!|\bsimply\b|\bjust\b/i);
    },
  );

  it('are the only ones that chapters name', () => {
    const known = new Set(MISCONCEPTIONS.map(({ id }) => id));
    const named = CHAPTERS.flatMap(({ corrections }) => corrections);
    expect(named.filter((id) => !known.has(id))).toEqual([]);
  });
});
