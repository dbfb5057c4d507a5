import { describe, expect, it } from 'vitest';
import { CHAPTERS } from '../chapters/chapters.ts';
import { parseStepRef } from '../chapters/model/step-ref.ts';
import { isStepName } from '../names.ts';
import { MISCONCEPTIONS } from './misconceptions.ts';

describe('misconceptions', () => {
  it('are numbered 1 to 22', () => {
    expect(MISCONCEPTIONS.map(({ id }) => id)).toEqual(
      Array.from({ length: 22 }, (_, i) => `${i + 1}`),
    );
  });

  it.each(
    MISCONCEPTIONS.filter(({ shownIn }) => isStepName(shownIn)).map(
      (each) => [each.id, each] as const,
    ),
  )('%s is shown in an existing step, whose chapter lists it', (id, each) => {
    const stepRef = parseStepRef(each.shownIn);
    const chapter = CHAPTERS.find((one) => one.id === stepRef?.chapter);
    expect(chapter?.steps.map((step) => step.id)).toContain(stepRef?.step);
    expect(chapter?.corrections).toContain(id);
  });

  it.each(MISCONCEPTIONS.map((each) => [each.id, each] as const))(
    '%s cites a dated source and avoids exclamations and filler words',
    (_, each) => {
      expect(each.source).toMatch(/\b20\d\d\b/);
      expect(`${each.claim} ${each.correction}`).not.toMatch(/!|\bsimply\b|\bjust\b/i);
    },
  );

  it('include every correction that a chapter lists', () => {
    const known = new Set(MISCONCEPTIONS.map(({ id }) => id));
    const named = CHAPTERS.flatMap(({ corrections }) => corrections);
    expect(named.filter((id) => !known.has(id))).toEqual([]);
  });
});
