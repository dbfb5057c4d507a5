import { expect, it } from 'vitest';
import { capitalize, formatCount, formatList, formatNumber, plural, spellCount } from './format.ts';

it('formats numbers with thousands separators', () => {
  expect([0, 999, 1_000, 13_108, 1.5, -2].map((n) => formatNumber(n))).toEqual([
    ...['0', '999', '1,000', '13,108', '1.5', '-2'],
  ]);
  expect(formatNumber(12, { style: 'currency', currency: 'USD' })).toBe('$12.00');
});

it('matches Intl for the whole numbers that bypass it', () => {
  const rules = new Intl.PluralRules('en-US');
  const large = [12_345, 999_999, 1_000_000, 1_234_567_890, Number.MAX_SAFE_INTEGER];
  for (const n of [...Array(1_100).keys(), ...large]) {
    expect(plural(n, 'one', 'other')).toBe(rules.select(n));
    expect(formatNumber(n)).toBe(n.toLocaleString('en-US'));
  }
});

it('formats counts in digits or in words', () => {
  expect([formatCount(1, 'record'), formatCount(1_042, 'copy', 'copies')]).toEqual([
    ...['1 record', '1,042 copies'],
  ]);
  expect([0, 1, 6, 12].map((n) => capitalize(spellCount(n, 'node')))).toEqual([
    ...['No nodes', 'One node', 'Six nodes', '12 nodes'],
  ]);
});

it('joins lists', () => {
  expect(formatList(['A1'])).toBe('A1');
  expect(formatList(['A1', 'B1', 'C2'])).toBe('A1, B1, and C2');
  expect(formatList(['A1', 'B1'], 'disjunction')).toBe('A1 or B1');
});

it.each(['conjunction', 'disjunction'] as const)('formats a %s like Intl.ListFormat', (type) => {
  const reference = new Intl.ListFormat('en-US', { type });
  for (let length = 0; length <= 4; length++) {
    const items = ['A1', 'B1', 'B2', 'C2'].slice(0, length);
    expect(formatList(items, type)).toBe(reference.format(items));
  }
});
