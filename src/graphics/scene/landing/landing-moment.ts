import type { PageReadLifecycle } from '../../../analysis/history/page-read-lifecycle.ts';
import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { Lsn, Micros } from '../drawing/view-types.ts';
import type { Theme } from '../theme/palettes.ts';

/** What the simple stage shows: one protection group, the newest write to it, and a page when one is asked for. */
export interface LandingMoment {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
  /** How many copies have to answer for a change. */
  readonly needed: number;
  /** The newest write stands still: too few copies are left to answer for it. */
  readonly isStalled: boolean;
  /** The record that somebody wants to know more about. */
  readonly selectedLsn: Lsn | null;
  /** The user is stepping through the write, so the picture also shows its LSNs. */
  readonly stepping?: boolean;
}

export interface LandingDisplayOptions {
  readonly theme: Theme;
  readonly shownUs: Micros;
  /** How much simulated time passes in a second of the screen. */
  readonly rateUs: Micros;
  readonly reducedMotion: boolean;
}
