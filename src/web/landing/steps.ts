import { PAGE_STATIONS, type PageTale } from '../../analysis/history/page-tale.ts';
import { WRITE_STATIONS, type WriteTale } from '../../analysis/history/write-tale.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';

/** The last station that lies before a position; null when there is none. */
export const stationBefore = (tale: WriteTale | PageTale | null, now: Position): Position | null =>
  tale?.passed.findLast((at) => comparePositions(at, now) < 0) ?? null;

/** A write or a page that has passed all its stations. */
export const isOver = (tale: WriteTale | PageTale | null): boolean =>
  tale !== null &&
  tale.passed.length === ('wroteBy' in tale ? PAGE_STATIONS : WRITE_STATIONS).length;
