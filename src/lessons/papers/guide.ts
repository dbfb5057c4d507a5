/**
 * The guide to the two Aurora papers: every section, figure, and table that Redoscope can simulate,
 * with a link to the run that shows it. `papers.html` is generated from the guide, and the app's
 * search lists its rows.
 *
 * `sigmod-2017.ts` and `sigmod-2018.ts` list each paper's claims (`PaperClaim`), and this file adds
 * an anchor and a link to each. `scripts.ts` holds the runs that no preset covers, and
 * `comparisons.ts` compares Aurora with other systems.
 */

import { DEFAULT_LINK, encodeLink } from '../../scenario/links/link.ts';
import { findPresetRun, opensAtResult } from '../../scenario/preset-run.ts';
import { millis } from '../../sim/engine/time.ts';
import type { GuideLinkTarget, PaperClaim } from './paper-claim.ts';
import { type PaperYear, sectionAnchor } from './papers.ts';
import { SIGMOD_2017_CLAIMS } from './sigmod-2017.ts';
import { SIGMOD_2018_CLAIMS } from './sigmod-2018.ts';

export interface PaperGuideRow extends PaperClaim {
  /** The row's anchor in `papers.html`. */
  readonly id: string;
  readonly paper: PaperYear;
  /** The URL fragment that opens the row's run in the app, such as `#q=row`. */
  readonly fragment: string;
}

function urlFragmentFor(target: GuideLinkTarget): string {
  if ('question' in target) return `#q=${target.question}`;
  if ('step' in target) return `#ch=${target.step}`;
  if ('lab' in target) return encodeLink({ ...DEFAULT_LINK, ui: { view: 'lab', lab: target.lab } });
  const { scenario, view, cam, speedMs, paused } = target;
  const opening = typeof scenario === 'string' ? findPresetRun(scenario) : scenario;
  if (!opening) throw new Error(`There is no scenario "${scenario}".`);
  const ui = {
    ...(view && { view }),
    ...(cam && { cam }),
    ...(speedMs && { rate: millis(speedMs) }),
  };
  const play = !paused && !opensAtResult(opening.run.scenario.id);
  return encodeLink({ ...DEFAULT_LINK, ...opening, play, ui });
}

const buildGuideRows = (
  paper: PaperYear,
  claims: readonly PaperClaim[],
): readonly PaperGuideRow[] =>
  claims.map((claim) => ({
    ...claim,
    id: sectionAnchor(paper, claim.section) + (claim.name ? `-${claim.name}` : ''),
    paper,
    // Computed on demand, because compressing a link is slow and search needs only the link that
    // the user picks.
    get fragment() {
      return urlFragmentFor(claim.target);
    },
  }));

export const PAPER_GUIDE: readonly PaperGuideRow[] = [
  ...buildGuideRows(2017, SIGMOD_2017_CLAIMS),
  ...buildGuideRows(2018, SIGMOD_2018_CLAIMS),
];
