import { formatList, plural, spellCount } from '../../text/format.ts';

/** Formats node names as a subject with its verb: "A1 is", "A1 and B1 are", or "four nodes are". */
export const formatNodesWithVerb = (names: readonly string[]): string =>
  `${names.length > 2 ? spellCount(names.length, 'node') : formatList(names)} ${plural(names.length, 'is', 'are')}`;
