/**
 * Finds glossary terms in captions. Captions remain plain strings because they are also exported,
 * announced to screen readers and returned by the API. Terms are marked only when a caption is
 * displayed.
 */

/** How each term is spelled in a caption, by glossary key. The first match wins, so longer phrases come first. */
const SPELLINGS = {
  SCL: /segment complete LSN(?: \(SCL\))?|SCLs?/,
  PGCL: /protection group complete LSN(?: \(PGCL\))?|PGCLs?/,
  VCL: /volume complete LSN(?: \(VCL\))?|VCL/,
  VDL: /(?:volume )?durable LSN(?: \(VDL\))?|VDL/,
  LSN: /log sequence numbers?(?: \(LSNs?\))?|LSNs?/,
  'redo record': /redo records?/,
  'write quorum': /write quorums?/,
  'read quorum': /read quorums?/,
  'AZ+1': /AZ\+1/,
  AZ: /Availability Zones?(?: \(AZs?\))?|AZs?/,
  node: /storage nodes?/,
  instance: /instances?/,
  segment: /segments?/,
  PG: /protection groups?(?: \(PGs?\))?/,
  acknowledgement: /acknowledgments?(?: \(acks?\))?|acknowledges|acks?/,
  gossip: /gossip(?:s|ing)?/,
  epoch: /epochs?/,
  failover: /failovers?/,
  'replica lag': /replica lag/,
  replica: /read replicas?/,
  'buffer cache': /buffer caches?/,
  'control plane': /control plane/,
  'quorum set': /membership changes?/,
  MTR: /mini-transactions?(?: \(MTRs?\))?/,
  'Multi-AZ': /RDS Multi-AZ/,
  checkpoint: /checkpoints?/,
  binlog: /binlog/,
} as const;

export type CaptionTerm = keyof typeof SPELLINGS;

export const CAPTION_TERMS = Object.keys(SPELLINGS) as readonly CaptionTerm[];

const alternatives = Object.values(SPELLINGS).map(({ source }) => `(${source})`);
const ANY_TERM = new RegExp(`(?<![\\w-])(?:${alternatives.join('|')})(?![\\w-])`, 'gi');

export interface TextPiece<Term = CaptionTerm> {
  readonly text: string;
  readonly term?: Term;
}

/**
 * Splits text at the first occurrence of each term. Terms in `seen` are skipped and new ones are added to it, so the
 * lines of one caption can share a set.
 */
export function splitAtTerms(text: string, seen = new Set<string>()): readonly TextPiece[] {
  const pieces: TextPiece[] = [];
  let end = 0;
  for (const match of text.matchAll(ANY_TERM)) {
    const term = CAPTION_TERMS.find((_, i) => match[i + 1] !== undefined);
    if (!term || seen.has(term)) continue;
    seen.add(term);
    pieces.push({ text: text.slice(end, match.index) }, { text: match[0], term });
    end = match.index + match[0].length;
  }
  return [...pieces, { text: text.slice(end) }].filter((piece) => piece.text !== '');
}
