import { type Findable, isTyped, LOOSE, scoreOf } from './palette-score.ts';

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
  choose(): void;
}

/** What cannot be done now answers a little less well than what can. */
const BLOCKED = 0.98;

/** The lines that answer what was typed, the best first. */
export function answersTo(typed: string, lines: readonly PaletteLine[]): readonly PaletteLine[] {
  const scored = lines
    .map((line) => ({
      line,
      score: scoreOf(line, typed) * (line.why ? BLOCKED : 1) * (line.weight ?? 1),
      isMeant: !line.acts || isTyped(line, typed),
    }))
    .filter(({ score, isMeant }) => score > (isMeant ? 0 : LOOSE))
    .toSorted((a, b) => Number(b.isMeant) - Number(a.isMeant) || b.score - a.score);
  // Where words are found, nobody means letters that happen to stand in the same order.
  const least = scored.some(({ score }) => score > LOOSE) ? LOOSE : 0;
  const kept = scored.filter(({ score }) => score > least);
  // Enter does what comes first.
  return kept[0]?.isMeant ? kept.map(({ line }) => line) : [];
}
