import type { OpenedPage, PageRecord } from '../../../../analysis/cluster/interior-model.ts';
import type { LogModel } from '../../../../analysis/cluster/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import { isDurableIn } from '../marks.ts';
import type { InteriorFrame } from './frame.ts';
import { placeColumns, widthBetween, wordWidth } from './log-columns.ts';
import { layoutChain } from './page-chain.ts';
import { layoutSheet, rowBox } from './parts.ts';

/** A record in the log, with the row that it changes if that row has room. */
export interface Link extends PageRecord {
  readonly x: number;
  readonly isDurable: boolean;
  readonly row: Rect | null;
}

const EARLIER_PITCH_PX = 18;

const hasValue = ({ value }: PageRecord): boolean => value !== undefined;

/** Places the page's records that are older than the columns in view, to the left of those. */
function placeRecords(
  { records, discardedLsn }: OpenedPage,
  log: LogModel,
  frame: InteriorFrame,
  span: Rect,
) {
  const lsns = log.lsnsPerColumn === 1 ? log.columns.map(({ lsn }) => lsn) : [];
  const word = records.find(hasValue);
  const wordPx = word ? wordWidth(frame) : 0;
  const wordColumn = lsns.indexOf(word?.lsn ?? discardedLsn ?? -1);
  const maxCount = Math.floor((span.w - wordPx) / EARLIER_PITCH_PX);
  const shown = records.filter((record, k) => record === word || k >= records.length - maxCount);
  // Each record that needs a place of its own may push another column out of view.
  for (let count = 0; ; count++) {
    const earlier = shown.slice(0, count);
    const wordAt = earlier.findIndex(hasValue);
    const pitch = clamp((span.w - wordPx - 20) / (count + 3), EARLIER_PITCH_PX, 40);
    const extra = wordAt < 0 ? 0 : wordPx / 2 - 8;
    const used = count * pitch + 2 * extra + 10 * Math.sign(count);
    const lastEarlier = earlier.at(-1)?.lsn ?? 0;
    const free = { x: span.x + used, w: span.w - used };
    const xs = placeColumns(frame, lsns.length, free, wordColumn).map((x, k) =>
      (lsns[k] ?? 0) > lastEarlier ? x : null,
    );
    const columnX = (lsn: number) => xs[lsns.indexOf(lsn)] ?? null;
    if (shown.slice(count).some(({ lsn }) => columnX(lsn) === null)) continue;
    const placed = shown.map((record, k) => ({
      ...record,
      x: columnX(record.lsn) ?? span.x + k * pitch + extra * (1 + Math.sign(k - wordAt)),
    }));
    const wordX = placed.find(hasValue)?.x ?? 0;
    const wordW = Math.min(wordPx, widthBetween(xs, wordX));
    return { xs, placed, wordW, breakX: count > 0 ? span.x + used - pitch / 2 - 4 : null };
  }
}

const SMALL_SHEET = { w: 104, rowH: 18 };

function layoutVersions(page: OpenedPage, area: Rect, disk: Rect, hasStoredRows: boolean) {
  const { lines } = page.built ?? page.stored;
  const removed = page.stored.lines.filter(({ id }) => !lines.some((line) => line.id === id));
  const changedIds = page.records.map(({ lineId }) => lineId);
  const ids = page.stored.lines.flatMap(({ id }) => (id === page.pinnedLineId ? id : []));
  const { w, rowH } = SMALL_SHEET;
  const rowsH = hasStoredRows ? 0 : ids.length * (rowH + 4);
  // The rows in memory start below a small stored version, so that no ribbon passes behind it.
  const drop = area.h >= 62 ? rowsH : 0;
  const room = { ...area, y: area.y + drop, h: area.h - drop };
  const built = layoutSheet(room, [...lines, ...removed], changedIds, page.pinnedLineId);
  const stored = hasStoredRows
    ? { ...built, box: { ...built.box, x: disk.x + 8 } }
    : { ...built, box: rect(disk.x + 8, area.y, w, built.titleH + rowsH), rowH, ids };
  return { built, stored };
}

export function layoutPage(page: OpenedPage, log: LogModel, frame: InteriorFrame) {
  const { body } = frame;
  const isShort = body.h < 150;
  const sheetW = clamp(Math.round(body.w * 0.25), 104, 156);
  const disk = { ...body, w: body.w - sheetW - 24 };
  const memory = { ...body, x: right(disk) + 8, w: sheetW + 16 };
  const headH = body.h < 180 ? 20 : 28;
  const markH = body.h < 210 ? 16 : 26;
  const logY = bottom(body) - markH / 2 - (isShort ? 4 : 22);
  const sheetH = logY - markH / 2 - (body.h < 210 ? 2 : 26) - body.y - headH;
  // A narrow disk has room for the title of the stored version, and for a pinned row.
  const hasStoredRows = disk.w >= sheetW + 190;
  const area = rect(memory.x + 8, body.y + headH, sheetW, sheetH);
  const { built, stored } = layoutVersions(page, area, disk, hasStoredRows);
  const startX = hasStoredRows ? right(stored.box) + 8 : disk.x + 10;
  const span = rect(startX + 14, logY, right(disk) - startX - (hasStoredRows ? 36 : 50), 0);
  const { xs, placed, wordW, breakX } = placeRecords(page, log, frame, span);
  // A cache hit does not apply the records that the cached page already has.
  const links: Link[] = placed.map((record) => ({
    ...record,
    isDurable: isDurableIn(log, record.lsn),
    row: record.lsn > (page.cacheHitLsn ?? page.stored.lsn) ? rowBox(built, record.lineId) : null,
  }));
  const top = hasStoredRows ? built.box.y + built.titleH : bottom(stored.box) + 2;
  const list = rect(startX, top, right(disk) - startX - 10, bottom(disk) - top - 2);
  return {
    chain: layoutChain(page, log, built, list),
    hasLsns: !log.hidesLsns,
    memory,
    disk,
    headY: body.y + headH / 2 + 1,
    markH,
    logY,
    /** The left end of the log. */
    startX,
    built,
    stored,
    xs,
    links,
    wordW,
    breakX,
  };
}

export type PageLayout = ReturnType<typeof layoutPage>;
