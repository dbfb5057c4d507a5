import { describe, expect, it } from 'vitest';
import { hitTargetAt } from '../drawing/picture.ts';
import { findIllegibleTexts, sceneTexts, testViewport, VIEWPORT_SIZES } from '../texts.testkit.ts';
import { buildQuorumRiskPicture } from './quorum-picture.ts';
import {
  formatDurationFromYears,
  formatFrequency,
  formatSignificantDigits,
  type LossRisk,
  type RuleRiskRow,
  summarizeRisks,
} from './quorum-text.ts';

const risk = (perYear: number): LossRisk => ({
  perYear,
  timesPerYear: perYear,
  chance: Math.min(1, perYear),
  lastsYears: 1e-4,
  simulated: { value: perYear, low: perYear * 0.9, high: perYear * 1.1 },
});

const row = (id: string, name: string, [writes, reads, data]: readonly number[]): RuleRiskRow => ({
  id,
  name,
  slots: id === 'mysql' ? [] : ['a', 'c', 'e'],
  risks: { writes: risk(writes!), reads: risk(reads!), data: risk(data!) },
  nodesBeyondZone: id === '2/3' ? 1 : 2,
});

const ROWS = [
  row('4/6', '4 of 6', [0.22, 8e-6, 1e-13]),
  row('3/4', '3 of 4', [0.22, 0.12, 5e-8]),
  row('2/3', '2 of 3', [0.19, 0.19, 0.012]),
  row('6/6', '6 of 6', [4e6, 4e-11, 1e-26]),
  row('full-tail', 'Full and tail', [400, 40, 4]),
  row('mysql', 'Mirrored MySQL', [3e4, 1e-3, 1e-3]),
];

describe.each(['writes', 'reads', 'data'] as const)('the risk chart for losing %s', (loss) => {
  it.each([...VIEWPORT_SIZES, { widthPx: 390, heightPx: 200 }])(
    'is legible at $widthPx × $heightPx and lists the safest rule last',
    (size) => {
      const picture = buildQuorumRiskPicture(ROWS, { loss, cursor: null }, testViewport(size));
      expect(findIllegibleTexts(picture.scene)).toEqual([]);
      for (const target of picture.hitTargets)
        expect(hitTargetAt(picture, 1, target.y + target.h / 2)?.id).toBe(target.id);
      const rates = picture.hitTargets.map(
        ({ id }) => ROWS.find((each) => each.id === id)!.risks[loss].perYear,
      );
      expect(rates).toEqual(ROWS.map(({ risks }) => risks[loss].perYear).sort((a, b) => b - a));
    },
  );

  it('shows the same figures as the summary', () => {
    const texts = sceneTexts(
      buildQuorumRiskPicture(ROWS, { loss, cursor: null }, testViewport()).scene,
    ).join('|');
    const figures = summarizeRisks(ROWS, loss).match(/[\d.,]+( billion)? years/g)!;
    expect(figures).toHaveLength(2);
    for (const figure of figures) expect(texts).toContain(figure);
  });
});

describe('risk text', () => {
  it.each([
    [4e4, '4.6 times an hour'],
    [400, '1.1 times a day'],
    [31, '31 times a year'],
    [1, 'once a year'],
    [0.45, 'once in 2.2 years'],
    [7.7e-6, 'once in 130,000 years'],
    [5.3e-8, 'once in 19 million years'],
    [1e-12, 'less than once in 10 billion years'],
  ])('formats a rate of %d per year as %s', (perYear, expected) => {
    expect(formatFrequency(perYear)).toBe(expected);
  });

  it('formats durations', () => {
    expect([1, 100, 3_480, 1e4, 1e6].map((s) => formatDurationFromYears(s / 31_557_600))).toEqual([
      '1 s',
      '1.7 min',
      '58 min',
      '2.8 h',
      '12 days',
    ]);
  });

  it('does not round small numbers to zero', () => {
    expect([0, 0.2243, 38_400, 2.31e-13].map(formatSignificantDigits)).toEqual([
      '0',
      '0.224',
      '38,400',
      '2.31e−13',
    ]);
  });

  it('summarizes the risks of 2 of 3 and 4 of 6', () => {
    expect(summarizeRisks(ROWS, 'reads')).toBe(
      'With 2 of 3, losing an AZ and one more node breaks the read quorum once in 5.3 years. With 4 of 6: once in 130,000 years.',
    );
  });
});
