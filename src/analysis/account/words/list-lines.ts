/** Shortens the lines of a list, so that a burst of actions states each fact once. */
import type { AccountEntry } from '../account.ts';
import { detailOf, sentences } from './facts.ts';

/**
 * The last of several actions says what they share. An empty line leaves it all to the next entry.
 * A caveat stands with its first figure, unless the caption above has it in `captionCaveat`.
 */
export function listLines(entries: readonly AccountEntry[], captionCaveat = ''): readonly string[] {
  let stated = captionCaveat;
  return entries.map(({ action, tone, clauses }, k) => {
    const next = entries[k + 1];
    const later = action && next?.action && tone !== 'stopped' ? next.clauses : [];
    const { detail, caveat } = detailOf(
      ...clauses.filter(({ text, fact, isCaveat }) =>
        isCaveat
          ? !stated.includes(sentences(text))
          : !fact || later.every((each) => each.fact !== fact),
      ),
    );
    stated += caveat;
    return detail;
  });
}
