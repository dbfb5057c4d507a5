import { max } from 'd3-array';
import { TYPE_LIMITS } from '../../../sim/database/statements/column-type.ts';
import { printLiteral } from '../../../sim/database/statements/print-tokens.ts';
import {
  describeConversion,
  type SourceColumn,
  type TypedColumn,
  textColumn,
  typedColumn,
} from './column.ts';
import { formatSerialDate } from './dates.ts';
import { parseColumns } from './formats.ts';
import { type ParsedNumber, parseNumber } from './numbers.ts';
import { describeCell, quoteText, type Report } from './report.ts';

const MAX_DIGITS = TYPE_LIMITS.decimal;
const INTERNATIONAL_PHONE = /^\+[\d ]{9,}$/;
const GROUPED_PHONE = /^\+|^\d+[ .]\d/;
const PHONE_COLUMN = /phone$|phone.?n|^(?:mobile|tel|telefon|fax)$/i;
const VERSION_COLUMN = /(?:^|[ _])(?:version|release|chapter|section)$/i;
const IP_ADDRESS = /^\d{1,3}(?:\.(?:1\d\d|2[0-4]\d|25[0-5])){3}$/;
const DATE_COLUMN = /date|datum|fecha|(?:^|[ _])(?:day|time|at|on|created|updated|start|end)$/i;
/** Serial numbers for the years 1954 to 2064. */
const SERIAL_RANGE = { min: 20_000, max: 60_000 };

const unitOf = (numbers: readonly ParsedNumber[]): string =>
  numbers.find(({ unit }) => unit !== '')?.unit ?? '';

function findReasonForText(column: SourceColumn, numbers: readonly ParsedNumber[]): string | null {
  const unit = unitOf(numbers);
  const isAddresses = column.values.every(({ text }) => IP_ADDRESS.test(text));
  const phonePattern = PHONE_COLUMN.test(column.name) ? GROUPED_PHONE : INTERNATIONAL_PHONE;
  const rules: Readonly<Record<string, (text: string, number: ParsedNumber) => boolean>> = {
    'looks like an IP address': () => isAddresses,
    // As numbers, 1.1 and 1.10 would be equal.
    'looks like a version number': (text) =>
      VERSION_COLUMN.test(column.name) && /\.\d+0$/.test(text),
    'looks like a phone number': (text) => phonePattern.test(text),
    'is too large for a number': (_, number) => !Number.isFinite(Number(number.text)),
    [`has more than ${MAX_DIGITS} digits`]: (text, number) =>
      number.integerDigits > MAX_DIGITS && !/\de/i.test(text),
    // A currency sign is often omitted, but 0.5 among percentages could be 0.5% or 50%.
    [`is not in ${unit}, unlike other values`]: (_, number) =>
      number.unit === '' ? unit === '%' && Number(number.text) !== 0 : number.unit !== unit,
  };
  for (const [reason, applies] of Object.entries(rules)) {
    const cell = column.values.find(({ text }, i) => numbers[i] && applies(text, numbers[i]));
    if (cell) return `${describeCell(cell)} ${reason}`;
  }
  return null;
}

function chooseSerialDates(column: SourceColumn, texts: readonly string[], report: Report) {
  const { name, values } = column;
  const isInRange = (text: string) => +text >= SERIAL_RANGE.min && +text <= SERIAL_RANGE.max;
  if (!values[0] || !DATE_COLUMN.test(name) || !texts.every(isInRange)) return null;
  const hasTime = texts.some((text) => !Number.isInteger(Number(text)));
  const toDate = (text = '') => formatSerialDate(Number(text)).slice(0, hasTime ? undefined : 10);
  const isDates = report.choose(
    `serial-dates-${name}`,
    `In column ${name}, ${describeCell(values[0])} could be a spreadsheet's number for ${toDate(texts[0])}.`,
    [
      {
        value: 'numbers',
        label: 'Read as numbers',
        outcome: 'It was read as a number.',
        result: false,
      },
      { value: 'dates', label: 'Read as dates', outcome: 'It was read as a date.', result: true },
    ],
  );
  if (!isDates) return null;
  const dates = texts.map((text) => toDate(text));
  const notes = describeConversion(column, dates);
  return typedColumn(column, hasTime ? 'DATETIME' : 'DATE', dates.map(printLiteral), notes);
}

function numberColumn(column: SourceColumn, numbers: readonly ParsedNumber[], report: Report) {
  const reason = findReasonForText(column, numbers);
  if (reason !== null) return textColumn(column, reason);
  const texts = numbers.map(({ text }) => text);
  const dates = chooseSerialDates(column, texts, report);
  if (dates) return dates;
  const scale = max(numbers, (number) => number.scale) ?? 0;
  const unit = unitOf(numbers);
  const unitNotes = unit ? [`The sign ${quoteText(unit)} was removed.`] : [];
  if (numbers.some(({ integerDigits }) => integerDigits + scale > MAX_DIGITS)) {
    const doubles = texts.map((text) => String(Number(text)));
    return typedColumn(column, 'DOUBLE', doubles.map(printLiteral), [
      `The values need more than DECIMAL's ${MAX_DIGITS} digits, so they may be rounded.`,
      ...describeConversion(column, doubles),
      ...unitNotes,
    ]);
  }
  const notes = [...describeConversion(column, texts), ...unitNotes];
  return scale === 0
    ? typedColumn(
        column,
        'BIGINT',
        texts.map((text) => String(Number(text))),
        notes,
      )
    : typedColumn(column, `DECIMAL(${MAX_DIGITS}, ${scale})`, texts.map(printLiteral), notes);
}

/** Converts the columns that hold numbers, and returns null for the others. */
export function readNumberColumns(
  columns: readonly SourceColumn[],
  separator: string,
  report: Report,
): readonly (TypedColumn | null)[] {
  const parsed = parseColumns(
    columns,
    {
      id: 'decimal-mark',
      // Spreadsheets separate cells with semicolons in the locales that use a decimal comma.
      formats: separator === ';' ? [',', '.'] : ['.', ','],
      names: { '.': 'a decimal point', ',': 'a decimal comma' },
      parse: parseNumber,
      print: ({ text }: ParsedNumber) => (text.includes('.') ? text.replace(/\.?0+$/, '') : text),
    },
    report,
  );
  return columns.map((column, i) => (parsed[i] ? numberColumn(column, parsed[i], report) : null));
}
