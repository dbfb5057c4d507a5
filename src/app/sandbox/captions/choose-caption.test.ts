import { expect, it } from 'vitest';
import type { Fact } from '../../../lessons/captions/cluster/facts.ts';
import { type Candidate, chooseCaption } from './choose-caption.ts';

const offer = (rank: Candidate['rank'], facts: Fact[] = [], yieldsTo: Fact[] = []): Candidate => ({
  rank,
  caption: {
    id: rank,
    headline: `${rank}: effect.`,
    cause: `${rank}.`,
    detail: 'Detail.',
    claim: {},
    facts,
  },
  yieldsTo,
  mentionsNext: true,
});

it('leads with the best rank, and mentions only the runner-up', () => {
  const caption = chooseCaption([offer('minor answer'), offer('state'), offer('picked group')]);
  expect(caption).toMatchObject({ id: 'picked group', detail: 'Detail. state: effect.' });
});

it('says once whether writes continue', () => {
  expect(chooseCaption([offer('answer', ['write-outlook']), offer('state')]).detail).toBe(
    'Detail. state.',
  );
});

it('keeps one of two candidates that repeat each other', () => {
  const caption = chooseCaption([
    offer('answer', ['answer'], ['node-back']),
    offer('state', ['node-back'], ['answer']),
  ]);
  expect(caption).toMatchObject({ id: 'state', detail: 'Detail.' });
});

it('adds only the asides that suit the leading caption', () => {
  const { detail } = chooseCaption([
    offer('consequence', ['repair']),
    { text: 'Last.' },
    { text: 'Repeated.', yieldsTo: ['repair'] },
    { text: 'Unrelated.', continues: ['commits-lost'] },
    { text: 'First.', continues: ['repair'] },
  ]);
  expect(detail).toBe('Detail. First. Last.');
});
