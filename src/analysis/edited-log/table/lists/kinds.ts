/** Applies titles such as “Missing records” or “SCLs” to the lists below them. */
import type { Line } from '../lines.ts';
import { TableError } from '../problem.ts';
import {
  GROUP_NAME,
  kindNamed,
  type ListKind,
  mentionsScls,
  quoteTitle,
  refuseMissingTitle,
} from '../titles.ts';
import { isEmptyList, type List, withoutDigitGroups } from './list.ts';

const GROUPS_ALONE = new RegExp(
  `^(?:\\W|nodes?|scls?)*(?:${GROUP_NAME}(?:\\W|scls?|lsns?)*){2,}$`,
  'i',
);

/** A title such as “SCL” can also stand above whole lists, from which the reader is to find them. */
function canBeScls(lists: readonly List[], isSure: boolean): boolean {
  const filled = lists.filter(({ text }) => !isEmptyList(text));
  const several = filled.filter(({ text }) =>
    /\d\D+\d/.test(withoutDigitGroups(text).replace(/\.0+\b/, '')),
  );
  if (!isSure || several.some(({ text }) => /\d *(-|\.\.|to) *\d/.test(text)))
    return several.length === 0;
  return several.length * 2 < filled.length;
}

const GROUP = new RegExp(GROUP_NAME, 'i');

/** A group's own heading, such as “Missing in PG 1”, says nothing about the next group. */
const isAbove =
  ({ line, group }: List) =>
  ({ number, text }: Line): boolean =>
    number < line && (number === group?.line || !GROUP.test(text));

/**
 * Returns the lists with their kinds, and the titles that gave them. `titles` are all the other lines.
 * Throws for a title that is not understood, but could change what the lists mean.
 */
export function applyTitles(
  lists: readonly List[],
  titles: readonly Line[],
): { readonly lists: readonly List[]; readonly used: readonly Line[] } {
  const lastRow = Math.max(...lists.map(({ line }) => line));
  const groups = titles.find(({ number, text }) => number < lastRow && GROUPS_ALONE.test(text));
  if (groups)
    throw new TableError(
      groups.number,
      `It is unclear which LSNs belong to ${quoteTitle(groups)}. Use one header, such as “Node | PG 1 | PG 2”.`,
    );
  const open = lists.filter(({ kind }) => !kind);
  const named = new Map(
    titles.flatMap((title) => {
      const kind = kindNamed(title.text);
      return kind ? [[title, kind] as const] : [];
    }),
  );
  const mentions = titles.filter(({ text }) => mentionsScls(text));
  const titleOf = (list: List): Line | undefined =>
    [...named.keys()].findLast(isAbove(list)) ??
    mentions.findLast(isAbove(list)) ??
    mentions.at(-1);
  const owners = new Map(open.map((list) => [list, titleOf(list)]));
  const kinds = new Map<Line | undefined, ListKind>();
  for (const title of new Set(owners.values())) {
    const kind = title && (named.get(title) ?? 'scl');
    const below = open.filter((list) => owners.get(list) === title);
    if (kind && (kind !== 'scl' || canBeScls(below, named.has(title)))) kinds.set(title, kind);
  }
  // “Held:” settles a doubt, unless the doubtful line stands between it and the list.
  const isInDoubt = (list: List, { number }: Line): boolean => {
    const title = owners.get(list);
    if (!title || !kinds.has(title)) return true;
    return kinds.get(title) === 'held' && number > title.number && number < list.line;
  };
  refuseMissingTitle(
    titles.filter((title) => !kinds.has(title) && open.some((list) => isInDoubt(list, title))),
    lastRow,
    'Put the line “Held:” or “Missing:” right above the lists.',
    { lines: ['Held:', 'Missing:'], at: open[0]?.line ?? 1 },
  );
  // A note after one node's name, as in “A1 (lost)”, is about the node, and not about its list.
  const notes = new Set(open.map(({ label }) => kindNamed(/\((.*)\)/.exec(label)?.[1] ?? '')));
  const [noted] = notes.size === 1 ? notes : [];
  return {
    lists: lists.map((list) => ({
      ...list,
      kind: list.kind ?? noted ?? kinds.get(owners.get(list)),
    })),
    // A sentence that mentions SCLs can say more, so it still counts as skipped.
    used: titles.filter((title) => kinds.has(title) && named.has(title)),
  };
}
