/** Reads lines that start with a node's name, such as “A1: 501-503” or “A1 SCL 502, lacks 503”. */
import { NODES } from '../../edited-log.ts';
import { type Line, withoutRemark, withoutTrailingComment } from '../lines.ts';
import { fieldNamed, likelyNodeNames, splitLabel } from '../names.ts';
import { quote, TableError } from '../problem.ts';
import { GROUP_NAME, kindNamed, MISSING_WORDS, SCL_WORDS } from '../titles.ts';
import { parseGroup, parseLsn } from '../values.ts';
import { isEmptyList, type List, startsList } from './list.ts';

const GROUP = new RegExp(`\\b${GROUP_NAME}`, 'gi');
const KEYWORD = new RegExp(
  `\\(?\\b(?:(?:is |has |has an? )?(?<kind>${MISSING_WORDS}|${SCL_WORDS})(?: is| of| in| for)?|(?<held>has|holds|received|stores)|${GROUP_NAME})\\b\\)? *[:=]?`,
  'gi',
);

/** An SCL after a node's LSNs is a comment, but on its own it is all that the line says. */
function splitRow(line: Line): { readonly label: string; readonly rest: string } {
  const plain = splitLabel(withoutTrailingComment(line).text);
  if (/\d/.test(plain.rest.replace(GROUP, ''))) return plain;
  // In “A1 - SCL 502”, the dash takes the place of a colon.
  const isDashed = !line.text.includes(':') && plain.rest.trim() === '-';
  const isEmpty = /\b(none|nothing|empty)\b|^\s*[-∅]\s*$/i.test(plain.rest) && !isDashed;
  if (isEmpty && !/SCL/i.test(plain.rest)) return plain;
  return splitLabel(withoutRemark(line).text.replace(/\((SCL[^)]*)\)/i, ' $1 '));
}

/** Each keyword, such as “lacks” or “PG 1”, applies to the LSNs after it. */
function toLists(line: Line): readonly List[] {
  const { label, rest } = splitRow(line);
  const isNumber = !/\p{L}/u.test(label) || (parseLsn(label) ?? parseGroup(label)) !== undefined;
  if (isNumber) return [];
  const keywords = [...rest.matchAll(KEYWORD)];
  const text = rest.slice(0, keywords[0]?.index);
  let list: List = { line: line.number, label, text, kind: undefined, group: line.heading };
  const lists = [list];
  for (const [index, { 0: word, 3: group, groups, index: at }] of keywords.entries()) {
    list = {
      ...list,
      text: rest.slice(at + word.length, keywords[index + 1]?.index).replace(/\)\W*$/, ''),
      kind: group ? list.kind : groups?.['held'] ? 'held' : kindNamed(groups?.['kind'] ?? ''),
      group: group ? { line: line.number, text: group } : list.group,
    };
    lists.push(list);
  }
  return lists.filter(({ text }, index) => index === keywords.length || /[\p{L}\d]/u.test(text));
}

const isPlain = ([first]: readonly List[]): boolean =>
  first !== undefined && (first.kind ?? 'held') === 'held' && startsList(first.text);

const hasOnlyLsns = (lists: readonly List[]): boolean =>
  lists.every(({ text }) => /^(?:[\W\d]|and|to|lsns?|records?|none|nothing)*\d\W*$/i.test(text));

/** Returns the lists of the lines whose labels are alike, as the names of nodes are. */
export function findLabeledLists(lines: readonly Line[]): readonly List[] {
  const rows = lines.map(toLists).filter((lists) => lists.length > 0);
  const labelOf = (lists: readonly List[]): string => lists[0]?.label ?? '';
  const isListed = (lists: readonly List[]) => lists.some(({ text }) => startsList(text));
  const plainNames = new Set(likelyNodeNames(rows.filter(isPlain).map(labelOf)));
  const listed = rows.filter((lists) => {
    if (isPlain(lists)) return true;
    // Beside six lists, “A2 lacks 502, so its SCL is 501” is a remark.
    if (plainNames.size >= NODES.length)
      return plainNames.has(labelOf(lists)) && hasOnlyLsns(lists);
    return lists[0]?.kind !== undefined && isListed(lists);
  });
  const names = likelyNodeNames(listed.map(labelOf));
  const found = listed.filter((lists) => names.includes(labelOf(lists)));
  // A node whose list starts with a mistake is still a node, so that the mistake is reported.
  const [first = 0, last = 0] = [found[0]?.[0]?.line, found.at(-1)?.[0]?.line];
  const isDamaged = (lists: readonly List[]): boolean =>
    new Set(names).size === NODES.length - 1 &&
    !names.includes(labelOf(lists)) &&
    likelyNodeNames([...names, labelOf(lists)]).length > names.length &&
    lists.some(({ line }) => line >= first - 1 && line <= last + 1);
  const damaged = rows.filter(isDamaged);
  const own = damaged.find((lists) => labelOf(lists).length === names[0]?.length) ?? damaged.at(-1);
  return rows.filter((lists) => found.includes(lists) || lists === own).flat();
}

/** Throws for “A1: 504 missing”, in which the word could belong to any of the LSNs before it. */
export function refuseTrailingKeyword(lists: readonly List[]): void {
  const bare = lists.find(({ kind = 'held', text }) => kind !== 'held' && !/[\w∅-]/.test(text));
  if (bare && isEmptyList(bare.text))
    throw new TableError(
      bare.line,
      `No LSN follows ${quote(bare.kind === 'scl' ? 'SCL' : 'missing')}. Write the LSN after the word, or write “none”.`,
    );
}

const GROUP_RECORDS = new RegExp(
  `^\\W*(?:(?:lsns?|records?) (?:of|in) )?${GROUP_NAME}(?: (?:lsns?|records?)\\b *:?| *:)(?=[\\s,;|"]*\\d)`,
  'i',
);

/** Finds lines such as “LSNs: 501-508” or “PG 1 LSNs: 501, 503”, which list all the records. */
export const findDeclared = (lines: readonly Line[]): readonly List[] =>
  lines.flatMap((line) => {
    const { text } = withoutTrailingComment(line);
    const [prefix, number] = GROUP_RECORDS.exec(text) ?? [];
    if (prefix && number && !/\d \p{L}{4}/u.test(text.slice(prefix.length))) {
      const group = { line: line.number, text: number };
      return { ...group, text: text.slice(prefix.length), label: prefix, kind: undefined, group };
    }
    const lists = toLists(line);
    const isDeclared = ({ label, text }: List) => fieldNamed(label) === 'lsn' && /\d/.test(text);
    return isPlain(lists) ? lists.filter(isDeclared) : [];
  });
