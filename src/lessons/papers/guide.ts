/**
 * The guide to the papers: every section, figure and table that Redoscope can run, with the address of its run.
 * `papers.html` is generated from it, and Search lists its rows.
 */

import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { millis } from '../../sim/engine/time.ts';
import type { GuideLinkTarget, PaperClaim } from './paper-claim.ts';
import { type PaperYear, sectionAnchor } from './papers.ts';
import { SIGMOD_2017_CLAIMS } from './sigmod-2017.ts';
import { SIGMOD_2018_CLAIMS } from './sigmod-2018.ts';

export interface PaperGuideRow extends PaperClaim {
  /** Its anchor in `papers.html`. */
  readonly id: string;
  readonly paper: PaperYear;
  /** The app's address for its run, such as `#q=mysql`. */
  readonly fragment: string;
}

function urlFragmentFor(target: GuideLinkTarget): string {
  if ('question' in target) return `#q=${target.question}`;
  if ('step' in target) return `#ch=${target.step}`;
  if ('lab' in target) return encodeLink({ ...DEFAULT_LINK, ui: { view: 'lab', lab: target.lab } });
  const { scenario, view, speedMs, paused } = target;
  const opening = typeof scenario === 'string' ? findPresetRun(scenario) : scenario;
  if (!opening) throw new Error(`There is no scenario "${scenario}".`);
  const ui = { ...(view && { view }), ...(speedMs && { rate: millis(speedMs) }) };
  return encodeLink({ ...DEFAULT_LINK, ...opening, play: !paused, ui });
}

const buildGuideRows = (
  paper: PaperYear,
  claims: readonly PaperClaim[],
): readonly PaperGuideRow[] =>
  claims.map((claim) => ({
    ...claim,
    id: sectionAnchor(paper, claim.section) + (claim.name ? `-${claim.name}` : ''),
    paper,
    // Compressing a link takes time, and Search needs only the one that the user picks.
    get fragment() {
      return urlFragmentFor(claim.target);
    },
  }));

export const PAPER_GUIDE: readonly PaperGuideRow[] = [
  ...buildGuideRows(2017, SIGMOD_2017_CLAIMS),
  ...buildGuideRows(2018, SIGMOD_2018_CLAIMS),
];
