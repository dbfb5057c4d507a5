import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { QualifiedStepId } from '../articles/verdict.ts';

/** The screen that a guide row opens: a question, a chapter's step, a lab experiment, or a scenario. */
export type GuideLinkTarget =
  | { readonly question: string }
  | { readonly step: QualifiedStepId }
  /** An experiment with its settings, as in `throughput?load=reads`. */
  | { readonly lab: string }
  | {
      /** The id of a preset, or a run that only the guide uses. */
      readonly scenario: string | PositionedRun;
      readonly view?: 'log' | 'spacetime' | 'metrics' | 'compare';
      /**
       * Playback speed in simulated milliseconds per second. Set it if the run would take minutes
       * at the default speed.
       */
      readonly speedMs?: number;
      /** The view's zoom, as in a link. Log needs one to show single records. */
      readonly cam?: string;
      /** Opens the run paused, because its starting position already shows the result. */
      readonly paused?: true;
    };

/** The name of the icon beside a guide row. The first two lines are shared with the questions. */
export type GuideGlyphName =
  | ('copies' | 'write' | 'page' | 'reader' | 'writer' | 'zone')
  | ('repair' | 'growth' | 'row' | 'mysql' | 'odds' | 'three')
  | ('tiers' | 'bars' | 'curve' | 'batch' | 'acks' | 'gap')
  | ('fence' | 'one' | 'rebuilt' | 'tails' | 'versions');

export interface PaperClaim {
  /** The section number in the paper, such as `3.2`. */
  readonly section: string;
  /** A suffix that makes the row's anchor unique. Omitted for the first row of a section. */
  readonly name?: string;
  /** The figures and tables that the run reproduces, such as `Table 1`. */
  readonly exhibits?: readonly string[];
  readonly claim: string;
  /** How the run differs from the paper. */
  readonly caveat?: string;
  readonly glyph: GuideGlyphName;
  readonly target: GuideLinkTarget;
}
