import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { ACT_OPS, actFieldSpecs, isFault, timelineFlagText } from './acts.ts';

it('a timeline flag names the act, its target and its direction', () => {
  expect([
    timelineFlagText({ op: 'lose', target: 'C2' }),
    timelineFlagText({ op: 'restore-volume', toUs: 900_000 }),
    timelineFlagText({ op: 'extended-loss', az: 'C', on: true }),
    timelineFlagText({ op: 'partition', from: ['W'], to: ['control'], on: false }),
    timelineFlagText({ op: 'promote', target: null }),
    timelineFlagText({ op: 'write', count: 20 }),
    timelineFlagText({ op: 'loss', ppm: 20_000 }),
  ]).toEqual([
    'C2 destroyed',
    'restore to 900.000 ms',
    'AZ C excluded',
    'W reconnected',
    'failover',
    '20 writes',
    '2% message loss',
  ]);
});

it('isFault distinguishes faults from repairs', () => {
  expect(isFault({ op: 'corrupt', target: '0/c', page: 4 })).toBe(true);
  expect(isFault({ op: 'slow', target: 'B2', on: true })).toBe(true);
  expect(isFault({ op: 'slow', target: 'B2', on: false })).toBe(false);
  expect(isFault({ op: 'control', on: false })).toBe(true);
  expect(isFault({ op: 'control', on: true })).toBe(false);
  expect(isFault({ op: 'loss', ppm: 0 })).toBe(false);
  expect(isFault({ op: 'grow' })).toBe(false);
});

it('docs/scenario.md lists every act with its fields', () => {
  const text = readFileSync('docs/scenario.md', 'utf8');
  const [, table = ''] = text.split('## Interventions');
  const codeSpansIn = (cell = ''): readonly string[] =>
    [...cell.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);
  const listed = table
    .split('\n## ')[0]!
    .split('\n')
    .flatMap((line) => {
      const [, ops, fields] = line.split('|');
      return codeSpansIn(ops).map((op) => [op, codeSpansIn(fields)]);
    });
  const defined = ACT_OPS.map((op) => [op, Object.keys(actFieldSpecs(op as Act['op']))]);
  expect(Object.fromEntries(listed.slice(1))).toEqual(Object.fromEntries(defined));
});
