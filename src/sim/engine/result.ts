/**
 * The result of an operation on external input: either a value, or an error message that explains
 * the problem and how to fix it.
 */
export type Result<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: string };

export const ok = <T>(value: T): Result<T> => ({ ok: true, value });

/** Returns a failed `Result`. `problem` should be a message that the user can act on. */
export const err = (problem: string): { readonly ok: false; readonly problem: string } => ({
  ok: false,
  problem,
});

/** Converts the items in order, and stops at the first one that fails. */
export function mapResults<T, U>(
  items: readonly T[],
  convert: (item: T, index: number) => Result<U>,
): Result<U[]> {
  const values: U[] = [];
  for (const [index, item] of items.entries()) {
    const result = convert(item, index);
    if (!result.ok) return result;
    values.push(result.value);
  }
  return ok(values);
}
