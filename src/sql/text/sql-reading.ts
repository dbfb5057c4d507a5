/** Text that the reader leaves out. The preview keeps it as a comment. */
export interface Dropped {
  readonly text: string;
  /** Present if the text is SQL or a prompt. It completes the sentence “Skipped, because …”. */
  readonly reason?: string;
  /** True for the label of a code block, which does not show what else in the text is SQL. */
  readonly isLabel?: true;
  /** The statements that a line of prose contains. */
  readonly mentions?: readonly string[];
}

/** The result of reading typed, pasted or dropped text. */
export interface SqlReading {
  /** The statements to run. */
  readonly sql: string;
  /** Returns the same statements as a script to edit, with the comments and all that was dropped. */
  readonly preview: () => string;
  /** What was left out, apart from SQL comments, prompts and a fence around the whole text. */
  readonly dropped: readonly Dropped[];
  /** The words around each long dash that may be a minus sign or start a comment. */
  readonly unclearDashes: readonly string[];
  /** Other messages about how the text was read, such as a code block that holds no SQL. */
  readonly notices?: readonly string[];
}

const MAX_QUOTED_LENGTH = 60;

/** Returns the start of a statement in quotation marks, to identify it in a message. */
export function quoteStatement(sql: string): string {
  const words = sql.replace(/\s+/g, ' ').replace(/^ |[ ;]+$/g, '');
  return `“${words.length > MAX_QUOTED_LENGTH ? `${words.slice(0, MAX_QUOTED_LENGTH)}…` : words}”`;
}

/** Returns a message for each statement that the text contains, but that does not run. */
export function describeSkippedSql({ dropped }: SqlReading): readonly string[] {
  const toMessage = (sql: string, reason: string) =>
    `Skipped ${quoteStatement(sql)}, because ${reason}.`;
  const messages = dropped.flatMap(({ text, reason, mentions = [] }) =>
    reason
      ? toMessage(text, reason)
      : mentions.map((sql) => toMessage(sql, 'it is part of the prose')),
  );
  return [...new Set(messages)];
}

export const messagesOf = (reading: SqlReading): readonly string[] => [
  ...describeSkippedSql(reading),
  ...(reading.notices ?? []),
];

export const linesOf = (text: string): readonly string[] => text.split(/\r\n|[\n\r\u2028\u2029]/);

/**
 * Each line gets a marker of its own, because the text could close a block comment. A statement in
 * a sentence is repeated on its own line, so that removing the marker runs it.
 */
export function toComment({ text, reason, mentions = [] }: Dropped): string {
  const statements = mentions.map((sql) => `${sql};`).filter((sql) => sql !== text.trim());
  return [...(reason ? [`Skipped, because ${reason}:`] : []), text.trimEnd(), ...statements]
    .flatMap(linesOf)
    .map((line) => `-- ${line}`.trimEnd())
    .join('\n');
}
