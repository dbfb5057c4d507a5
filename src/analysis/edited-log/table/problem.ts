/** Lines of which any one settles a doubt, if it is inserted above the line with the number `at`. */
export interface Answers {
  readonly lines: readonly string[];
  readonly at: number;
}

/** A mistake in a table. `parseTable` turns it into a failed `Result`. */
export class TableError extends Error {
  readonly answers: Answers | undefined;

  constructor(line: number, message: string, answers?: Answers) {
    super(`Line ${line}: ${message}`);
    this.answers = answers;
  }
}

const MAX_QUOTED_LENGTH = 24;

export const quote = (text: string): string =>
  `“${text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text}”`;
