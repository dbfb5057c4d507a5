import { expect, it } from 'vitest';
import { matchQuery, type SearchableItem } from './palette-score.ts';

const scoreOf = (item: SearchableItem, typed: string) => matchQuery(item, typed).score;

const best = (typed: string, names: readonly string[]): string | undefined =>
  names.toSorted((a, b) => scoreOf({ name: b }, typed) - scoreOf({ name: a }, typed))[0];

it('prefers the thing that is called so', () => {
  expect(best('b2', ['Write 20 transactions', 'B2, storage node in zone B'])).toMatch(/^B2/);
  expect(best('zone', ['Slow zones', 'Zone A'])).toBe('Zone A');
  expect(best('zone down', ['Slow down', 'Take the zone down'])).toBe('Take the zone down');
  expect(best('keyb', ['Play', 'Keyboard help'])).toBe('Keyboard help');
});

it('takes nothing for an answer to something else', () => {
  expect(scoreOf({ name: 'Play' }, 'xyzzy')).toBe(0);
  expect(scoreOf({ name: 'Play', keywords: ['start'], description: 'Goes on.' }, 'xyzzy')).toBe(0);
});

it('matches numbers whole', () => {
  expect(scoreOf({ name: 'Figure 11' }, 'figure 1')).toBe(0);
  expect(scoreOf({ name: 'Show a table', description: 'Takes 1 second.' }, 'table 1')).toBe(0);
  expect(scoreOf({ name: 'Figure 4' }, 'Fig. 4')).toBe(1);
  expect(scoreOf({ name: 'SIGMOD 2017 §4.2.1' }, '4.2.1')).toBeGreaterThan(0);
});

it('reads past hyphens, plurals and the words around a question', () => {
  for (const typed of [
    'fail-over',
    'failovers',
    'What is a failover?',
    'how does the fail-over work',
  ]) {
    expect(best(typed, ['Fleet view', 'Failover', 'What is it?'])).toBe('Failover');
  }
  for (const typed of ['space-time', 'spacetime', 'space time', 'time']) {
    expect(best(typed, ['Settings', 'Space-time view'])).toBe('Space-time view');
  }
});
