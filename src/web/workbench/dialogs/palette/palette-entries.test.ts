import { expect, it } from 'vitest';
import { type PaletteEntry, rankEntries } from './palette-entries.ts';

const line = (name: string, more: Partial<PaletteEntry> = {}): PaletteEntry => ({
  id: name,
  name,
  category: 'tool',
  onSelect: () => {},
  ...more,
});

const LINES = [
  line('Pause on a lost quorum'),
  line('Crash B2', { changesRun: true, keywords: ['node failure'] }),
  line('Quorum'),
  line('What a crash costs'),
  line('Requests for more rum'),
];

const found = (typed: string) => rankEntries(typed, LINES).map(({ name }) => name);

it('puts the best answer first, and leaves out mere letters beside words', () => {
  expect(found('quorum')).toEqual(['Quorum', 'Pause on a lost quorum']);
});

it('finds nothing rather than scattered letters', () => {
  expect(found('qsts')).toEqual([]);
  expect(found('xyzzyx')).toEqual([]);
});

it('says why a line matched, unless its name shows that', () => {
  const lines = [
    line('Fencing'),
    line('Epoch', { keywords: ['term', 'fencing token'] }),
    line('Failover', { description: 'A replica is promoted. Fencing stops the old writer.' }),
  ];
  expect(rankEntries('fencing', lines).map(({ matchReason }) => matchReason)).toEqual([
    undefined,
    'Keyword: fencing token',
    'Fencing stops the old writer.',
  ]);
});

it('has an act first only where its words were typed', () => {
  expect(found('cra')).toEqual(['What a crash costs', 'Crash B2']);
  expect(found('crash')).toEqual(['Crash B2', 'What a crash costs']);
  expect(found('node failure')).toEqual(['Crash B2']);
});

it('has nothing rather than an act of which only letters were typed', () => {
  expect(found('hb2')).toEqual([]);
  expect(found('nod')).toEqual([]);
});
