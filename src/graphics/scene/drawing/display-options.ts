import type { Theme } from '../theme/palettes.ts';
import type { LabelDensity } from './labels.ts';
import type { TxnId } from './view-types.ts';

/**
 * How messages are drawn: 0 as individual glyphs, 1 as bundles, 2 as one ribbon per edge, and 3 as
 * highlighted edges with no motion.
 */
export type DetailLevel = 0 | 1 | 2 | 3;

interface SelectionRef {
  readonly kind: string;
  readonly id: string;
}

/** Options that control how a cluster is drawn. They are never part of a run. */
export interface DisplayOptions {
  readonly theme: Theme;
  readonly selection: SelectionRef | null;
  readonly hover: SelectionRef | null;
  readonly focusGroup: number | 'all';
  readonly followedTxn: TxnId | null;
  /**
   * The ID of the node, instance or AZ that must be restored before writes can resume. Its power
   * button is highlighted.
   */
  readonly awaited: string | null;
  /** The page read that the user is following. Everything outside its path is dimmed. */
  readonly followedRead: { readonly instance: string; readonly page: number } | null;
  /** The keys of the entities that the last event changed. See `changeKeysOf`. */
  readonly changed: ReadonlySet<string>;
  /** How long a change stays highlighted, in simulated time. */
  readonly highlightUs: number;
  readonly lod: DetailLevel;
  readonly reducedMotion: boolean;
  /** True under `prefers-contrast: more`. Dimmed items then have 70% opacity instead of 45%. */
  readonly moreContrast: boolean;
  readonly labels: LabelDensity;
  /** The dash offset of ribbons, in pixels. It advances with wall-clock time. */
  readonly dashOffsetPx: number;
}

export const DEFAULT_DISPLAY_OPTIONS: DisplayOptions = {
  theme: 'dark',
  selection: null,
  hover: null,
  focusGroup: 0,
  followedTxn: null,
  awaited: null,
  followedRead: null,
  changed: new Set(),
  highlightUs: 400,
  lod: 0,
  reducedMotion: false,
  moreContrast: false,
  labels: 'usual',
  dashOffsetPx: 0,
};

const MAX_GLYPHS = 60;
const MAX_BUNDLED_MESSAGES = 400;
/**
 * The shortest on-screen duration of a hop for which the user can follow an individual glyph. A hop
 * shorter than `FRAME_MS` is not visible at all.
 */
const MIN_GLYPH_HOP_MS = 120;
const FRAME_MS = 16;
const HYSTERESIS_FACTOR = 1.2;

/**
 * Returns the level of detail for `inFlight` messages whose typical hop lasts `hopMs` on screen. To
 * avoid flicker, switching to a finer level than `previous` requires a 20% margin.
 */
export function chooseDetailLevel(
  inFlight: number,
  hopMs: number,
  reducedMotion: boolean,
  previous: DetailLevel,
): DetailLevel {
  if (reducedMotion) return 3;
  const level = (slack: number): DetailLevel => {
    if (hopMs < FRAME_MS * slack) return 3;
    if (inFlight * slack > MAX_BUNDLED_MESSAGES || hopMs < MIN_GLYPH_HOP_MS * slack) return 2;
    return inFlight * slack > MAX_GLYPHS ? 1 : 0;
  };
  const current = level(1);
  return current >= previous
    ? current
    : (Math.min(previous, level(HYSTERESIS_FACTOR)) as DetailLevel);
}
