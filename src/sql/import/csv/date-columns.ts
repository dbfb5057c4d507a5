import { ascending, max, pairs, rollup, sort } from 'd3-array';
import { TYPE_LIMITS } from '../../../sim/database/statements/column-type.ts';
import { printLiteral } from '../../../sim/database/statements/print-tokens.ts';
import {
  describeConversion,
  parseAll,
  type SourceColumn,
  type TypedColumn,
  textColumn,
  typedColumn,
} from './column.ts';
import {
  expandYear,
  formatDateTime,
  formatDay,
  monthName,
  type ParsedDate,
  parseDate,
  parseTime,
} from './dates.ts';
import { parseColumns } from './formats.ts';
import { type Candidate, describeCell, type Report } from './report.ts';

/** The first years of the ranges in which a two-digit year can fall. The first is the default. */
const FIRST_YEARS = [1950, 1930, 1900, 2000] as const;
const TIME_COLUMN = /time|zeit|heure|hora|start|end|open|close/i;

/** Returns the first year of the range for two-digit years, or null to keep the column as text. */
function chooseFirstYear(column: SourceColumn, dates: readonly ParsedDate[], report: Report) {
  const cell = column.values[dates.findIndex(({ year }) => year.length === 2)];
  if (cell === undefined) return FIRST_YEARS[0];
  const years = [...new Set(dates.map(({ year }) => year))];
  const distinctRanges = rollup(
    FIRST_YEARS,
    ([first]) => first ?? FIRST_YEARS[0],
    (first) => years.map((year) => expandYear(year, first)).join(),
  );
  const candidates = [...distinctRanges.values()].map(
    (first): Candidate<number | null> => ({
      value: String(first),
      label: `Read as ${first} to ${first + 99}`,
      outcome: `Such years were read as ${first} to ${first + 99}.`,
      result: first,
    }),
  );
  return report.choose(
    `century-${column.name}`,
    `In column ${column.name}, ${describeCell(cell)} has a two-digit year.`,
    [
      ...candidates,
      { value: 'text', label: 'Keep as text', outcome: 'It was kept as text.', result: null },
    ],
  );
}

function dateTimeColumn(
  column: SourceColumn,
  dates: readonly ParsedDate[],
  days: readonly string[],
): TypedColumn {
  const digits = max(dates, ({ time }) => time?.fraction.replace(/0+$/, '').length) ?? 0;
  const precision = Math.min(digits, TYPE_LIMITS.fraction);
  const texts = dates.map(({ time }, i) => {
    const fraction = (time?.fraction ?? '').padEnd(precision, '0').slice(0, precision);
    return `${formatDateTime(days[i] ?? '', time)}${fraction && '.'}${fraction}`;
  });
  const notes = [...describeConversion(column, texts)];
  if (dates.some(({ time }) => typeof time?.offsetMinutes === 'number'))
    notes.push('Times that have a time zone are stored in UTC.');
  if (digits > precision) notes.push(`Seconds were cut to ${precision} decimal places.`);
  const type = precision > 0 ? `DATETIME(${precision})` : 'DATETIME';
  return typedColumn(column, type, texts.map(printLiteral), notes);
}

function dateColumn(column: SourceColumn, dates: readonly ParsedDate[], report: Report) {
  const firstYear = chooseFirstYear(column, dates, report);
  if (firstYear === null) return textColumn(column, 'you chose not to read it as dates');
  const days = dates.map((date) => formatDay(date, firstYear) ?? '');
  // February 29 exists in 2000, but not in 1900.
  const invalid = column.values[days.indexOf('')];
  if (invalid) return textColumn(column, `${describeCell(invalid)} is not a valid date`);
  if (dates.some(({ time }) => time !== null)) return dateTimeColumn(column, dates, days);
  return typedColumn(column, 'DATE', days.map(printLiteral), describeConversion(column, days));
}

/**
 * Stores times of day as zero-padded 24-hour text, which sorts correctly. A value such as 3:21 could also be
 * a score, so the column's name or an AM or PM must confirm it.
 */
function timeColumn(column: SourceColumn): TypedColumn | null {
  const times = parseAll(column, parseTime);
  if (!times?.every(({ fraction, offsetMinutes }) => fraction === '' && offsetMinutes === null))
    return null;
  const hasAmPm = column.values.some(({ text }) => /m/i.test(text));
  const isUnpadded = column.values.some(({ text }) => text[1] === ':');
  if (!hasAmPm && !(isUnpadded && TIME_COLUMN.test(column.name))) return null;
  // Seconds are added only if some value has them, because 3:21 could also be minutes and seconds.
  const hasSeconds = column.values.some(({ text }) => /:\d\d:/.test(text));
  if (!hasAmPm && hasSeconds && column.values.some(({ text }) => !/:\d\d:/.test(text))) return null;
  const texts = times.map(({ clock }) => clock.slice(0, hasSeconds ? 8 : 5));
  return typedColumn(column, 'VARCHAR(8)', texts.map(printLiteral), [
    'Redoscope has no TIME type, so times are stored as text that sorts in order.',
    ...describeConversion(column, texts),
  ]);
}

const PERIOD_COLUMN = /month|quarter|period|monat|quartal|\b(?:mois|mes|mese|maand)\b/i;
/** Fewer dates are too often in order by chance. */
const MIN_ORDERED_DATES = 5;
const MAX_GAP_MONTHS = 3;

const monthNumber = ({ year, month }: ParsedDate): number => 12 * Number(year) + month;

function isInOrder(dates: readonly ParsedDate[]): boolean {
  const days = dates.map((date) => 31 * monthNumber(date) + date.day);
  const steps = pairs(days, ascending).filter((step) => step !== 0);
  return steps.length + 1 >= MIN_ORDERED_DATES && new Set(steps).size === 1;
}

/** True for the same day of each month or quarter, unless a few consecutive days are as likely. */
function isMonthly(dates: readonly ParsedDate[], { name }: SourceColumn): boolean {
  const [first] = dates;
  if (!first || dates.some(({ day }) => day !== first.day)) return false;
  const gaps = pairs(sort(new Set(dates.map(monthNumber))), (a, b) => b - a);
  if (gaps.length < 2 || gaps.some((gap) => gap > MAX_GAP_MONTHS)) return false;
  const fillsYear = first.day === 1 && gaps.every((gap) => gap * (gaps.length + 1) === 12);
  return fillsYear || PERIOD_COLUMN.test(name) || dates.some(({ year }) => year !== first.year);
}

/** Scores how much dates look like a time series, which is evidence that they were read correctly. */
const scoreDateSeries = (dates: readonly ParsedDate[], column: SourceColumn): number =>
  Number(isInOrder(dates)) + Number(isMonthly(dates, column));

/** Converts the columns that hold dates or times, and returns null for the others. */
export function readDateColumns(
  columns: readonly SourceColumn[],
  separator: string,
  report: Report,
): readonly (TypedColumn | null)[] {
  // The month comes first mainly in the United States, where dates have no dots and files no
  // semicolons.
  const hasDots = columns.some(({ values }) =>
    /^\d\d?\. ?\d\d?\. ?\d{2,4}\b/.test(values[0]?.text ?? ''),
  );
  const parsed = parseColumns(
    columns,
    {
      id: 'date-order',
      formats: separator === ';' || hasDots ? ['dmy', 'mdy', 'ymd'] : ['mdy', 'dmy', 'ymd'],
      names: { dmy: 'the day first', mdy: 'the month first', ymd: 'the year first' },
      parse: parseDate,
      score: scoreDateSeries,
      print: ({ year, month, day }: ParsedDate) =>
        `${day} ${monthName(month)} ${year.length === 2 ? '’' : ''}${year}`,
    },
    report,
  );
  return columns.map((column, i) =>
    parsed[i] ? dateColumn(column, parsed[i], report) : timeColumn(column),
  );
}
