import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatClockTime } from '../../text/time.ts';
import { parseLsn, parseTimeUs, parseTxnOrPageRef } from './parse-destination.ts';

describe('parsing a seek destination', () => {
  it.each([
    ['12.85 ms', 12_850],
    ['12.85ms', 12_850],
    ['350 µs', 350],
    ['350us', 350],
    ['1.2 S', 1_200_000],
    ['2 min', 120_000_000],
    ['01:31.2', 91_200_000],
  ])('parses %s as a time', (text, us) => {
    expect(parseTimeUs(text)).toBe(us);
  });

  it('parses any time that the clock displays, at the displayed precision', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 3_000_000_000 }), (us) => {
        const shown = formatClockTime(us);
        const read = parseTimeUs(shown);
        expect(read).not.toBeNull();
        expect(formatClockTime(read ?? -1)).toBe(shown);
      }),
    );
  });

  it.each(['', '12', 'ms', '-3 ms', '1e9 s', '12 hours', '1:99', '1042'])(
    'rejects "%s" as a time',
    (text) => {
      expect(parseTimeUs(text)).toBeNull();
    },
  );

  it('parses an LSN with or without a prefix, and rejects other text', () => {
    for (const text of ['1042', '#1042', 'LSN 1042', 'lsn1042']) expect(parseLsn(text)).toBe(1_042);
    for (const text of ['', 'B2', '10.5', '12 ms', '-4', '9'.repeat(13)])
      expect(parseLsn(text)).toBeNull();
  });
});

it.each([
  ['transaction 20', { kind: 'transaction', id: '20' }],
  ['TXN #7', { kind: 'transaction', id: '7' }],
  ['page 7', { kind: 'page', id: '7' }],
  ['transaction', null],
  ['20', null],
])('parses %s as %j', (text, expected) => {
  expect(parseTxnOrPageRef(text)).toEqual(expected);
});
