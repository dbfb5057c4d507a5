import { expect, it } from 'vitest';
import { WriteIndex } from '../../analysis/writes/write-index.ts';
import { writtenWords } from '../../scenario/acts/written-words.ts';
import { createWorld } from '../../scenario/open.ts';
import { writeWordAct } from '../captions/stepper/word-acts.ts';
import { actAt, createWordRun, ORDER_ID } from './word-run.ts';

it.each([
  [ORDER_ID, ['vase']],
  [ORDER_ID - 20, []],
])('takes an UPDATE of row %i for a word only if that is the reserved row', (id, words) => {
  const run = createWordRun({}, [actAt(10_000, writeWordAct(id, 'vase', 'W'))]);
  const index = new WriteIndex();
  for (const event of createWorld(run).runUntil(20_000)) index.read(event);
  expect(writtenWords(run.interventions).map(({ word }) => word)).toEqual(words);
  expect(index.word !== undefined).toBe(words.length > 0);
});
