/** Names the mistake in a table that has a row of marks for each node, but no readable line of LSNs. */
import { NODES } from '../edited-log.ts';
import { looseWords } from './header.ts';
import { findSeparator, type Line } from './lines.ts';
import { fieldNamed, namesAllNodes, splitLabel } from './names.ts';
import { CORNER, cellsOf } from './node-rows.ts';
import { quote, TableError } from './problem.ts';
import { isMark, parseLsn } from './values.ts';

/** A list of LSNs can be “0 1” or “-”, but it has no other marks and repeats no number. */
function hasOnlyMarks(rows: readonly Line[]): boolean {
  const cells = rows.map(({ text }) => looseWords(splitLabel(text).rest));
  const isNoList = (words: readonly string[]) =>
    words.some((word) => !/^[-._·01]+$/.test(word)) || /(\d).*\1/.test(words.join(''));
  return cells.flat().every(isMark) && cells.some(isNoList);
}

export function refuseUnreadGrid(lines: readonly Line[]): void {
  const labels = lines.map(({ text }) => splitLabel(text).label);
  const start = lines.findIndex((_, index) => {
    const names = labels.slice(index, index + NODES.length);
    const areNodes = names.every((name) => /\p{L}/u.test(name)) && namesAllNodes(names);
    return areNodes && hasOnlyMarks(lines.slice(index, index + NODES.length));
  });
  const [header, first] = [lines[start - 1], lines[start]];
  if (!first) return;
  const separator = header && findSeparator(header);
  const names = separator ? cellsOf(header, separator) : looseWords(header?.text ?? '');
  const isBad = (name: string) =>
    parseLsn(name) === undefined && !CORNER.test(name) && fieldNamed(name) !== 'note';
  const bad = names.find(isBad) ?? names.slice(1).find((name) => /^[^\p{L}\d]+$/u.test(name));
  if (header && bad && bad === names[0] && names.length > 2 && !names.slice(1).some(isBad))
    throw new TableError(header.number, `${quote(bad)} is not known. Start this line with “LSN”.`);
  if (header && bad && names.length > 2 && (separator || CORNER.test(names[0] ?? '')))
    throw new TableError(
      header.number,
      `${quote(bad)} is not an LSN. Above each column of marks, write a whole number, such as 1007.`,
    );
  throw new TableError(
    first.number,
    'A table with a row for each node needs a line above it with one LSN for each cell, such as “LSN 501 502 503”.',
  );
}
