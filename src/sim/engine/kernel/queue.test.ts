import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Message } from '../effect.ts';
import type { Envelope } from '../sim-event.ts';
import { EnvelopeQueue } from './queue.ts';

const createEnvelope = (atUs: number, order: number): Envelope<Message> => ({
  order,
  type: 'T',
  message: { type: 'T' },
  from: 'a',
  to: 'b',
  sentUs: 0,
  atUs,
  random: 0,
  timer: null,
  lost: null,
});

const sorted = (envelopes: readonly Envelope<Message>[]): readonly Envelope<Message>[] =>
  envelopes.toSorted((a, b) => a.atUs - b.atUs || a.order - b.order);

const drain = (queue: EnvelopeQueue<Envelope<Message>>): readonly Envelope<Message>[] => {
  const out: Envelope<Message>[] = [];
  for (let next = queue.pop(); next !== undefined; next = queue.pop()) out.push(next);
  return out;
};

it('a queue pops the earliest envelope first and breaks ties by scheduling order', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(20), { maxLength: 100, size: 'max' }), (times) => {
      const envelopes = times.map(createEnvelope);
      const queue = new EnvelopeQueue<Envelope<Message>>();
      for (const each of envelopes) queue.push(each);
      expect(queue.size).toBe(envelopes.length);
      expect(drain(queue)).toEqual(sorted(envelopes));
      expect(queue.first).toBeUndefined();
    }),
  );
});

it('a queue matches a sorted list under any sequence of push, pop, save and restore', async () => {
  const op = fc.oneof(
    { weight: 4, arbitrary: fc.nat(30) },
    { weight: 2, arbitrary: fc.constant('pop' as const) },
    { weight: 1, arbitrary: fc.constantFrom('save' as const, 'restore' as const) },
  );
  await fc.assert(
    fc.property(fc.array(op, { maxLength: 100, size: 'max' }), (ops) => {
      const queue = new EnvelopeQueue<Envelope<Message>>();
      let list: readonly Envelope<Message>[] = [];
      let saved: readonly [readonly Envelope<Message>[], readonly Envelope<Message>[]] = [[], []];
      ops.forEach((op, order) => {
        if (op === 'save') saved = [queue.save(), list];
        else if (op === 'restore') {
          queue.restore(saved[0]);
          list = saved[1];
        } else if (op === 'pop') {
          expect(queue.pop()).toBe(list[0]);
          list = list.slice(1);
        } else {
          const next = createEnvelope(op, order);
          queue.push(next);
          list = sorted([...list, next]);
        }
        expect(queue.first).toBe(list[0]);
        expect(queue.all).toHaveLength(list.length);
      });
      expect(drain(queue)).toEqual(list);
    }),
  );
});
