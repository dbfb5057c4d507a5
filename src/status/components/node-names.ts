import { formatList, plural, spellCount } from '../../text/format.ts';

/** `A1 is`, `A1 and B1 are`, `four nodes are`. */
export const formatNodesWithVerb = (names: readonly string[]): string =>
  `${names.length > 2 ? spellCount(names.length, 'node') : formatList(names)} ${plural(names.length, 'is', 'are')}`;
