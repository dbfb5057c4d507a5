/** Shortens the lines of a list, so that a burst of actions states each fact once. */
import type { AccountEntry } from '../account.ts';
import { sentences } from './facts.ts';

/** The last of several actions says what they share. An empty line leaves it all to the next entry. */
export const listLines = (entries: readonly AccountEntry[]): readonly string[] =>
  entries.map(({ action, tone, clauses }, k) => {
    const next = entries[k + 1];
    const later = action && next?.action && tone !== 'stopped' ? next.clauses : [];
    return sentences(
      ...clauses.filter(({ fact }) => !fact || later.every((each) => each.fact !== fact)),
    );
  });
