import type { Micros } from '../../engine/time.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
import { recordBytes } from '../volume/record-bytes.ts';

const RATE_WINDOW_US = 1_000_000;
const KIB = 1_024;

/**
 * Measures the redo stream's throughput. `bytes` counts the current window, and `kibPerSecond` is
 * the rate of the previous one.
 */
export interface StreamRate {
  readonly sinceUs: Micros;
  readonly bytes: number;
  readonly kibPerSecond: number;
}

export const ZERO_STREAM_RATE: StreamRate = { sinceUs: 0, bytes: 0, kibPerSecond: 0 };

/** Adds a stream message to the current window, or starts a new window if a second has passed. */
export function updateStreamRate(
  rate: StreamRate,
  stream: RedoStreamMessage,
  atUs: Micros,
): StreamRate {
  let bytes = 0;
  for (const record of stream.records) bytes += recordBytes(record);
  const elapsedUs = atUs - rate.sinceUs;
  if (elapsedUs < RATE_WINDOW_US)
    return { sinceUs: rate.sinceUs, bytes: rate.bytes + bytes, kibPerSecond: rate.kibPerSecond };
  const kibPerSecond = Math.round((rate.bytes * 1_000_000) / elapsedUs / KIB);
  return { sinceUs: atUs, bytes, kibPerSecond };
}

/** Returns the stream rate at `nowUs`, or 0 if no message has arrived recently. */
export const streamKibPerSecondAt = (
  { sinceUs, kibPerSecond }: StreamRate,
  nowUs: Micros,
): number => (nowUs - sinceUs < 2 * RATE_WINDOW_US ? kibPerSecond : 0);
