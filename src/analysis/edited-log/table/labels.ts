/** The words that a log's titles, headers and legends may use. */
import type { Cell } from './lines.ts';

/** What a list of LSNs is: a node's held records, its missing ones or its SCL, or the CPLs. */
export type Kind = 'held' | 'missing' | 'scl' | 'cpl';

/** What a title, the name of a column or the start of a line says about the LSNs after it. */
export interface Label {
  readonly kind?: Kind | undefined;
  readonly group?: Cell | undefined;
}

export const HELD = 'has|holds|held|received|stored';
export const MISSING = 'missing|lost|lacks|gaps?|not (?:held|received|stored)';

const KINDS: readonly (readonly [Kind, RegExp])[] = [
  ['held', new RegExp(`^(${HELD})$`)],
  ['missing', new RegExp(`^(${MISSING})$`)],
  ['scl', /^scls?$/],
  ['cpl', /^cpls?$/],
];
const GROUP = /\b(?:protection group|group|pg) ?(\d\d?)\b/;
const FILLERS = /\b(?:records?|lsns?|nodes?|segments?|is|of|in|per)\b|[^\p{L}\d?]/gu;

/** Returns null unless every word is understood, as in “Missing records” or “PG 1 SCLs”. */
export function parseLabel({ line, text }: Cell): Label | null {
  const lower = text.toLowerCase().replaceAll('_', ' ');
  const number = GROUP.exec(lower)?.[1];
  const rest = lower.replace(GROUP, '').replace(FILLERS, ' ').trim().replace(/ +/g, ' ');
  const kind = KINDS.find(([, pattern]) => pattern.test(rest))?.[0];
  if (rest !== '' && !kind) return null;
  return { kind, group: number === undefined ? undefined : { line, text: number } };
}

export type Field = 'lsn' | 'group' | 'end' | 'mtr' | 'copies';

const FIELDS: readonly (readonly [Field, RegExp])[] = [
  ['lsn', /^(lsn|record)s?$/i],
  ['group', /^(pg|(protection )?group)$/i],
  ['end', /^((mtr )?end|cpl)$/i],
  ['mtr', /^mtr$/i],
  ['copies', /^copies$/i],
];

export const fieldNamed = (name: string): Field | undefined =>
  FIELDS.find(([, pattern]) => pattern.test(name.replace(/[:?]$/, '')))?.[0];

/** A title with one of these could mean that the table shows what the nodes lack. */
const DOUBTFUL_WORDS =
  /\b(mis+(ing|ed)|lost|lack|absent|gaps?\b|holes?\b|dropped|failed|rejected|pending|timed out|in (transit|flight)|except|not\b|never|no cop|un(sent|written|rec|rep|ack|deliv))|n['’]t\b|^\W*(backlog|\S *=)/i;
const MISSING_IN_OTHER_LANGUAGES =
  /\bfehl(end|t|en)|verloren|\bmanqu|\bperd[iu]|\bfalta|mancant|ontbre|brakuj|отсутств|потер|пропущ|缺|欠[落損]|[丢丟]失|未[收受]|누락/iu;

/** A question, such as “Which records are missing?”, is about the answer and not about the table. */
export const mayMeanMissing = ({ text }: Cell): boolean =>
  (DOUBTFUL_WORDS.test(text) || MISSING_IN_OTHER_LANGUAGES.test(text)) &&
  !/\w \w+ \w.*\?/.test(text);
