/** Finds statements amid the prose of a tutorial or a chat message, so that the user can be asked. */
import { type Accepts, type Doubt, quoteStatement, type SqlReading } from './sql-reading.ts';

const GAP = String.raw`(?:\s|--\s.*$)`;
/** An English sentence can start with the same verb as a statement, but seldom continues alike. */
export const STATEMENT_START = String.raw`(?=${[
  String.raw`(?:begin|commit|rollback)(?: work| transaction| to .*)?\s*;`,
  String.raw`(?:use|desc|describe)\s+\S+\s*;`,
  String.raw`(?:select|(?:release )?savepoint|truncate|(?:un)?lock tables?)\b.*;`,
  String.raw`(?:set (?:session|transaction|names|\S+ ?=)|explain (?:select|update|delete)).*;`,
  String.raw`show (?:\w+ )?(?:tables?|databases|columns|index|variables|status|processlist)\b.*;`,
  String.raw`select${GAP}+(?:[*@\d]|\w+\(|[\w.\x60]+${GAP}*(?:,|from\s))`,
  String.raw`(?:start transaction|show (?:tables|databases))\s*(?:;|$|read\s|with consistent)`,
  String.raw`(?:create|alter|drop|truncate|rename) (?:table|database|schema|index)\s(?:.*[;(]|\S+${GAP}+(?:add\s|\())`,
  String.raw`(?:insert(?: ignore)?|replace)${GAP}+into${GAP}+\S+${GAP}*(?:\(|values|set\s)`,
  String.raw`(?:insert|replace) \S+ values ?\(.*;`,
  String.raw`update${GAP}+\S+(?: (?:as )?(?!and |to |then )\w+)?${GAP}+set${GAP}+\S+${GAP}*=`,
  String.raw`delete${GAP}+from${GAP}+\S+${GAP}*(?:;|$|(?:where|order by|limit)\s)`,
].join('|')})(?![^'"‘“\n;#-]* the )`;
const INLINE_STATEMENT = new RegExp(
  [
    String.raw`(?<=\x60)(?=\w+ )${STATEMENT_START}[^\x60;]+(?=\x60)`,
    String.raw`\b${STATEMENT_START}[^;]+;`,
    `^${STATEMENT_START}[^;]+`,
  ].join('|'),
  'gi',
);
/** Matches a statement that is mistyped or unsupported, by its capitals and its semicolon. */
const OTHER_STATEMENT = /^[A-Z]{3,}\b.*;/;
/** The search takes quadratic time, so it stops after the length of a long paragraph. */
const MAX_PROSE_LENGTH = 2_000;

/** Without a semicolon, these are ordinary words, unless they are in capitals or stand apart. */
const TRANSACTION_WORD =
  /\b(?:BEGIN|START TRANSACTION|COMMIT|ROLLBACK|SET (?:autocommit|AUTOCOMMIT) ?= ?(?:0|OFF))\b(?: TO (?:SAVEPOINT )?\w+)?|(?<=^\W*|`|: )(?:[Bb]egin|[Cc]ommit|[Rr]ollback)(?: to [\w ]+)?(?=\W*$|`)/g;
/** If the code leaves its transaction open, any mention of an end may be meant to run. */
const TRANSACTION_END = /\b(?:commit|rollback)\b/gi;
/** Matches the start of a transaction, which it captures, or its end. A prompt may come first. */
const TRANSACTION_BOUNDARY =
  /(?:^|[;>#])[ \t]*(?:(begin|start|set\b.*\bautocommit)|commit|rollback(?!\s+to))\b/gim;

export const QUERY = /^(?:select|show|explain|desc)/i;

export function isInTransactionAfter(sql: string, wasInTransaction = false): boolean {
  const last = [...sql.matchAll(TRANSACTION_BOUNDARY)].at(-1);
  return last ? last[1] !== undefined : wasInTransaction;
}

/** Some code, or a line of prose. */
export interface Piece {
  readonly text: string;
  readonly isProse?: boolean;
  /** Present if the code may not be meant to run. */
  readonly doubt?: Omit<Doubt, 'id'> | undefined;
}

/** True if the code has transactions, and each has its start and its end. */
function hasWholeTransactions(code: string): boolean {
  const boundaries = [...code.matchAll(TRANSACTION_BOUNDARY)];
  return /^(?:\(+\))+$/.test(boundaries.map(([, start]) => (start ? '(' : ')')).join(''));
}

/**
 * A change in a sentence is in doubt if it has a semicolon, or could belong to a transaction.
 * Otherwise, the sentence only mentions it, as when it explains the code's own BEGIN and COMMIT.
 */
function findInProse(prose: string, isInTransaction: boolean, isCodeWhole: boolean) {
  const start = prose.slice(0, MAX_PROSE_LENGTH);
  const statements: readonly string[] =
    start.match(INLINE_STATEMENT) ?? start.match(OTHER_STATEMENT) ?? [];
  const ends = isInTransaction ? [...new Set(prose.match(TRANSACTION_END))] : [];
  const words = (start.match(TRANSACTION_WORD) ?? ends).filter(
    (word) => (!isCodeWhole || / to /i.test(word)) && !statements.join().includes(word),
  );
  const isInDoubt = (sql: string): boolean =>
    !QUERY.test(sql) &&
    (sql.endsWith(';') || isInTransaction || (!isCodeWhole && isInTransactionAfter(sql)));
  const all = [...statements, ...words].sort((a, b) => prose.indexOf(a) - prose.indexOf(b));
  const inDoubt = all.some(isInDoubt) ? all.filter((sql) => !QUERY.test(sql)) : [];
  return { inDoubt, mentioned: statements.filter((sql) => !inDoubt.includes(sql)) };
}

/** Joins the code with the SQL in doubt that the user has accepted. */
export function joinPieces(
  pieces: readonly Piece[],
  accepts: Accepts,
  idPrefix: string,
): SqlReading {
  const isCodeWhole = hasWholeTransactions(
    pieces.flatMap(({ text, isProse }) => (isProse ? [] : text)).join(''),
  );
  const [skipped, doubts]: [string[], Doubt[]] = [[], []];
  let [joined, isInTransaction] = ['', false];
  const addCode = ({ text, doubt }: Piece): void => {
    const id = `${idPrefix} ${doubts.length}`;
    if (doubt) doubts.push({ id, ...doubt });
    joined += !doubt || accepts(id) ? text : ';\n';
    // An end that is in doubt may be skipped, which leaves the transaction open.
    if (!doubt || !isInTransaction) isInTransaction = isInTransactionAfter(text, isInTransaction);
  };
  const addProse = (prose: string): void => {
    const { inDoubt, mentioned } = findInProse(prose, isInTransaction, isCodeWhole);
    const reason = `It is part of the line ${quoteStatement(prose)}.`;
    for (const sql of inDoubt) addCode({ text: `;\n${sql};\n`, doubt: { sql, reason } });
    for (const sql of mentioned)
      skipped.push(`Skipped ${quoteStatement(sql)}, because it is part of the prose.`);
  };
  for (const piece of pieces)
    if (piece.isProse) addProse(piece.text);
    else addCode(piece);
  return { sql: joined, skipped, doubts };
}
