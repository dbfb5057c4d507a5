import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { QualifiedStepId } from '../articles/verdict.ts';

/** What a row of the guide opens in the app. */
export type GuideLinkTarget =
  | { readonly question: string }
  | { readonly step: QualifiedStepId }
  /** An experiment with its settings, as in `throughput?load=reads`. */
  | { readonly lab: string }
  | {
      /** The id of a preset, or a run that only the guide uses. */
      readonly scenario: string | PositionedRun;
      readonly view?: 'log' | 'spacetime' | 'fleet' | 'metrics' | 'compare';
      /** Simulated milliseconds per second, where the default speed would take minutes to make the point. */
      readonly speedMs?: number;
      /** Stays paused, because the opening moment is the result. */
      readonly paused?: true;
    };

/** The small picture beside a row. The first twelve are those of the questions. */
export type GuideGlyphName =
  | ('copies' | 'write' | 'page' | 'reader' | 'writer' | 'zone')
  | ('repair' | 'growth' | 'row' | 'mysql' | 'odds' | 'three')
  | ('tiers' | 'bars' | 'curve' | 'batch' | 'acks' | 'gap')
  | ('fence' | 'one' | 'rebuilt' | 'tails' | 'versions');

/** A claim of one paper, and the run that shows it. */
export interface PaperClaim {
  /** As numbered in the paper: `3.2`. */
  readonly section: string;
  /** Ends the anchor of each row after the first of its section. */
  readonly name?: string;
  /** The figures and tables that the run reproduces: `Table 1`. */
  readonly exhibits?: readonly string[];
  readonly claim: string;
  /** How the run differs from the paper. */
  readonly caveat?: string;
  readonly glyph: GuideGlyphName;
  readonly target: GuideLinkTarget;
}
