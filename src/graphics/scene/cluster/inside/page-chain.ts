/**
 * Draws a page's redo records as a numbered list, in the order in which a read applies them. It
 * replaces the log and its ribbons where those would lie on top of each other.
 */
import { cumsum, pairs } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { OpenedPage, PageRecord } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, levelLine, rect, right } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { flattenPoints } from '../../drawing/route.ts';
import { drawChevron, drawRecordMark, isDurableIn, redoPen } from '../marks.ts';
import { changeText, drawArrow, type Labels, mono, rowBox, type Sheet } from './parts.ts';

const MAX_RIBBONS = 6;
const HEAD_PX = 18;
const LINE_PX = { min: 17, max: 28 };
const MIN_LINES = 5;
const COLUMN_PX = { min: 90, max: 220 };

interface ChainEntry extends PageRecord {
  readonly box: Rect;
  /** Its LSN, or else its number in the order of the read. */
  readonly label: number;
  readonly isDurable: boolean;
  readonly row: Rect | null;
}

export interface Chain {
  readonly area: Rect;
  readonly entries: readonly ChainEntry[];
  /** The record that is being applied, or else the last one that was. */
  readonly current: ChainEntry | undefined;
}

/** Returns null if each record can have a ribbon to a row of its own. */
export function layoutChain(
  page: OpenedPage,
  log: LogModel,
  built: Sheet,
  area: Rect,
): Chain | null {
  const records = page.records.filter(({ ordinal }) => ordinal > 0);
  const lineIds = records.flatMap(({ lineId, state }) => (state !== 'later' && lineId) || []);
  if (lineIds.length <= MAX_RIBBONS && new Set(lineIds).size === lineIds.length) return null;
  const lines = Math.floor((area.h - HEAD_PX) / LINE_PX.min);
  if (lines < 1) return null;
  const isSplit = lines < Math.min(MIN_LINES, records.length) && area.w >= 2 * COLUMN_PX.min;
  const columns = isSplit ? 2 : 1;
  const count = Math.min(records.length, lines * columns);
  const at = records.findLastIndex(
    ({ lsn, state }) => state === 'applied' || lsn === page.applying?.lsn,
  );
  const first = Math.max(0, at + 1 - count);
  const perColumn = Math.ceil(count / columns);
  const h = Math.min(LINE_PX.max, Math.floor((area.h - HEAD_PX) / perColumn));
  const w = Math.min(COLUMN_PX.max, area.w / columns);
  const entries = records.slice(first, first + count).map((record, k) => ({
    ...record,
    box: rect(
      area.x + Math.floor(k / perColumn) * w,
      area.y + HEAD_PX + (k % perColumn) * h,
      w - 4,
      h - (h > 20 ? 4 : 2),
    ),
    label: log.hidesLsns ? record.ordinal : record.lsn,
    isDurable: isDurableIn(log, record.lsn),
    row: rowBox(built, record.lineId),
  }));
  return { area, entries, current: entries[at - first] };
}

function drawEntry(pen: Pen, name: string, entry: ChainEntry, isSolid: boolean): void {
  const { box, label, text, state, isDurable } = entry;
  const { redo, redoStroke, redoText, onRedo } = redoPen(pen, isDurable).colors;
  const { card, ackTint, muted } = pen.colors;
  const styles = {
    applied: { fill: ackTint },
    merged: { fill: ackTint },
    waiting: { fill: card, stroke: redoStroke },
    later: { fill: card, stroke: muted, dash: [3, 3] },
  };
  drawChevron(pen, name, box, isSolid ? { fill: redo } : styles[state]);
  const face = mono(box.h >= 20 && box.w >= 180 ? 13 : 12, 700);
  const maxWidth = box.w - 13;
  const wordings = [changeText(entry), text].map((change) => `${label}: ${change}`);
  const fill = isSolid ? onRedo : state === 'later' ? muted : redoText;
  pen.label(`${name}-change`, wordings, box.x + 9, center(box).y, { face, fill, maxWidth });
}

function heading({ appliedCount, neededCount, built }: OpenedPage): readonly string[] {
  const count = built
    ? `${appliedCount} of ${neededCount} applied`
    : formatCount(neededCount, 'record');
  return [`this page’s redo log: ${count}`, `redo log: ${count}`, count];
}

function pathToRow({ area, entries, current }: Chain): readonly Point[] {
  if (!current?.row) return [];
  const { box, row } = current;
  // From the first of two columns, the path runs between two lines of the second.
  const isInner = entries.some((other) => other.box.x > box.x);
  const y = isInner ? bottom(box) + 1 : center(box).y;
  const x = right(area) + 4;
  return [...levelLine(right(box), x, y), ...levelLine(x, row.x - 3, center(row).y)];
}

export function drawChain(pen: Pen, labels: Labels, page: OpenedPage, chain: Chain): void {
  const { area, entries, current } = chain;
  const style = { face: font(12, 600), fill: pen.colors.text, within: area };
  labels.put(heading(page), area.x + 2, area.y + HEAD_PX / 2 - 1, style);
  const path = flattenPoints(pathToRow(chain));
  if (path.length > 0)
    drawArrow(pen, 'change-arrow', path, { stroke: pen.colors.ackStroke, width: 2 });
  for (const entry of entries) {
    const name = `${entry.state === 'later' ? 'skipped' : 'lsn'}-${entry.lsn}`;
    drawEntry(pen, name, entry, entry === current);
    labels.reserve(entry.box);
  }
}

/** Draws a copy of the current record on its way to its row. */
export function drawChainMotion(pen: Pen, chain: Chain, progress: number): void {
  const path = pathToRow(chain);
  if (path.length === 0) return;
  const lengths = [0, ...cumsum(pairs(path, (a, b) => Math.hypot(b.x - a.x, b.y - a.y)))];
  const { x, y } = scaleLinear(lengths, path)(progress * Math.max(...lengths));
  drawRecordMark(pen, 'change-carried', 'durable', rect(x, y, 10, 16));
}
