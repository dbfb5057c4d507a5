import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { deepEqual } from '../base/json-values.ts';
import { applyDiff, deepDiff } from './json-diff.ts';

const BASE = { groups: 4, workload: { on: true, perSecond: 400 }, tables: [{ name: 'orders' }] };

it('deepDiff returns only the fields that differ', () => {
  expect(deepDiff(BASE, { ...BASE })).toBeUndefined();
  expect(deepDiff(BASE, { ...BASE, workload: { on: true, perSecond: 5 } })).toEqual({
    workload: { perSecond: 5 },
  });
  expect(deepDiff(BASE, { ...BASE, tables: [] })).toEqual({ tables: [] });
});

it('applyDiff reverses deepDiff', async () => {
  const value = fc.record({
    groups: fc.nat(9),
    workload: fc.record({ on: fc.boolean(), perSecond: fc.nat(9) }),
    tables: fc.array(fc.record({ name: fc.string() })),
  });
  await fc.assert(
    fc.property(value, value, (base, value) => {
      expect(applyDiff(base, deepDiff(base, value))).toEqual(value);
    }),
  );
});

it('applyDiff does not allow prototype pollution', () => {
  const hostile = JSON.parse('{"__proto__":{"polluted":1},"constructor":{"prototype":{"x":1}}}');
  const merged = applyDiff(BASE, hostile) as Record<string, unknown>;
  expect(merged).toEqual(BASE);
  expect(merged['polluted']).toBeUndefined();
  expect(({} as Record<string, unknown>)['polluted']).toBeUndefined();
});

it('deepEqual ignores the order of keys, but not of array elements', () => {
  const { groups, workload, tables } = BASE;
  expect(deepEqual(BASE, { tables, workload, groups })).toBe(true);
  expect(deepEqual(BASE, { ...BASE, workload: { on: true, perSecond: 5 } })).toBe(false);
  expect(deepEqual([1, 2], [2, 1])).toBe(false);
  expect(deepEqual([{ groups, workload }], [{ workload, groups }])).toBe(true);
  expect(deepEqual({ groups }, { groups, more: 1 })).toBe(false);
});
