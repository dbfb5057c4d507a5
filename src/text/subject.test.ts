import { expect, it } from 'vitest';
import { findInternalNames } from './subject.testkit.ts';
import { describeSubject, inTransit, type PartId } from './subject.ts';

it.each<[PartId[], string]>([
  [['messages:redo', 'messages:ack'], ' (redo records in flight)'],
  [['machine:A1', 'count', 'machine:B2'], ' (A1 and B2)'],
  [['page:R1'], ' (the page on R1)'],
  [['zone:B', 'zone:C'], ' (zones B and C)'],
  [['inside:built page', 'inside:log'], ' (the reconstructed page)'],
  [['marker:old-vdl'], ' (a position in the log)'],
  [['message:17'], ''],
  [['service:control'], ''],
  [['figure:strip'], ''],
])('describes %j in the reader’s words', (parts, place) => {
  const description = describeSubject({ parts, label: 'here' });
  expect(description).toBe(`Highlighted${place}: here.`);
  expect(findInternalNames(description)).toEqual([]);
});

it.each(['Highlighted (messages redo): here.', 'Line at undefined.', 'See page:A1.'])(
  'finds the internal name in “%s”',
  (description) => expect(findInternalNames(description)).toHaveLength(1),
);

it('keeps the writes pale on the way to a step about gossip', () => {
  expect(inTransit({ parts: ['machine:W'] })?.parts).toContain('messages:redo');
  const parts = ['log:C1', 'messages:gossip'] as const;
  expect(inTransit({ parts, label: 'here' })).toEqual({ parts, label: '' });
});
