/** Places two bands with the same columns, Aurora's above MySQL's, and a key and a chart below them. */
import type { FailoverModel } from '../../../analysis/failover/model.ts';
import { font } from '../cluster/marks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import { type BrickGrid, fitBricks, pileBounds } from '../drawing/pile.ts';
import type { QuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import type { CanvasFont } from '../theme/fonts.ts';

export interface Metrics {
  readonly isNarrow: boolean;
  /** Scales a length from the design for a laptop. */
  px(designPx: number): number;
  face(designPx: number, weight?: number): CanvasFont;
}

export interface BandLayout {
  readonly box: Rect;
  /** The three parts of the header. */
  readonly title: Rect;
  readonly heading: Rect;
  readonly verdict: Rect;
  readonly writer: Rect;
  readonly storage: Rect;
  readonly target: Rect;
}

export interface NodeLayout {
  readonly box: Rect;
  readonly name: Rect;
  readonly pile: Rect;
  /** The space between the pile and the page. */
  readonly arrow: Rect;
  readonly page: Rect;
}

interface DiskLayout {
  readonly box: Rect;
  readonly pages: Rect;
  readonly figure: Rect;
  /** The space for the largest log, and the part of it that this log takes up. */
  readonly logSpace: Rect;
  readonly log: Rect;
  /** In records. A run starts with the default log, whose size its burst then changes. */
  readonly capacity: number;
}

export interface FailoverLayout extends Metrics {
  readonly aurora: BandLayout;
  readonly mysql: BandLayout;
  readonly nodes: readonly NodeLayout[];
  readonly disk: DiskLayout;
  readonly grid: BrickGrid;
  /** The real redo that a record stands for on both sides, or 0 until MySQL has been simulated. */
  readonly recordBytes: number;
  /** False if the chart of sizes needs all the height. */
  readonly hasBands: boolean;
  readonly key: Rect;
  readonly chart: Rect;
}

const DESIGN = { w: 1_160, h: 620 };
const MIN_TEXT_PX = 12;
const MIN_BAND_ABOVE_SIZES_PX = 100;
const NODE_COUNT = 6;
/** Bricks are sized for a log of this size, so that a smaller log looks smaller. */
const FULL_SIZE_LOG_BYTES = 1e9;

/** The shares of the writer, a gap, storage, a gap and the target. */
const WIDE_COLUMNS = [0.14, 0.075, 0.44, 0.15, 0.195];
const NARROW_COLUMNS = [0.172, 0.045, 0.478, 0.05, 0.255];

function metricsFor({ widthPx, bottomY, narrow }: QuestionViewport): Metrics {
  const scale = clamp(Math.min(widthPx / DESIGN.w, bottomY / DESIGN.h), 0.66, 1.5);
  const px = (designPx: number): number => Math.round(designPx * scale);
  return {
    isNarrow: narrow,
    px,
    face: (designPx, weight) => font(Math.max(MIN_TEXT_PX, px(designPx)), weight),
  };
}

function placeBand(box: Rect, { isNarrow, px }: Metrics): BandLayout {
  const padPx = isNarrow ? 5 : px(12);
  const inner = insetRect(box, padPx, 0);
  const headerPx = clamp(Math.round(box.h * 0.19), 18, px(36));
  const shares = isNarrow ? NARROW_COLUMNS : WIDE_COLUMNS;
  const edge = (k: number): number =>
    Math.round(inner.x + inner.w * shares.slice(0, k).reduce((sum, share) => sum + share, 0));
  const body = (k: number): Rect =>
    rect(edge(k), box.y + headerPx, edge(k + 1) - edge(k), box.h - headerPx - padPx);
  const header = (from: number, to: number): Rect =>
    rect(edge(from) + 2, box.y + 1, edge(to) - edge(from) - 4, headerPx);
  return {
    box,
    title: header(0, 2),
    heading: header(2, 4),
    verdict: header(4, 5),
    writer: body(0),
    storage: body(2),
    target: body(4),
  };
}

/** The width at the left of a storage card that holds its names. Piles start after it on both sides. */
const gutterPx = ({ isNarrow, px }: Metrics): number => (isNarrow ? 24 : Math.max(30, px(40)));

function placeNodes(storage: Rect, metrics: Metrics): readonly NodeLayout[] {
  const { isNarrow, px } = metrics;
  const gapPx = storage.h < 130 ? 2 : px(4);
  const pitchPx = (storage.h + gapPx) / NODE_COUNT;
  return Array.from({ length: NODE_COUNT }, (_, k) => {
    const y = Math.round(storage.y + k * pitchPx);
    const box = rect(storage.x, y, storage.w, Math.round(pitchPx - gapPx));
    const [pileX, pagePx] = [box.x + gutterPx(metrics), isNarrow ? 16 : px(30)];
    const page = rect(right(box) - pagePx - 2, y, pagePx, box.h);
    const arrowPx = isNarrow ? 13 : px(34);
    const arrow = rect(page.x - arrowPx, y, arrowPx, box.h);
    const nameX = box.x + (isNarrow ? 4 : px(10));
    return {
      box,
      name: rect(nameX, y, pileX - nameX, box.h),
      pile: rect(pileX, y + 1, arrow.x - pileX, box.h - 2),
      arrow,
      page,
    };
  });
}

function placeDisk(storage: Rect, metrics: Metrics): Omit<DiskLayout, 'log' | 'capacity'> {
  const { isNarrow, px } = metrics;
  const padPx = isNarrow ? 7 : px(10);
  const x = storage.x + (isNarrow ? padPx : gutterPx(metrics));
  const w = right(storage) - padPx - x;
  const linePx = clamp(Math.round(storage.h * 0.16), 14, px(28));
  const pages = rect(x, storage.y + (storage.h < 90 ? 1 : 4), w, linePx);
  const figure = rect(x, bottom(pages), w, linePx);
  const logPx = bottom(storage) - padPx + 1 - bottom(figure);
  return { box: storage, pages, figure, logSpace: rect(x, bottom(figure), w, Math.max(0, logPx)) };
}

/** The bars of the log's sizes are the subject of their step, so they get more height than a timeline. */
function chartHeightPx({ trials }: FailoverModel, heightPx: number): number {
  return Math.round(trials ? heightPx * 0.4 : clamp(heightPx * 0.23, 68, 200));
}

export function layOutFailover(model: FailoverModel, viewport: QuestionViewport): FailoverLayout {
  const metrics = metricsFor(viewport);
  const { isNarrow, px } = metrics;
  const { widthPx, top, bottomY } = viewport;
  const w = Math.min(widthPx - (isNarrow ? 8 : 24), Math.max(1_400, (bottomY - top) * 2.4));
  const x = Math.round((widthPx - w) / 2);
  const [gapPx, keyPx] = [isNarrow ? 4 : px(8), Math.max(16, px(24))];
  const chartPx = chartHeightPx(model, bottomY - top);
  const bandPx = clamp(Math.floor((bottomY - top - chartPx - keyPx - gapPx) / 2), 40, px(320));
  const aurora = placeBand(rect(x, top, w, bandPx), metrics);
  const mysql = placeBand(rect(x, top + bandPx + gapPx, w, bandPx), metrics);
  const disk = placeDisk(mysql.storage, metrics);
  const key = rect(
    aurora.writer.x,
    bottom(mysql.box),
    right(aurora.target) - aurora.writer.x,
    keyPx,
  );
  const { logBytes = 0, recordBytes = 0 } = model.mysql?.recording ?? {};
  const hasBands = !model.trials || bandPx >= MIN_BAND_ABOVE_SIZES_PX;
  const { logSpace } = disk;
  const maxBytes = Math.max(logBytes, FULL_SIZE_LOG_BYTES);
  const grid = fitBricks(logSpace, recordBytes && Math.ceil(maxBytes / recordBytes));
  // A smaller log keeps the shape of the largest.
  const rows = Math.ceil((logSpace.h / grid.pitchY) * Math.sqrt(logBytes / maxBytes)) || 1;
  const capacity = recordBytes && Math.round(logBytes / recordBytes);
  return {
    ...metrics,
    aurora,
    mysql,
    nodes: placeNodes(aurora.storage, metrics),
    disk: { ...disk, capacity, log: pileBounds(logSpace, grid, capacity, rows) },
    grid,
    recordBytes,
    hasBands,
    key: hasBands ? key : { ...key, y: bottomY - keyPx },
    chart: hasBands
      ? { ...key, y: bottom(key), h: chartPx - 2 }
      : { ...key, y: top, h: bottomY - top - keyPx },
  };
}
