import { describe, expect, it } from 'vitest';
import type { NarrationLine } from '../../sim/aurora/narration/narration-line.ts';
import type { EventFilter } from '../store/app-store.ts';
import { createFilterPredicate, refersToEntity } from './filter-match.ts';

const LINE: NarrationLine = {
  beat: 'persisted',
  level: 'beat',
  minor: false,
  glyph: 'store',
  sentence: 'B2 stores 1042 on disk (120 µs)',
  why: '',
  rule: '',
  source: '',
  refs: {
    hosts: ['B2'],
    segments: ['0/c'],
    groups: [0],
    lsns: [{ first: 1040, last: 1042 }],
    txns: [17],
    pages: [23],
    instances: ['R1'],
    actors: ['application', 'dns'],
  },
};
const EMPTY_FILTER: EventFilter = { level: 'beat', text: '', chips: [] };
const EMPTY_CONTEXT = { selection: null, followedTxn: null };

describe('a narration line refers to', () => {
  it.each([
    ['node', 'B2', 'B1'],
    ['instance', 'R1', 'W'],
    ['segment', '0/c', '1/c'],
    ['group', '0', '1'],
    ['record', '1041', '1043'],
    ['transaction', '17', '18'],
    ['page', '23', '24'],
    ['zone', 'B', 'A'],
    ['client', 'application', 'app1'],
    ['service', 'dns', 'control'],
  ] as const)('the %s %s and not %s', (kind, yes, no) => {
    expect([
      refersToEntity(LINE, { kind, id: yes }),
      refersToEntity(LINE, { kind, id: no }),
    ]).toEqual([true, false]);
  });
});

describe('a filter', () => {
  it('passes lines at or above the selected level of importance', () => {
    const pass = (level: NarrationLine['level'], filterLevel: EventFilter['level']) =>
      createFilterPredicate(
        { ...EMPTY_FILTER, level: filterLevel },
        EMPTY_CONTEXT,
      )({ ...LINE, level });
    expect([pass('event', 'beat'), pass('event', 'event'), pass('beat', 'trace')]).toEqual([
      false,
      true,
      true,
    ]);
  });

  it('matches text case-insensitively', () => {
    expect(
      createFilterPredicate({ ...EMPTY_FILTER, text: ' b2 STORES ' }, EMPTY_CONTEXT)(LINE),
    ).toBe(true);
    expect(createFilterPredicate({ ...EMPTY_FILTER, text: 'B3' }, EMPTY_CONTEXT)(LINE)).toBe(false);
  });

  it('requires a line to match every chip', () => {
    const chips: EventFilter = { ...EMPTY_FILTER, chips: ['selection', 'transaction'] };
    const selection = { kind: 'node', id: 'B2' } as const;
    expect(createFilterPredicate(chips, { selection, followedTxn: 17 })(LINE)).toBe(true);
    expect(createFilterPredicate(chips, { selection, followedTxn: 18 })(LINE)).toBe(false);
    expect(
      createFilterPredicate({ ...EMPTY_FILTER, chips: ['failures'] }, EMPTY_CONTEXT)(LINE),
    ).toBe(false);
    expect(
      createFilterPredicate(
        { ...EMPTY_FILTER, chips: ['failures'] },
        EMPTY_CONTEXT,
      )({ ...LINE, glyph: 'fail' }),
    ).toBe(true);
    expect(
      createFilterPredicate(
        { ...EMPTY_FILTER, chips: ['reads'] },
        EMPTY_CONTEXT,
      )({ ...LINE, glyph: 'page' }),
    ).toBe(true);
  });
});

it('matches text that an input method typed in full-width characters', () => {
  const matches = (text: string): boolean =>
    createFilterPredicate({ ...EMPTY_FILTER, text }, EMPTY_CONTEXT)(LINE);
  expect(['Ｂ２\u3000ｓｔｏｒｅｓ', '１２０ µs', 'Ｂ１'].map(matches)).toEqual([true, true, false]);
});
