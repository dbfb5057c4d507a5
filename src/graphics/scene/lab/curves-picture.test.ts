import { describe, expect, it } from 'vitest';
import type { CurvesReport } from '../../../analysis/lab/curves/curves-report.ts';
import { findIllegibleTexts, testViewport } from '../texts.testkit.ts';
import { buildCurvesPicture } from './curves-picture.ts';

const describeCurvePointById = (report: CurvesReport, id: string) =>
  buildCurvesPicture(report, null, testViewport()).hitTargets.find((each) => each.id === id)?.name;

const reportOf = (
  scale: CurvesReport['scale'],
  steps: number[],
  factors: number[],
): CurvesReport => ({
  answer: '',
  kind: scale === 'log' ? 'calibrated' : 'simulated',
  basis: '',
  check: { verdict: 'none', says: '' },
  xUnit: 'vCPUs',
  yUnit: 'reads a second',
  xLabel: 'vCPUs',
  yLabel: 'reads a second',
  scale,
  curves: factors.map((factor, i) => ({
    name: i === 0 ? 'Aurora' : 'Mirrored MySQL',
    points: steps.map((x) => {
      const value = x * factor;
      const published = scale === 'log' ? { value, isDerived: x < 32 } : null;
      return {
        x,
        simulated: value,
        least: value,
        most: value,
        calculated: value,
        published,
        why: 'So',
      };
    }),
  })),
});

const DOUBLING = reportOf('log', [2, 4, 8, 16, 32], [18_750]);
const DIVERGING = reportOf('linear', [100, 1_000, 2_000, 4_000], [0.002, 0.02]);

describe.each([
  [320, 280],
  [390, 280],
  [900, 280],
  [900, 540],
])('a chart of %i × %i', (widthPx, heightPx) => {
  it.each([DOUBLING, DIVERGING])(
    'is legible and describes every point on a $scale scale',
    (report) => {
      const { scene, hitTargets } = buildCurvesPicture(
        report,
        null,
        testViewport({ widthPx, heightPx }),
      );
      expect(findIllegibleTexts(scene)).toEqual([]);
      expect(hitTargets).toHaveLength(report.curves.flatMap(({ points }) => points).length);
      for (const { id, name } of hitTargets) expect(name).toContain(id);
    },
  );
});

it('labels calibrated points, and only those', () => {
  expect(describeCurvePointById(DOUBLING, 'Aurora, 16 vCPUs')).toContain(
    'reads a second, calibrated',
  );
  expect(describeCurvePointById(DIVERGING, 'Aurora, 100 vCPUs')).not.toContain('calibrated');
});

it('distinguishes published values from derived ones', () => {
  expect(describeCurvePointById(DOUBLING, 'Aurora, 16 vCPUs')).toContain('300,000 derived');
  expect(describeCurvePointById(DOUBLING, 'Aurora, 32 vCPUs')).toContain('600,000 published');
});
