/**
 * Thrown when an internal invariant is violated. It always indicates a bug in the simulator, never
 * a user error.
 */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Throws an `InvariantError` unless the condition holds. */
export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/**
 * Marks the default case of an exhaustive switch. A missing case is a compile error, and throws an
 * `InvariantError` at run time.
 */
export function unreachable(value: never): never {
  throw new InvariantError(`unexpected value ${JSON.stringify(value)}`);
}
