import type { DatabasePages, GroupPages } from '../../../analysis/history/fleet/page-owners.ts';
import type { Pen } from '../drawing/pen.ts';
import { mixColors } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

type PageList = DatabasePages['tables'][number]['pages'];

/**
 * The minimum radius at which one stripe per page fits between the group number and the segment
 * count.
 */
const LARGE_MIN_RADIUS = 104;
/**
 * The minimum radius at which the stripes fit above the segment count, provided that there are not
 * too many pages.
 */
const SMALL_MIN_RADIUS = 64;
/** Narrower stripes would run together. */
const MIN_STEP_PX = 2;
const STRIPE_HEIGHT_PX = 7;
/**
 * The width of the row of stripes as a fraction of the radius. This is the space between the
 * sectors at that height.
 */
const WIDTH_RATIOS = { large: 0.68, small: 0.6 } as const;

/**
 * Returns the stripe size for a hexagon of radius `r` with this many pages, or null if the stripes
 * do not fit.
 */
export function chooseStripeSize(r: number, pages: number): keyof typeof WIDTH_RATIOS | null {
  if (r >= LARGE_MIN_RADIUS) return 'large';
  return r >= SMALL_MIN_RADIUS && (WIDTH_RATIOS.small * r) / pages >= MIN_STEP_PX ? 'small' : null;
}

/** A vertical part of a stripe, as fractions of its height measured from the top. */
type StripeSpan = readonly [from: number, to: number];

/**
 * The stripe shape of each database, in order of creation. The fifth database reuses the first
 * shape.
 */
const STRIPE_PATTERNS: readonly (readonly StripeSpan[])[] = [
  [[0, 1]],
  [[0.5, 1]],
  [[0, 0.5]],
  [
    [0, 0.25],
    [0.75, 1],
  ],
];
/** The number of databases that get distinct stripe shapes before the shapes repeat. */
export const STRIPE_PATTERN_COUNT = STRIPE_PATTERNS.length;
const SYSTEM_PATTERN: readonly StripeSpan[] = [[0.38, 0.62]];

/** The position of a row of stripes. */
interface StripeRow {
  readonly x: number;
  readonly y: number;
  /** The horizontal distance from one stripe to the next. */
  readonly step: number;
}

/**
 * Draws one stripe per page of a group, in page order. The shape identifies the page's owner, and a
 * free page leaves a gap.
 */
export function drawPageStripes(
  pen: Pen,
  pages: GroupPages,
  { x, y, r }: { readonly x: number; readonly y: number; readonly r: number },
  size: keyof typeof WIDTH_RATIOS,
): void {
  const step = (WIDTH_RATIOS[size] * r) / pages.size;
  const row: StripeRow = { x: x - (step * pages.size) / 2, y, step };
  const toOffsets = (all: PageList): PageList => all.map((page) => page - pages.first);
  for (const each of pages.databases) {
    const offsets = each.tables.flatMap(({ pages: tablePages }) => toOffsets(tablePages));
    drawStripeSet(
      pen,
      `pages of ${each.database}`,
      offsets,
      row,
      databaseStripeStyle(each.index, pen.colors),
    );
  }
  const system = toOffsets([...pages.map, ...pages.undo, ...pages.catalogue]);
  drawStripeSet(pen, 'pages of the system', system, row, {
    pieces: SYSTEM_PATTERN,
    fill: pen.colors.faint,
  });
}

interface StripeStyle {
  readonly pieces: readonly StripeSpan[];
  readonly fill: string;
}

/**
 * Returns a database's stripe style. Databases are distinguished mainly by shape, with color as a
 * second cue.
 */
const databaseStripeStyle = (databaseIndex: number, colors: SceneColors): StripeStyle => ({
  pieces: STRIPE_PATTERNS[databaseIndex % STRIPE_PATTERNS.length] ?? [],
  fill:
    [colors.pageText, colors.text, mixColors(colors.pageText, colors.text, 0.5), colors.muted][
      databaseIndex % 4
    ] ?? '',
});

function drawStripeSet(
  pen: Pen,
  name: string,
  offsets: PageList,
  { x, y, step }: StripeRow,
  { pieces, fill }: StripeStyle,
): void {
  const w = (step * 0.72).toFixed(2);
  const d = offsets.flatMap((at) =>
    pieces.map(([from, to]) => {
      const h = ((to - from) * STRIPE_HEIGHT_PX).toFixed(2);
      return `M${(at * step).toFixed(2)} ${(from * STRIPE_HEIGHT_PX).toFixed(2)}h${w}v${h}h-${w}Z`;
    }),
  );
  if (d.length > 0) pen.path(name, 'state', d.join(''), [x, y, 1], { fill });
}

/** Draws three sample stripes of a database, or of the system pages, for the legend. */
export function drawStripeSample(
  pen: Pen,
  databaseIndex: number | 'system',
  x: number,
  y: number,
): void {
  const shape =
    databaseIndex === 'system'
      ? { pieces: SYSTEM_PATTERN, fill: pen.colors.faint }
      : databaseStripeStyle(databaseIndex, pen.colors);
  drawStripeSet(
    pen,
    'stripes',
    [0, 1, 2],
    { x: x - 9, y: y - STRIPE_HEIGHT_PX / 2, step: 6.5 },
    shape,
  );
}
