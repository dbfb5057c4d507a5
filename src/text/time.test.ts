import { expect, it } from 'vitest';
import * as time from './time.ts';

it.each([
  [time.formatSeconds(1_250_000), '1.25 s'],
  [time.formatMillis(100), '0.1 ms'],
  [time.formatSpan(999_500), '1.0\u00a0s'],
  [time.formatSpan(125_000_000), '2\u00a0min 5\u00a0s'],
  [time.formatShortDuration(2_000_000), '2 s'],
  [time.formatShortDuration(9_960), '10 ms'],
  [time.formatDuration(999_950), '1.00 s'],
  [time.formatLatency(930), '0.93 ms'],
  [time.formatClockTime(1_284_999), '1.284 s'],
  [time.formatClockTime(91_299_999), '01:31.2'],
  [time.formatSpokenClockTime(12_850), '12.850 milliseconds'],
  [time.formatSpokenClockTime(1_284_000), '1.284 seconds'],
])('formats a time as %s', (actual, expected) => expect(actual).toBe(expected));
