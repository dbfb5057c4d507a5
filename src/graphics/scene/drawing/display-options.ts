import type { Theme } from '../theme/palettes.ts';
import type { LabelDensity } from './labels.ts';
import type { TxnId } from './view-types.ts';

/** 0 every glyph · 1 bundles · 2 a ribbon per edge · 3 lit edges, nothing moves. */
export type DetailLevel = 0 | 1 | 2 | 3;

interface SelectionRef {
  readonly kind: string;
  readonly id: string;
}

/** How a cluster is looked at. Never part of a run. */
export interface DisplayOptions {
  readonly theme: Theme;
  readonly selection: SelectionRef | null;
  readonly hover: SelectionRef | null;
  readonly focusGroup: number | 'all';
  readonly followedTxn: TxnId | null;
  /** The machine or zone that everybody waits for. */
  readonly awaited: string | null;
  /** A page read that is followed: all but its path is dimmed. */
  readonly followedRead: { readonly instance: string; readonly page: number } | null;
  /** What the last event changed, as `changeKeysOf` names it. */
  readonly changed: ReadonlySet<string>;
  /** How long, in simulated time, a change stays lit. */
  readonly highlightUs: number;
  readonly lod: DetailLevel;
  readonly reducedMotion: boolean;
  /** `prefers-contrast: more`: dim to 70 % instead of 45 %. */
  readonly moreContrast: boolean;
  readonly labels: LabelDensity;
  /** How far the dashes of ribbons have run, in pixels of wall time. */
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
/** Shorter hops cannot be followed by eye; shorter than a frame they cannot even be seen. */
const MIN_GLYPH_HOP_MS = 120;
const FRAME_MS = 16;
const HYSTERESIS_FACTOR = 1.2;

/**
 * The level of detail for so many messages in flight, whose typical hop lasts `hopMs` on screen.
 * A finer level than `previous` is taken only with a fifth to spare, so that it does not flicker.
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
