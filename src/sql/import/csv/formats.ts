/**
 * Settles the format of columns that can be read in several ways. A number or date format is
 * usually the same throughout a file, so the unambiguous columns decide for the ambiguous ones.
 */
import { sort, sum } from 'd3-array';
import { formatList, plural } from '../../../text/format.ts';
import { parseAll, type SourceColumn } from './column.ts';
import { describeCell, formatSome, type Report } from './report.ts';

export interface FormatQuestion<Format extends string, T> {
  readonly id: string;
  /** The possible formats. Without other evidence, the first one that fits is taken. */
  readonly formats: readonly Format[];
  /** Each completes the sentence "It was read with …". */
  readonly names: Readonly<Record<Format, string>>;
  parse(text: string, format: Format): T | null;
  /** Formats a value for a message. Two values are the same if this returns the same text. */
  print(value: T): string;
  /** Rates one reading of a column. The highest score wins if the other columns do not decide. */
  score?(values: readonly T[], column: SourceColumn): number;
}

/** The parsed values of a column, for each format that fits all of them. */
type Fits<Format, T> = ReadonlyMap<Format, readonly T[]>;

/** Returns the index of the first value that depends on the format, or -1. */
function findAmbiguous<T>(fits: Fits<string, T>, print: (value: T) => string): number {
  const [first = [], ...others] = fits.values();
  if (others.length === 0) return -1;
  return first.findIndex((value, i) =>
    others.some((other) => print(other[i] ?? value) !== print(value)),
  );
}

/** Returns the parsed values of each column, or null for a column that no format fits. */
export function parseColumns<Format extends string, T>(
  columns: readonly SourceColumn[],
  { id, formats, names, parse, print, score }: FormatQuestion<Format, T>,
  report: Report,
): readonly (readonly T[] | null)[] {
  const parsed = columns.map((column) => {
    const fits = new Map<Format, readonly T[]>();
    for (const format of formats) {
      const values = parseAll(column, (text) => parse(text, format));
      if (values) fits.set(format, values);
    }
    return { column, fits, ambiguousAt: findAmbiguous(fits, print) };
  });
  const votes = (format: Format) =>
    parsed.filter(({ fits }) => fits.size === 1 && fits.has(format)).length;
  const ambiguous = parsed.filter(({ ambiguousAt }) => ambiguousAt >= 0);
  const ranked = sort(
    formats,
    (format) => -votes(format),
    (format) => -sum(ambiguous, ({ fits, column }) => score?.(fits.get(format) ?? [], column)),
  );
  const fitting = (fits: Fits<Format, T>) => ranked.filter((format) => fits.has(format));

  // Columns that fit the same formats share one choice.
  const keyOf = (fits: Fits<Format, T>) => [...fits.keys()].sort().join('');
  const chosen = new Map<string, Format>();
  for (const { column, fits, ambiguousAt } of ambiguous) {
    const key = keyOf(fits);
    const cell = column.values[ambiguousAt];
    if (chosen.has(key) || cell === undefined) continue;
    const group = ambiguous.flatMap((each) => (keyOf(each.fits) === key ? [each.column.name] : []));
    const subject = `${plural(group.length, 'Column')} ${formatSome(group)} ${plural(group.length, 'was', 'were')}`;
    const candidates = fitting(fits).map((format) => {
      const example =
        fits
          .get(format)
          ?.slice(ambiguousAt, ambiguousAt + 1)
          .map(print)
          .join('') ?? '';
      const outcome = `${subject} read with ${names[format]}, so it is ${example}.`;
      return { value: format, label: `Read as ${example}`, outcome, result: format, example };
    });
    const examples = new Set(candidates.map(({ example }) => example));
    const ambiguity = `${describeCell(cell)} could be ${formatList(examples, 'disjunction')}.`;
    chosen.set(key, report.choose(chosen.size === 0 ? id : `${id}-${key}`, ambiguity, candidates));
  }
  return parsed.map(({ fits }) => {
    const format = chosen.get(keyOf(fits)) ?? fitting(fits)[0];
    return (format && fits.get(format)) || null;
  });
}
