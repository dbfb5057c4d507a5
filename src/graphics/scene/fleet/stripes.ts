import type { DatabasePages, GroupPages } from '../../../analysis/history/fleet/page-owners.ts';
import type { Pen } from '../drawing/pen.ts';
import { mixColors } from '../theme/color.ts';
import type { SceneColors } from '../theme/scene-colors.ts';

type PageList = DatabasePages['tables'][number]['pages'];

/** From here on a hexagon has room for a stripe a page between its number and its count. */
const LARGE_MIN_RADIUS = 104;
/** From here on there is room above the count, if there are not too many pages. */
const SMALL_MIN_RADIUS = 64;
/** Narrower stripes would run together. */
const MIN_STEP_PX = 2;
const STRIPE_HEIGHT_PX = 7;
/** Width of all stripes, in radii: what is between the sectors at their height. */
const WIDTH_RATIOS = { large: 0.68, small: 0.6 } as const;

/** How the stripes of so many pages find room in a hexagon; null where they find none. */
export function chooseStripeSize(r: number, pages: number): keyof typeof WIDTH_RATIOS | null {
  if (r >= LARGE_MIN_RADIUS) return 'large';
  return r >= SMALL_MIN_RADIUS && (WIDTH_RATIOS.small * r) / pages >= MIN_STEP_PX ? 'small' : null;
}

/** Part of a stripe's height: from the top, in shares of it. */
type StripeSpan = readonly [from: number, to: number];

/** Each database by the shape of its stripes, in the order in which databases came; the fifth is as the first. */
const STRIPE_PATTERNS: readonly (readonly StripeSpan[])[] = [
  [[0, 1]],
  [[0.5, 1]],
  [[0, 0.5]],
  [
    [0, 0.25],
    [0.75, 1],
  ],
];
/** So many databases are told apart by shape; after that the shapes come again. */
export const STRIPE_PATTERN_COUNT = STRIPE_PATTERNS.length;
const SYSTEM_PATTERN: readonly StripeSpan[] = [[0.38, 0.62]];

/** Where stripes stand. */
interface StripeRow {
  readonly x: number;
  readonly y: number;
  /** From one stripe to the next. */
  readonly step: number;
}

/** A stripe for each page of a group, in their order: whose it is by its shape, a gap where it is free. */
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

/** Shape first, tone second. */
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

/** A few stripes of one database, by its number. */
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
