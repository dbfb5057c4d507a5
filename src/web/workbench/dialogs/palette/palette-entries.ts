import type { PageServices } from '../../../kit/hooks/page.ts';
import { matchesWholeWords, matchQuery, type SearchableItem } from './palette-score.ts';

/** An entry in the command palette: a command, an action or a destination. */
export interface PaletteEntry extends SearchableItem {
  /** Unique among all entries. */
  readonly id: string;
  /** The kind of entry in a word or two, such as "command", "question" or "view". */
  readonly category: string;
  readonly keys?: string | undefined;
  /** Why the entry is currently unavailable. */
  readonly disabledReason?: string | undefined;
  /**
   * True if the entry changes the run. It can then rank first only on a whole-word match, so that
   * Enter after a partial word does not trigger it.
   */
  readonly changesRun?: boolean;
  /** A multiplier for the match score, from 0 to 1. Defaults to 1. */
  readonly weight?: number;
  /**
   * True if the effect is not visible on the sandbox, so choosing the entry switches to the
   * workbench.
   */
  readonly needsWorkbench?: boolean;
  /** The keyword or sentence that matched the query, where the name did not. */
  readonly matchReason?: string | undefined;
  onSelect(page: PageServices): void;
}

/** A disabled entry ranks slightly below an enabled entry with the same score. */
const DISABLED_WEIGHT = 0.98;

/** Returns the entries that match the query, best first, each with the reason for its match. */
export function rankEntries(
  query: string,
  entries: readonly PaletteEntry[],
): readonly PaletteEntry[] {
  const ranked = entries
    .map((entry) => ({ entry, ...matchQuery(entry, query) }))
    .filter(({ score }) => score > 0)
    .map(({ entry, score, reason: matchReason }) => ({
      entry: { ...entry, matchReason },
      score: score * (entry.disabledReason ? DISABLED_WEIGHT : 1) * (entry.weight ?? 1),
      isIntended: !entry.changesRun || matchesWholeWords(entry, query),
    }))
    .toSorted((a, b) => Number(b.isIntended) - Number(a.isIntended) || b.score - a.score);
  // Enter runs the first entry, so it must not be an action whose name was only partly typed.
  return ranked[0]?.isIntended ? ranked.map(({ entry }) => entry) : [];
}

/** Keeps the first entry with each ID. */
export const uniqueEntries = (entries: readonly PaletteEntry[]): readonly PaletteEntry[] =>
  entries.filter((entry, i) => entries.findIndex(({ id }) => id === entry.id) === i);

/** Returns the entry with this ID, if there is one, with the reason for offering it. */
export function findEntry(
  entries: readonly PaletteEntry[],
  entryId: string | undefined,
  matchReason: string,
): PaletteEntry | undefined {
  const entry = entries.find(({ id }) => id === entryId);
  return entry && { ...entry, matchReason };
}
