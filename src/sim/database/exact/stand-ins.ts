import { rejectUnsupported } from '../refusal.ts';
import { type Column, type StandIn, standInOf, type Table } from '../statements/table.ts';

/** Describes each label's column, for a refusal. */
const STAND_INS: Readonly<Record<StandIn, string>> = {
  time: 'TIME',
  year: 'YEAR',
  set: 'SET',
  json: 'JSON',
  bit: 'BIT',
  decimal: 'shortened DECIMAL',
  digits: 'numeric',
  date: 'date',
  spatial: 'spatial',
  generated: 'generated',
};

/** Refuses an `operation`, such as “Sorting by”, if the column is one of these stand-ins. */
export function rejectStandIns(
  table: Table,
  column: Column | undefined,
  standIns: readonly StandIn[],
  operation: string,
  suggestion = 'use another column',
): void {
  const standIn = standInOf(table, column);
  if (standIn && standIns.includes(standIn))
    rejectUnsupported(`${operation} the ${STAND_INS[standIn]} column ${column?.name}`, suggestion);
}

/** The stand-ins whose values can only be stored and shown. */
export const OPAQUE: readonly StandIn[] = ['json', 'spatial', 'generated'];
