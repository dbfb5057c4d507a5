import { expect, it } from 'vitest';
import { type Build, runAlternating } from './benchmark.ts';
import { formatRow } from './report.ts';

const cellsOf = (row: string) =>
  row
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());

const builds = { baseline: { url: 'old' } as Build, current: { url: 'new' } as Build };

it('alternates the builds, so that a machine that slows down does not change the ratio', async () => {
  const order: string[] = [];
  const measure = async ({ url }: Build) => {
    const slowdown = 1 + Math.floor(order.length / 2);
    order.push(url);
    const value = (url === 'old' ? 100 : 50) * slowdown;
    return [{ label: 'Load', unit: 'ms', value, ratioTarget: { max: 0.8 } }];
  };
  const [series] = await runAlternating({ id: 'load', measure }, builds, 3);
  expect(order).toEqual(['old', 'new', 'new', 'old', 'old', 'new']);
  expect(cellsOf(formatRow(series!, true))).toEqual([
    'Load',
    '200 ms',
    '100 ms (50–150)',
    '0.50×',
    '≤ 0.8×: met',
  ]);
});

it('prints the range of the ratios, and judges them only against the release', () => {
  const series = {
    label: 'Engine',
    unit: '',
    baseline: [10, 10, 10],
    current: [9, 15, 11],
    ratioTarget: { min: 1.4 },
  };
  expect(cellsOf(formatRow(series, true)).slice(3)).toEqual([
    '1.10× (0.90–1.50)',
    '≥ 1.4×: MISSED',
  ]);
  expect(cellsOf(formatRow(series, false)).at(-1)).toBe('');
});

it('reports a budget as missed if a round produced no value', () => {
  const current = [60, Number.NaN, 60];
  const series = { label: 'Frames', unit: '', baseline: [], current, limit: { min: 58 } };
  expect(cellsOf(formatRow(series, true)).at(-1)).toBe('≥ 58: MISSED');
});
