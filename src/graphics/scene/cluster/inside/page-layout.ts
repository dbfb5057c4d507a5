import type { OpenedPage, PageRecord } from '../../../../analysis/cluster-model/interior-model.ts';
import type { LogModel } from '../../../../analysis/cluster-model/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import type { InteriorFrame } from './frame.ts';
import { placeColumns } from './log-columns.ts';
import { layoutSheet, rowBox } from './parts.ts';

/** A record in the log, with the row that it changes if that row has room. */
export interface Link extends PageRecord {
  readonly x: number;
  readonly row: Rect | null;
}

const EARLIER_PITCH_PX = 18;

/** Places the page's records that are older than the columns in view, to the left of those. */
function placeRecords({ records }: OpenedPage, log: LogModel, frame: InteriorFrame, span: Rect) {
  const lsns = log.lsnsPerColumn === 1 ? log.columns.map(({ lsn }) => lsn) : [];
  const maxCount = Math.floor(span.w / EARLIER_PITCH_PX);
  const shown = records.slice(-maxCount);
  // Each record that needs a place of its own may push another column out of view.
  for (let count = 0; ; count++) {
    const pitch = clamp((span.w - 20) / (count + 3), EARLIER_PITCH_PX, 40);
    const used = count === 0 ? 0 : count * pitch + 10;
    const xs = placeColumns(frame, lsns.length, { x: span.x + used, w: span.w - used });
    const columnX = (lsn: number) => xs[lsns.indexOf(lsn)] ?? null;
    const earlier = shown.filter(({ lsn }) => columnX(lsn) === null);
    if (earlier.length > count) continue;
    const placed = shown.map((record) => ({
      ...record,
      x: columnX(record.lsn) ?? span.x + earlier.indexOf(record) * pitch,
    }));
    return { xs, placed, breakX: earlier.length > 0 ? span.x + used - pitch / 2 - 4 : null };
  }
}

export function layoutPage(page: OpenedPage, log: LogModel, frame: InteriorFrame) {
  const { body } = frame;
  const isShort = body.h < 150;
  const sheetW = clamp(Math.round(body.w * 0.25), 104, 156);
  const memory = { ...body, w: sheetW + 16 };
  const disk = rect(right(memory) + 8, body.y, body.w - memory.w - 8, body.h);
  const headH = isShort ? 20 : 28;
  const markH = body.h < 210 ? 16 : 26;
  const logY = bottom(body) - markH / 2 - (isShort ? 4 : 22);
  const sheetH = logY - markH / 2 - (body.h < 210 ? 2 : 26) - body.y - headH;
  const area = rect(memory.x + 8, body.y + headH, sheetW, sheetH);
  const { lines } = page.built ?? page.stored;
  const removed = page.stored.lines.filter(({ id }) => !lines.some((line) => line.id === id));
  const changedIds = [...page.records.map(({ lineId }) => lineId), page.pinnedLineId];
  const built = layoutSheet(area, [...lines, ...removed], changedIds);
  // A narrow disk has room for the title of the stored version, and for a pinned row.
  const hasStoredRows = disk.w >= sheetW + 190;
  const storedW = hasStoredRows ? sheetW : 104;
  const storedBox = { ...built.box, x: right(disk) - storedW - 8, w: storedW };
  const pinned = page.pinnedLineId === null ? [] : [page.pinnedLineId];
  const narrowH = built.titleH + pinned.length * (built.rowH + 4);
  const stored = hasStoredRows
    ? { ...built, box: storedBox }
    : { ...built, box: { ...storedBox, h: narrowH }, ids: pinned };
  const endX = hasStoredRows ? storedBox.x - 12 : right(disk) - 22;
  const span = rect(disk.x + 24, logY, endX - disk.x - 24, 0);
  const { xs, placed, breakX } = placeRecords(page, log, frame, span);
  // A cache hit does not apply the records that the cached page already has.
  const links: Link[] = placed.map((record) => ({
    ...record,
    row: record.lsn > (page.cacheHitLsn ?? 0) ? rowBox(built, record.lineId) : null,
  }));
  return {
    memory,
    disk,
    headY: body.y + headH / 2 + 1,
    markH,
    logY,
    built,
    stored,
    xs,
    links,
    breakX,
  };
}

export type PageLayout = ReturnType<typeof layoutPage>;
