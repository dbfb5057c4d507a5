import { expect, it } from 'vitest';
import { matchQuery, type SearchableItem } from './palette-score.ts';

const scoreOf = (item: SearchableItem, query: string) => matchQuery(item, query).score;

const bestMatch = (query: string, names: readonly string[]): string | undefined =>
  names.toSorted((a, b) => scoreOf({ name: b }, query) - scoreOf({ name: a }, query))[0];

it('prefers the item whose name matches the query most closely', () => {
  expect(bestMatch('b2', ['Write 20 transactions', 'B2, storage node in zone B'])).toMatch(/^B2/);
  expect(bestMatch('zone', ['Slow zones', 'Zone A'])).toBe('Zone A');
  expect(bestMatch('zone down', ['Slow down', 'Take the zone down'])).toBe('Take the zone down');
  expect(bestMatch('keyb', ['Play', 'Keyboard help'])).toBe('Keyboard help');
});

it('scores an unrelated query as zero', () => {
  expect(scoreOf({ name: 'Play' }, 'xyzzy')).toBe(0);
  expect(scoreOf({ name: 'Play', keywords: ['start'], description: 'Goes on.' }, 'xyzzy')).toBe(0);
});

it('matches numbers exactly, not by prefix', () => {
  expect(scoreOf({ name: 'Figure 11' }, 'figure 1')).toBe(0);
  expect(scoreOf({ name: 'Show a table', description: 'Takes 1 second.' }, 'table 1')).toBe(0);
  expect(scoreOf({ name: 'Figure 4' }, 'Fig. 4')).toBe(1);
  expect(scoreOf({ name: 'SIGMOD 2017 §4.2.1' }, '4.2.1')).toBeGreaterThan(0);
});

it('ignores hyphens, plurals and question words', () => {
  for (const query of [
    'fail-over',
    'failovers',
    'What is a failover?',
    'how does the fail-over work',
  ]) {
    expect(bestMatch(query, ['Full view', 'Failover', 'What is it?'])).toBe('Failover');
  }
  for (const query of ['space-time', 'spacetime', 'space time', 'time']) {
    expect(bestMatch(query, ['Settings', 'Space-time view'])).toBe('Space-time view');
  }
});
