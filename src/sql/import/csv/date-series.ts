import { ascending, pairs, sort } from 'd3-array';
import type { SourceColumn } from './column.ts';
import type { ParsedDate } from './dates.ts';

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
export const scoreDateSeries = (dates: readonly ParsedDate[], column: SourceColumn): number =>
  Number(isInOrder(dates)) + Number(isMonthly(dates, column));
