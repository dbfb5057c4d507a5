import type { Key } from '../ids.ts';
import { isTextType } from './column-type.ts';
import { printColumnType } from './print-column-type.ts';
import type { Column } from './table.ts';

/**
 * Type checks for volumes of engine version 2, which reject a number for a text column and text for
 * an integer column. Newer versions convert such values; the checks remain so that old runs replay
 * identically. Column types added after version 2 always convert.
 */

/** The maximum VARCHAR length in engine version 2. */
export const LEGACY_MAX_VARCHAR_LENGTH = 255;

/**
 * Returns the error that engine version 2 reports for storing `literal` in the column, or null if
 * it is allowed.
 */
export function validateLegacyValue(column: Column, literal: Key): string | null {
  if (!isTypeMismatch(column, literal)) return null;
  const { name, type } = column;
  return isTextType(type)
    ? `Column ${name} holds text: write the value in quotes, '${literal}'.`
    : `Column ${name} is ${printColumnType(type)}: give it a whole number, not text.`;
}

/**
 * Returns the error that engine version 2 reports for comparing the column with `literal`, or null
 * if it is allowed.
 */
export function validateLegacyComparison(column: Column, literal: Key): string | null {
  if (!isTypeMismatch(column, literal)) return null;
  const { name, type } = column;
  const hint = isTextType(type) ? 'text in quotes' : 'a whole number';
  return `Column ${name} is ${printColumnType(type)}: compare it with ${hint}.`;
}

/**
 * Returns the error that engine version 2 reports for assigning one column to another, or null if
 * it is allowed.
 */
export const validateLegacyColumnCopy = (to: Column, from: Column, name: string): string | null =>
  [to, from].some(({ type }) => type.kind === 'varchar')
    ? `Only numbers can be copied or added: ${to.name} and ${name} must be INT or BIGINT.`
    : null;

function isTypeMismatch({ type }: Column, literal: Key): boolean {
  if (type.kind === 'varchar') return typeof literal === 'number';
  const isInteger = (type.kind === 'int' || type.kind === 'bigint') && !type.unsigned;
  return isInteger && typeof literal === 'string';
}
