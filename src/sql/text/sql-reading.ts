/** SQL that the text's author may or may not mean to run. */
export interface Doubt {
  /** Identifies the doubt when the text is read again. */
  readonly id: string;
  readonly sql: string;
  readonly reason: string;
}

/** Returns true if the user wants the SQL of the doubt with this ID to run. */
export type Accepts = (id: string) => boolean;

/** The result of reading typed, pasted or dropped text. */
export interface SqlReading {
  /** The statements to run. */
  readonly sql: string;
  /** A message for each statement that the text contains, but that must not run. */
  readonly skipped: readonly string[];
  /** Other messages about how the text was read, such as a code block that holds no SQL. */
  readonly notices?: readonly string[];
  /** Nothing may run until the user has decided on these. */
  readonly doubts: readonly Doubt[];
}

export const messagesOf = ({ skipped, notices = [] }: SqlReading): readonly string[] => [
  ...skipped,
  ...notices,
];

const MAX_QUOTED_LENGTH = 60;

/** Returns the start of a statement in quotation marks, to identify it in a message. */
export function quoteStatement(sql: string): string {
  const words = sql.replace(/\s+/g, ' ').replace(/^ |[ ;]+$/g, '');
  return `“${words.length > MAX_QUOTED_LENGTH ? `${words.slice(0, MAX_QUOTED_LENGTH)}…` : words}”`;
}
