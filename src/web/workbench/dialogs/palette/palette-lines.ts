import { type Findable, isTyped, matchOf } from './palette-score.ts';

/** Something to do or somewhere to go. */
export interface PaletteLine extends Findable {
  /** Unique among all lines. */
  readonly item: string;
  /** What it is, in a word or two: a tool, a question, a view. */
  readonly is: string;
  readonly keys?: string | undefined;
  /** Why it cannot be done now. */
  readonly why?: string | undefined;
  /** It does something to the run: who types half a word and presses Enter does not mean it. */
  readonly acts?: boolean;
  /** How much it counts beside what answers as well, from 0 to 1. */
  readonly weight?: number;
  /** What comes of it is not on the simple stage: all tools take its place. */
  readonly inTools?: boolean;
  /** The keyword or sentence that matched the query, where the name did not. */
  readonly reason?: string | undefined;
  choose(): void;
}

/** What cannot be done now answers a little less well than what can. */
const BLOCKED = 0.98;

/** The lines that match the query, the best first, each with the reason for its match. */
export function rankEntries(typed: string, lines: readonly PaletteLine[]): readonly PaletteLine[] {
  const ranked = lines
    .map((line) => ({ line, ...matchOf(line, typed) }))
    .filter(({ score }) => score > 0)
    .map(({ line, score, reason }) => ({
      line: { ...line, reason },
      score: score * (line.why ? BLOCKED : 1) * (line.weight ?? 1),
      isMeant: !line.acts || isTyped(line, typed),
    }))
    .toSorted((a, b) => Number(b.isMeant) - Number(a.isMeant) || b.score - a.score);
  // Enter runs the first line, which must not be an action that was only half typed.
  return ranked[0]?.isMeant ? ranked.map(({ line }) => line) : [];
}
