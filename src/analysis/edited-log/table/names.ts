/** The names that tables give to nodes and to the other fields of a record. */
import { formatCount, formatList } from '../../../text/format.ts';
import { NODES } from '../edited-log.ts';
import { quote, TableError } from './problem.ts';
import type { Cell } from './values.ts';
import type { Field } from './written-table.ts';

/** An `unnamed` column must be empty. */
export type Column = Field | 'unnamed';

export const isSkipped = (column: Column | undefined): boolean =>
  column === 'note' || column === 'transaction';

/** These match a name in lowercase, without spaces and punctuation. */
const FIELD_NAMES: readonly (readonly [Column, RegExp])[] = [
  ['lsn', /^(lsns?|logsequencenumber|(log|redo)?record(s|lsn)?|seq)$/],
  ['group', /^(pg|group|grp|protectiongroup)(id|no|number)?$/],
  ['end', /^(is)?((mtr|minitransaction)?ends?|ends?(of)?(mtr|minitransaction))$/],
  ['end', /^(is)?(cpls?|consistencypoint|commit)$/],
  ['mtr', /^(mtr|minitransaction)(id)?$/],
  ['transaction', /^(txn?|transaction)(id)?$/],
  ['copies', /^((numberof)?(copies|acks)|count|total)$/],
  ['note', /^(notes?|comments?|remarks?|description|page|row|index|scl|status|durable|quorum)$/],
  ['unnamed', /^$/],
];

const NODE_NAMINGS = [
  NODES.join(' '),
  'a b c d e f',
  'a1 b1 c1 d1 e1 f1',
  '1 2 3 4 5 6',
  '0 1 2 3 4 5',
].map((names) => names.toLowerCase().split(' '));

export const NODE_WORD = '(?:storage ?)?(?:node|segment|seg|copy|replica|server|disk|sn)';
const NODE_PREFIX = new RegExp(`^(${NODE_WORD}|s|n)(?=[a-f]?\\d$|[a-f]$)`);
const ZONE = '(?:az|zone)[ -]?[a-c1-3][ :/]+';
const ZONE_PREFIX = new RegExp(`^${ZONE}(?=\\w)`);

const toKey = (name: string): string =>
  name
    .toLowerCase()
    .replace(ZONE_PREFIX, '')
    .replace(/(?<=\S)\s*\(.*\)|[\s_.:?#/-]/g, '')
    .replace(NODE_PREFIX, '');

export function fieldNamed(name: string): Column | undefined {
  const key = toKey(name);
  return FIELD_NAMES.find(([, pattern]) => pattern.test(key))?.[0];
}

/** Returns undefined for each name that is neither a field's nor a customary name of a node. */
export function nameColumns(names: readonly string[]): readonly (Column | undefined)[] {
  const keys = names.map(toKey);
  const matches = (naming: readonly string[]) => naming.filter((key) => keys.includes(key)).length;
  const naming = NODE_NAMINGS.reduce((best, each) => (matches(each) > matches(best) ? each : best));
  return keys.map((key) => NODES[naming.indexOf(key)] ?? fieldNamed(key));
}

export function namesAllNodes(names: readonly string[]): boolean {
  const columns = nameColumns(names);
  return NODES.every((node) => columns.includes(node));
}

function styleOf(name: string): 'numbered' | 'letter' | 'word' {
  const key = toKey(name);
  if (/\d/.test(key)) return 'numbered';
  return key.length === 1 ? 'letter' : 'word';
}

/** Returns the names that could be the nodes'. Those are alike, so `durable` is none beside `N1`. */
export function likelyNodeNames(names: readonly string[]): readonly string[] {
  const unknown = names.filter((name) => !fieldNamed(name));
  return ['numbered', 'letter', 'word']
    .map((style) => unknown.filter((name) => styleOf(name) === style))
    .reduce((best, each) => (each.length > best.length ? each : best));
}

/** Puts six names in the order of `NODES`. Names without numbers stay in their written order. */
export function sortNodeNames(names: readonly string[]): readonly string[] {
  const columns = nameColumns(names);
  if (namesAllNodes(names)) return NODES.map((node) => names[columns.indexOf(node)] ?? '');
  if (!names.every((name) => /\d/.test(name))) return names;
  return names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

/** Sorts the labels of rows like `sortNodeNames`, and throws unless they name six different nodes. */
export function readNodeLabels(labels: readonly Cell[]): readonly string[] {
  const names = labels.map(({ text }) => text);
  const repeated = labels.find(({ text }, index) => names.indexOf(text) < index);
  if (repeated)
    throw new TableError(
      repeated.line,
      `The node ${quote(repeated.text)} appears twice. Put a heading such as “PG 1” above each group.`,
    );
  if (names.length === NODES.length) return sortNodeNames(names);
  const listed = names.length < 2 * NODES.length ? `: ${formatList(names.map(quote))}` : '';
  throw new TableError(
    labels[0]?.line ?? 1,
    `A protection group has six nodes, but this table has ${formatCount(names.length, 'node')}${listed}.`,
  );
}

/** Names of fields that are one word despite their spaces. */
export const FIELD_PHRASES =
  '(?:mtr|mini-transaction) end|ends? (?:of )?(?:mtr|mini-transaction)|protection group|consistency point|log sequence number|(?:log|redo) record|number of copies';

const LABEL = new RegExp(
  `^[\\s|,;"]*(?:[-*•] +)?((?:${ZONE})?(?:${FIELD_PHRASES}|(?:${NODE_WORD} +#?)?[\\p{L}\\d][\\p{L}\\d_./-]*)\\??(?: *\\(\\p{L}[^)]*\\))?)"? *(?:[:=→]|->)?`,
  'iu',
);

/** Splits off a row's label, such as “Node 1 (AZ A):”. The rest keeps its position in the line. */
export function splitLabel(text: string): { readonly label: string; readonly rest: string } {
  const [prefix = '', label = ''] = LABEL.exec(text) ?? [];
  return { label, rest: text.slice(prefix.length).padStart(text.length) };
}
