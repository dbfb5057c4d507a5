import type { ListKind } from '../titles.ts';
import type { Cell } from '../values.ts';

/** Some LSNs of one node. `text` has the LSNs alone. */
export interface List extends Cell {
  readonly label: string;
  /** It is undefined if only a title above the list could say what the LSNs are. */
  readonly kind: ListKind | undefined;
  readonly group: Cell | undefined;
}

export const isEmptyList = (text: string): boolean => /^\W*(none|nothing|empty)?\W*$/i.test(text);

/** Writes an SCL such as “1 306” or “1,306” as one number. Other text stays as it is. */
export const withoutDigitGroups = (text: string): string =>
  text.replace(/^(\W*\d\d?(?:[ ,]\d{3})+)(?=\W*$)/, (number) => number.replace(/(?<=\d)[ ,]/g, ''));

export const startsList = (text: string): boolean =>
  /^\W*((lsns?|records?)\W+)?\d/i.test(text) || isEmptyList(text);
