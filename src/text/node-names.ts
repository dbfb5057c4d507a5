import { formatList, plural, spellCount } from './format.ts';

/**
 * Matches the name of a storage node, instance or protection group, such as B2, W or PG 1. The name is captured, so
 * `split` returns names at the odd indexes.
 */
export const NODE_NAME = /\b((?:[ABCRW]|PG ?)\d+|W)\b/;

/** Formats node names as a subject with its verb: "A1 is", "A1 and B1 are", or "four nodes are". */
export const formatNodesWithVerb = (names: readonly string[]): string =>
  `${names.length > 2 ? spellCount(names.length, 'node') : formatList(names)} ${plural(names.length, 'is', 'are')}`;
