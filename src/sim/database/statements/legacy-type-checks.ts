import type { Key } from '../ids.ts';
import { isTextType } from './column-type.ts';
import { printColumnType } from './print-column-type.ts';
import type { Column } from './table.ts';

/**
 * What volumes of engine 2 refuse, where those of today convert: a number for text, text for a number. Their
 * runs go on as they went. Types that came later always convert.
 */

/** The longest VARCHAR there. */
export const LEGACY_MAX_VARCHAR_LENGTH = 255;

/** Why such a volume does not keep a value, or null when it may. */
export function validateLegacyValue(column: Column, literal: Key): string | null {
  if (!isTypeMismatch(column, literal)) return null;
  const { name, type } = column;
  return isTextType(type)
    ? `Column ${name} holds text: write the value in quotes, '${literal}'.`
    : `Column ${name} is ${printColumnType(type)}: give it a whole number, not text.`;
}

/** Why it compares nothing with a value, or null when it may. */
export function validateLegacyComparison(column: Column, literal: Key): string | null {
  if (!isTypeMismatch(column, literal)) return null;
  const { name, type } = column;
  const hint = isTextType(type) ? 'text in quotes' : 'a whole number';
  return `Column ${name} is ${printColumnType(type)}: compare it with ${hint}.`;
}

/** Why it does not copy from one column to another, or null when it may. */
export const validateLegacyColumnCopy = (to: Column, from: Column, name: string): string | null =>
  [to, from].some(({ type }) => type.kind === 'varchar')
    ? `Only numbers can be copied or added: ${to.name} and ${name} must be INT or BIGINT.`
    : null;

function isTypeMismatch({ type }: Column, literal: Key): boolean {
  if (type.kind === 'varchar') return typeof literal === 'number';
  const isInteger = (type.kind === 'int' || type.kind === 'bigint') && !type.unsigned;
  return isInteger && typeof literal === 'string';
}
