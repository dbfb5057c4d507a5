import { describe, expect, it } from 'vitest';
import type {
  Counterexample,
  CounterexampleStep,
} from '../../../analysis/lab/broken-rule/counterexample.ts';
import { findIllegibleTexts, sceneTexts, testViewport } from '../texts.testkit.ts';
import { buildCounterexamplePicture } from './counterexample-picture.ts';

const createStep = (
  kind: CounterexampleStep['kind'],
  side: CounterexampleStep['side'],
  timeUs: number,
): CounterexampleStep => ({
  kind,
  side,
  at: { timeUs, n: 0 },
  says: `${kind} at ${timeUs}`,
  flag: kind === 'act' ? 'B2 crash' : null,
  isFault: kind === 'act',
});

const pictureOf = (acts: number, partedUs: number, widthPx: number) => {
  const lines = [
    ...Array.from({ length: acts }, (_, i) => createStep('act', 'both', 10 * (i + 1))),
    createStep('event', 'broken', 500),
    createStep('event', 'both', 600),
    createStep('loss', 'broken', 1_000),
    createStep('kept', 'whole', 1_000),
  ];
  const counterexample = { lines, partedUs } as Partial<Counterexample> as Counterexample;
  return buildCounterexamplePicture(counterexample, null, testViewport({ widthPx, heightPx: 380 }));
};

describe('the counterexample picture', () => {
  it('draws an act once before the runs diverge, and on both tracks afterward', () => {
    const { hitTargets } = pictureOf(4, 25, 760);
    expect(hitTargets.filter(({ step: { kind } }) => kind === 'act')).toHaveLength(2 + 2 * 2);
    expect(hitTargets.filter(({ run }) => run === 'whole')).toHaveLength(2 + 1);
    expect(new Set(hitTargets.map(({ id }) => id)).size).toBe(hitTargets.length);
  });

  it.each([
    [0, 5, 760],
    [3, 5, 390],
    [9, 2_000, 390],
    [9, 45, 320],
  ])(
    'is legible with %i acts, diverging at %i µs, at a width of %i px',
    (acts, partedUs, widthPx) => {
      const { scene } = pictureOf(acts, partedUs, widthPx);
      expect(findIllegibleTexts(scene)).toEqual([]);
    },
  );

  it('labels the first difference, but not events common to both runs', () => {
    const texts = sceneTexts(pictureOf(4, 25, 760).scene);
    expect(texts).toContain('event at 500');
    expect(texts).not.toContain('event at 600');
  });
});
