/**
 * A column whose MySQL type Redoscope lacks has a similar type, and a check whose name ends in a
 * label for the original. It behaves like the original only in some statements.
 */
import type { Column, Table } from '../statements/table.ts';
import { rejectUnsupported } from './refusal.ts';

/** Describes each label's column, for a refusal. */
const STAND_INS = {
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
} as const;

export type StandIn = keyof typeof STAND_INS;

export function standInOf({ exact, constraints }: Table, column?: Column): StandIn | undefined {
  if (!exact || !constraints) return undefined;
  const labels = constraints.flatMap((each) =>
    'isImplied' in each && each.columns[0] === column?.name ? each.name.replace(/.*_/, '') : [],
  );
  return labels.findLast((label): label is StandIn => Object.hasOwn(STAND_INS, label));
}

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
export const ALL_STAND_INS = Object.keys(STAND_INS) as readonly StandIn[];
