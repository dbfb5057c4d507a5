/**
 * The result of an operation on external input: either a value, or an error message that explains
 * the problem and how to fix it.
 */
export type Result<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: string };

/** Returns a successful `Result`. */
export const ok = <T>(value: T): Result<T> => ({ ok: true, value });

/** Returns a failed `Result`. `problem` should be a message that the user can act on. */
export const err = (problem: string): { readonly ok: false; readonly problem: string } => ({
  ok: false,
  problem,
});
