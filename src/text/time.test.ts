import { expect, it } from 'vitest';
import * as time from './time.ts';

it.each([
  ['formatSeconds', 1_250_000, '1.25 s'],
  ['formatMillis', 100, '0.1 ms'],
  ['formatSpan', 999_500, '1.0\u00a0s'],
  ['formatSpan', 125_000_000, '2\u00a0min 5\u00a0s'],
  ['formatShortDuration', 2_000_000, '2 s'],
  ['formatShortDuration', 9_960, '10 ms'],
  ['formatDuration', 999_950, '1.00 s'],
  ['formatLatency', 930, '0.93 ms'],
  ['formatClockTime', 1_284_999, '1.284 s'],
  ['formatClockTime', 91_299_999, '01:31.2'],
  ['formatSpokenClockTime', 12_850, '12.850 milliseconds'],
  ['formatSpokenClockTime', 1_284_000, '1.284 seconds'],
] as const)('%s formats %d µs as %s', (name, us, text) => expect(time[name](us)).toBe(text));
