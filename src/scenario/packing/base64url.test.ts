import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { fromBase64Url, toBase64Url } from './base64url.ts';

it('base64url round-trips any byte sequence', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      expect(fromBase64Url(toBase64Url(bytes))).toEqual(bytes);
    }),
  );
});

it('base64url matches the Node.js encoding', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (bytes) => {
      expect(toBase64Url(bytes)).toBe(Buffer.from(bytes).toString('base64url'));
    }),
  );
});

it.each(['A', 'AB=', 'A B', 'AAAAA', 'é', '//', 'AB'])(
  'base64url rejects the invalid input "%s"',
  (text) => expect(fromBase64Url(text)).toBeNull(),
);
