/** Words a list of entries, so that it states each fact and each caveat once. */
import type { AccountEntry } from '../account.ts';
import { sentences } from './facts.ts';

/** The last of several actions says what they share. An empty line leaves it all to the next entry. */
export const listLines = (entries: readonly AccountEntry[]): readonly string[] =>
  entries.map(({ action, tone, clauses }, k) => {
    const next = entries[k + 1];
    const later = action && next?.action && tone !== 'stopped' ? next.clauses : [];
    return sentences(
      ...clauses.filter(
        ({ fact, isCaveat }) => !isCaveat && (!fact || later.every((each) => each.fact !== fact)),
      ),
    );
  });

/** Returns the sentences that qualify the entries' figures. The lines say only what happened. */
export const caveatsOfEntries = (entries: readonly AccountEntry[]): readonly string[] =>
  entries.flatMap(({ clauses }) =>
    clauses.flatMap((each) => (each.isCaveat ? sentences(each) : [])),
  );
