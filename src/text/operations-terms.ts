import { type CaptionTerm, splitAtTerms, type TextPiece } from './terms.ts';

/**
 * How the terms that only the incidents use are spelled in a caption, by glossary key. They are
 * separate from `terms.ts`, which is part of the first script.
 */
export const OPERATIONS_SPELLINGS = {
  'connection pool': /\b(?:connection )?pools?\b/i,
  tier: /\b(?:promotion )?tiers?\b/i,
  endpoint: /\bcluster endpoint\b/i,
  'reader endpoint': /\breader endpoint\b/i,
  TTL: /\bTTL\b/,
  'history list': /\bhistory list\b/i,
  'idempotency key': /\bidempotency keys?\b/i,
} as const;

type OperationsTerm = keyof typeof OPERATIONS_SPELLINGS;
type Piece = TextPiece<CaptionTerm | OperationsTerm>;

/** Like `splitAtTerms`, with the operators' terms too. */
export function splitAtOperationsTerms(line: string, seen: Set<string>): readonly Piece[] {
  const split = (text: string): readonly Piece[] => {
    for (const term of Object.keys(OPERATIONS_SPELLINGS) as OperationsTerm[]) {
      const match = seen.has(term) ? null : OPERATIONS_SPELLINGS[term].exec(text);
      if (!match) continue;
      seen.add(term);
      const after = text.slice(match.index + match[0].length);
      return [...split(text.slice(0, match.index)), { text: match[0], term }, ...split(after)];
    }
    return [{ text }];
  };
  return splitAtTerms(line, seen).flatMap((piece) => (piece.term ? piece : split(piece.text)));
}
