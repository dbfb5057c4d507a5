import { expect, it } from 'vitest';
import { type PaletteEntry, rankEntries } from './palette-entries.ts';

const createEntry = (name: string, overrides: Partial<PaletteEntry> = {}): PaletteEntry => ({
  id: name,
  name,
  category: 'tool',
  onSelect: () => {},
  ...overrides,
});

const ENTRIES = [
  createEntry('Pause on a lost quorum'),
  createEntry('Crash B2', { changesRun: true, keywords: ['node failure'] }),
  createEntry('Quorum'),
  createEntry('What a crash costs'),
  createEntry('Requests for more rum'),
];

const rankedNames = (query: string) => rankEntries(query, ENTRIES).map(({ name }) => name);

it('puts the best answer first, and leaves out mere letters beside words', () => {
  expect(rankedNames('quorum')).toEqual(['Quorum', 'Pause on a lost quorum']);
});

it('finds nothing rather than scattered letters', () => {
  expect(rankedNames('qsts')).toEqual([]);
  expect(rankedNames('xyzzyx')).toEqual([]);
});

it('says why a line matched, unless its name shows that', () => {
  const entries = [
    createEntry('Fencing'),
    createEntry('Epoch', { keywords: ['term', 'fencing token'] }),
    createEntry('Failover', {
      description: 'A replica is promoted. Fencing stops the old writer.',
    }),
  ];
  expect(rankEntries('fencing', entries).map(({ matchReason }) => matchReason)).toEqual([
    undefined,
    'Keyword: fencing token',
    'Fencing stops the old writer.',
  ]);
});

it('has an act first only where its words were typed', () => {
  expect(rankedNames('cra')).toEqual(['What a crash costs', 'Crash B2']);
  expect(rankedNames('crash')).toEqual(['Crash B2', 'What a crash costs']);
  expect(rankedNames('node failure')).toEqual(['Crash B2']);
});

it('has nothing rather than an act of which only letters were typed', () => {
  expect(rankedNames('hb2')).toEqual([]);
  expect(rankedNames('nod')).toEqual([]);
});
