/**
 * Reports an invalid or unsupported statement, with a message for the user. It can be thrown at any
 * depth of the parser or of a statement's step, so that the functions in between need not propagate
 * errors. A step is pure, so an interrupted one has changed nothing.
 */
export class SqlRejectionError extends Error {
  override readonly name = 'Refusal';
}

export function rejectSql(message: string): never {
  throw new SqlRejectionError(message);
}

export const rejectUnsupported = (feature: string, suggestion: string): never =>
  rejectSql(`${feature} is not supported in Redoscope: ${suggestion}.`);

export function rejectionOf(error: unknown): string {
  if (error instanceof SqlRejectionError) return error.message;
  throw error;
}
