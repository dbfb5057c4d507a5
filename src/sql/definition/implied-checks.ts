/**
 * A MySQL type or attribute that Redoscope lacks becomes a wider one with a CHECK, so that the
 * column accepts no value that MySQL refuses.
 */

import type { ColumnDefinition } from '../../sim/database/statements/definition.ts';
import { printIdentifier, printLiteral } from '../../sim/database/statements/print-tokens.ts';
import { type Check, isSameName } from '../../sim/database/statements/table.ts';
import type { Constraint } from './constraint.ts';
import { quoteName } from './token-reader.ts';

const PREFIX = 'redoscope_';

/** The name marks an implied check, so that it stays one when its table is printed and parsed. */
export const isImpliedName = (name: string): boolean => name.startsWith(PREFIX);

/** A rule for a column's values. `condition` receives the column's quoted name. */
export interface ImpliedCheck {
  readonly label: string;
  readonly condition: (column: string) => string;
}

const nameOf = (column: string, label: string): string =>
  `${PREFIX}${column.slice(0, 40)}_${label}`;

export const toCheck = (column: string, { label, condition }: ImpliedCheck): Constraint => ({
  kind: 'CHECK',
  name: nameOf(column, label),
  columns: [],
  expression: condition(quoteName(column)),
});

/** Beyond this many members, the list of a SET's values would be too long. */
const MAX_COMBINED_MEMBERS = 5;

/** Lists the values of a SET as MySQL spells them. A large one gets only its single members. */
function listSetValues(members: readonly string[]): readonly string[] {
  if (members.length > MAX_COMBINED_MEMBERS) return ['', ...members];
  return Array.from({ length: 1 << members.length }, (_, bits) =>
    members.filter((_, i) => (bits >> i) & 1).join(','),
  );
}

/** Beyond this scale, a long DECIMAL loses decimal places. */
export const MAX_KEPT_SCALE = 9;

/** Returns the checks that narrow the stand-in for a MySQL type. The engine recognizes it by them. */
export function checksForType(
  source: string,
  members: readonly string[],
  length?: number,
  scale = 0,
): readonly ImpliedCheck[] {
  const size = length ?? 1;
  const anyOf = (count: number): string => '_'.repeat(Math.min(count, 256));
  const conditions: Readonly<
    Record<string, Readonly<Record<string, ImpliedCheck['condition'] | false>>>
  > = {
    JSON: { json: (column) => `JSON_VALID(${column})` },
    TIME: {
      time: (column) => `TIME(${column}) = ${column}`,
      places: (column) => `${column} LIKE '__:__:__${length ? `.${anyOf(length)}` : ''}'`,
    },
    BINARY: { binary: (column) => `${column} LIKE '${anyOf(size)}'` },
    VARBINARY: {
      varbinary: size <= 255 && ((column) => `${column} NOT LIKE '${anyOf(size + 1)}%'`),
    },
    SPATIAL: { spatial: (column) => `${column} IS NULL` },
    YEAR: { year: (column) => `${column} BETWEEN 1901 AND 2155` },
    BIT: {
      bit: (column) =>
        `${column} BETWEEN 0 AND ${Number.parseInt('1'.repeat(Math.min(size, 53)), 2) || 0}`,
    },
    SET: {
      set: (column) => `${column} IN (${listSetValues(members).map(printLiteral).join(', ')})`,
    },
    DECIMAL: {
      decimal:
        scale > MAX_KEPT_SCALE &&
        ((column) =>
          `${column} > -${integerLimit(size - scale)} AND ${column} < ${integerLimit(size - scale)}`),
    },
    // Only an import makes text of these.
    DIGITS: { digits: (column) => `${column} = ${column} + 0` },
    DATE: { date: (column) => `${column} IS NULL` },
  };
  return Object.entries(conditions[source] ?? {}).flatMap(([label, condition]) =>
    condition ? { label, condition } : [],
  );
}

const integerLimit = (digits: number): string => `1${'0'.repeat(Math.max(0, Math.min(digits, 9)))}`;

/** An import skips a trigger, and adds this check to refuse the writes that would fire it. */
export const triggerCheck = (trigger: string, event: string): Constraint =>
  toCheck(trigger, { label: `on_${event.toLowerCase()}`, condition: () => 'FALSE' });

export const isCheckOfTrigger = ({ name }: Constraint, trigger: string): boolean =>
  EVENTS.some((event) => isSameName(name ?? '', triggerCheck(trigger, event).name ?? ''));

const EVENTS = ['insert', 'update', 'delete'] as const;

/** Completes the sentence “Column … ”, for the label at the end of a check's name. */
const EXPLANATIONS: Readonly<Record<string, string>> = {
  generated: 'is generated, which is not supported in Redoscope',
  needs_value: 'has a default that is not supported in Redoscope: give it a value',
  json: 'is JSON: Redoscope needs valid JSON text',
  places: `is TIME, which Redoscope takes in only one form: write it like '09:30:00', with exactly as many decimal places as its type has`,
  varbinary: 'is VARBINARY: Redoscope needs a value with fewer bytes',
  binary:
    'is BINARY, whose padding is not supported in Redoscope: give it exactly as many bytes as its type has',
  digits:
    'holds long numbers as text: Redoscope needs a whole number of at most 18 digits, without a sign',
  date: 'holds invalid dates as text, and writing it is not supported in Redoscope: leave it out',
  time: `is TIME, which Redoscope takes in only one form: write it like '09:30:00'`,
  set: `is a SET: list its members in their declared order, like 'a,b'. Redoscope takes no other form, and only one member if the SET has more than ${MAX_COMBINED_MEMBERS}`,
  year: 'is YEAR: Redoscope needs a year from 1901 to 2155, with all four digits',
  spatial: 'has a spatial type, whose values are not supported in Redoscope',
};

/** Returns the reason for refusing a row, because MySQL's error for a CHECK would be untrue. */
export function explainImplied({ name, sql, columns }: Check): Pick<Check, 'refusal' | 'on'> {
  const on = EVENTS.find((event) => name.endsWith(`_on_${event}`));
  if (on) {
    const trigger = name.slice(PREFIX.length, name.lastIndexOf('_on_'));
    return {
      on,
      refusal: `This write would fire the trigger ${trigger}, which is not supported in Redoscope. To write without it, use ALTER TABLE … DROP CHECK ${printIdentifier(name)}.`,
    };
  }
  const explanation =
    Object.entries(EXPLANATIONS).find(([label]) => name.endsWith(`_${label}`))?.[1] ??
    `cannot hold this value in Redoscope: its type needs ${sql.slice('CHECK '.length, 1_000)}`;
  return { refusal: `Column ${columns[0]} ${explanation}.` };
}

/** Returns the check for a TIMESTAMP's range. A printed definition keeps the type, so it needs no SQL. */
export function checksOfDefinition({ name: column, type }: ColumnDefinition): readonly Check[] {
  if (type.kind !== 'timestamp') return [];
  const [first, last] = ['1970-01-01 00:00:01', '2038-01-19 03:14:07'];
  const outside = [
    [{ column, is: '<', value: first }],
    [{ column, is: '>=', value: '2038-01-19 03:14:08' }],
  ] as const;
  return [
    {
      kind: 'check',
      name: nameOf(column, '1970_to_2038'),
      sql: '',
      columns: [column],
      refusal: `Column ${column} is TIMESTAMP: Redoscope needs a value from '${first}' to '${last}'.`,
      isImplied: true,
      violatedIf: [{ is: 'any', of: outside }],
    },
  ];
}
