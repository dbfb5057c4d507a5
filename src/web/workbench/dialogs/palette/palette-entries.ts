import { matchesWholeWords, matchQuery, type SearchableItem } from './palette-score.ts';

/** Something to do or somewhere to go. */
export interface PaletteEntry extends SearchableItem {
  /** Unique among all lines. */
  readonly id: string;
  /** What it is, in a word or two: a tool, a question, a view. */
  readonly category: string;
  readonly keys?: string | undefined;
  /** Why it cannot be done now. */
  readonly disabledReason?: string | undefined;
  /** It does something to the run: who types half a word and presses Enter does not mean it. */
  readonly changesRun?: boolean;
  /** How much it counts beside what answers as well, from 0 to 1. */
  readonly weight?: number;
  /** What comes of it is not on the simple stage: all tools take its place. */
  readonly needsWorkbench?: boolean;
  /** The keyword or sentence that matched the query, where the name did not. */
  readonly matchReason?: string | undefined;
  onSelect(): void;
}

/** What cannot be done now answers a little less well than what can. */
const DISABLED_WEIGHT = 0.98;

/** The lines that match the query, the best first, each with the reason for its match. */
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
  // Enter runs the first line, which must not be an action that was only half typed.
  return ranked[0]?.isIntended ? ranked.map(({ entry }) => entry) : [];
}
