import { isRecord } from '../../../base/json-values.ts';
/** Reads values of unknown type from parsed JSON. A value of the wrong type counts as missing. */

export type JsonObject = Readonly<Record<string, unknown>>;

export const asObject = (value: unknown): JsonObject => (isRecord(value) ? value : {});

/** PowerShell writes a list of one item as the item itself. */
export const asList = (value: unknown): readonly unknown[] => [value ?? []].flat();

export const asText = (value: unknown): string | null =>
  typeof value === 'string' && value.trim() !== '' ? value.trim() : null;

/** Returns one of AWS's keywords. Anything else is dropped, because messages repeat keywords. */
export function asKeyword(value: unknown): string | null {
  const text = asText(value)?.toLowerCase();
  if (text === undefined) return null;
  return /^[a-z][a-z0-9-]{0,49}$/.test(text) ? text : 'unknown';
}

export function asBoolean(value: unknown): boolean | null {
  if (typeof value === 'boolean') return value;
  const keyword = asKeyword(value);
  return keyword === 'true' || keyword === 'false' ? keyword === 'true' : null;
}

export function asNumber(value: unknown): number | null {
  const number = typeof value === 'number' ? value : Number(asText(value) ?? Number.NaN);
  return Number.isFinite(number) && number >= 0 ? number : null;
}

/** Deeper than any nesting of Terraform modules, and far from overflowing the stack. */
export const MAX_DEPTH = 64;

/** Yields the outermost objects that pass a test. */
export function* findObjects(
  value: unknown,
  test: (object: JsonObject) => boolean,
  depth = 0,
): Generator<JsonObject> {
  if (typeof value !== 'object' || value === null || depth > MAX_DEPTH) return;
  if (isRecord(value) && test(value)) return yield value;
  for (const child of Object.values(value)) yield* findObjects(child, test, depth + 1);
}
