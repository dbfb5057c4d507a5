import { expect, it } from 'vitest';
import { isValue } from './mark-values.ts';

it.each(['1,009', '2.450 ms', '192 µs', '10 GB', '96%', '1.5 ms/s', 'B2', 'A1, W'])(
  '%s is a value',
  (text) => expect(isValue(text)).toBe(true),
);

it.each(['', 'Writer', '6 of 6', '3 segments', '8 seconds', 'B2 is down', '1.5 ms per second'])(
  '"%s" is left to the translator',
  (text) => expect(isValue(text)).toBe(false),
);
