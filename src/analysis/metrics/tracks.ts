/**
 * The tracks of the Metrics view, as plain data. They come from the run's account alone, so they cover
 * the whole run, and are the same whenever the view was opened. The time axis is not to scale, so
 * they hold states and durations, and no rates.
 */

import type { Micros } from '../../sim/engine/time.ts';
import { formatSpan } from '../../text/time.ts';
import type { Account } from '../account/account.ts';
import type { Piece } from '../account/clients/pieces.ts';
import type { Period } from '../events/period.ts';
import { describePhase, PHASE_NAMES, phasesOf, withoutUnscaledTime } from '../failover/phases.ts';
import type { PixelOf } from './columns.ts';
import { buildCommitTrack, type CommitTrack } from './commit-time.ts';
import { type CopiesStep, copiesStepsOf } from './copies.ts';
import { describeUntouched, type Lane, lanesOf } from './lanes.ts';
import { TRACK_NAMES } from './moment.ts';
import { outagesOf } from './periods.ts';
import { buildLagTrack, type LagTrack } from './replica-lag.ts';
import { runFiguresOf, summarizeWaits } from './run-figures.ts';

export interface Tracks {
  /** Where the periods that are still open are drawn to. */
  readonly untilUs: Micros;
  readonly names: Readonly<Record<keyof typeof TRACK_NAMES, string>>;
  /** In a `blocked` one, no write could have committed, but none had tried. */
  readonly outages: readonly Piece[];
  /** The phases of the failovers. Their longest label comes first. */
  readonly phases: readonly (Period & { readonly labels: readonly [string, string] })[];
  readonly commits: CommitTrack;
  readonly copies: readonly CopiesStep[];
  /** The number of confirmed commits that are lost at the end of the run. */
  readonly lostCount: number;
  readonly lag: LagTrack;
  readonly lanes: readonly Lane[];
  readonly untouched: string;
  readonly description: string;
}

export function describeRun(account: Account): string {
  const figures = runFiguresOf(account).map(({ label, value }) => `${label}: ${value}.`);
  return `The whole run of ${formatSpan(account.untilUs)}, simulated. ${summarizeWaits(account)} ${figures.join(' ')}`;
}

export function buildTracks(account: Account, untilUs: Micros, pixelOf: PixelOf): Tracks {
  const copies = copiesStepsOf(account);
  const hasGroups = copies.some(({ count }) => count.groupCount > 1);
  return {
    untilUs,
    names: hasGroups ? { ...TRACK_NAMES, copies: 'Copies up, worst group' } : TRACK_NAMES,
    outages: outagesOf(account),
    phases: phasesOf(account)
      .filter(({ kind, isOpen }) => kind !== 'reconnecting' || isOpen)
      .map((each) => ({
        ...each,
        labels: [describePhase(withoutUnscaledTime(each)), PHASE_NAMES[each.kind]],
      })),
    commits: buildCommitTrack(account, untilUs, pixelOf),
    copies,
    lostCount: account.outcomes.lost,
    lag: buildLagTrack(account, untilUs, pixelOf),
    lanes: lanesOf(account),
    untouched: describeUntouched(account),
    description: describeRun(account),
  };
}
