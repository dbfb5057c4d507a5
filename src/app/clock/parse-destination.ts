import type { Micros } from '../../sim/engine/time.ts';

const US_PER_UNIT: Readonly<Record<string, Micros>> = {
  µs: 1,
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  min: 60_000_000,
};
const DURATION_PATTERN = /^(\d{1,9}(?:\.\d{1,6})?)\s*(µs|us|ms|s|min)$/;
const CLOCK_PATTERN = /^(\d{1,4}):([0-5]?\d(?:\.\d{1,3})?)$/;

/**
 * Parses a time such as `12.85 ms`, `350us`, `1.2 s`, or `01:31.2` into microseconds. Returns null
 * if the text is not a time.
 */
export function parseTimeUs(text: string): Micros | null {
  const normalized = text.trim().toLowerCase();
  const clock = CLOCK_PATTERN.exec(normalized);
  if (clock) return Math.round((Number(clock[1]) * 60 + Number(clock[2])) * 1_000_000);
  const [, amount, unit = ''] = DURATION_PATTERN.exec(normalized) ?? [];
  const factor = US_PER_UNIT[unit];
  return amount === undefined || factor === undefined ? null : Math.round(Number(amount) * factor);
}

/** Parses an LSN such as "1042", "#1042", or "LSN 1042". Returns null if the text is not an LSN. */
export function parseLsn(text: string): number | null {
  const [, digits] = /^(?:#|lsn\s*)?(\d{1,12})$/i.exec(text.trim()) ?? [];
  return digits === undefined ? null : Number(digits);
}

/**
 * Parses a reference such as `transaction 20`, `txn 20`, or `page 7`. Returns null for any other
 * text.
 */
export function parseTxnOrPageRef(
  text: string,
): { readonly kind: 'transaction' | 'page'; readonly id: string } | null {
  const [, kind = '', id] = /^(transaction|txn|page)\s*#?(\d{1,12})$/i.exec(text.trim()) ?? [];
  return id === undefined ? null : { kind: /^page/i.test(kind) ? 'page' : 'transaction', id };
}
