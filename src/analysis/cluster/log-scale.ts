import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { countIssuedLsns } from '../../status/components/issued-lsns.ts';
import { hasManyNodes } from '../../status/components/nodes.ts';

/** The LSN rate is averaged over this much wall-clock time, so that one write is not a load. */
const WINDOW_SECONDS = 2;
/** A first estimate is made this soon after playback starts, if there is a heavy load. */
const MIN_WINDOW_SECONDS = 0.15;
const HEAVY_LOAD_LSNS = 30;
/** The log scrolls by at most about this many columns per second of wall-clock time. */
const MAX_COLUMNS_PER_SECOND = 4;
/** Tiles have no log to scroll, so they follow single writes while one lasts half a second. */
const MAX_FOLLOWING_RATE_US = 2_500;
const LSNS_PER_COLUMN_STEPS = [1, 5, 20, 100, 500, 2_000, 10_000, 50_000];

/**
 * Returns how many LSNs a column must stand for, so that the log scrolls calmly at a playback rate.
 * The scale becomes finer than `previous` only with a margin, so that it does not flicker.
 */
function chooseLsnsPerColumn(lsnsPerUs: number, rateUs: Micros, previous: number): number {
  const stepFor = (margin: number): number =>
    LSNS_PER_COLUMN_STEPS.find(
      (step) => step * MAX_COLUMNS_PER_SECOND >= lsnsPerUs * rateUs * margin,
    ) ?? Math.max(...LSNS_PER_COLUMN_STEPS);
  return stepFor(1) >= previous ? stepFor(1) : Math.min(previous, stepFor(2));
}

const followsOneWrite = (view: ClusterView, rateUs: Micros): boolean =>
  rateUs <= MAX_FOLLOWING_RATE_US && view.groups.length > 1 && hasManyNodes(view);

/** The load is measured anew after a rewind, and for each writer. */
const isComparable = (start: ClusterView, view: ClusterView): boolean =>
  start.timeUs <= view.timeUs && start.volume.epoch === view.volume.epoch && !start.endpoint.moving;

/**
 * Returns a function that chooses `ClusterOptions.lsnsPerColumn` for each frame, from the rate at
 * which the writer has been issuing LSNs. While paused, every record has its own column.
 */
export function createLogScale() {
  let start: ClusterView | null = null;
  let lsnsPerColumn = 1;
  return (view: ClusterView, rateUs: Micros, isPlaying = false): number => {
    if (!isPlaying || followsOneWrite(view, rateUs)) {
      start = null;
      lsnsPerColumn = 1;
      return 1;
    }
    if (!start || !isComparable(start, view)) {
      start = view;
      lsnsPerColumn = 1;
    }
    const [lsns, elapsedUs] = [
      countIssuedLsns(view.volume.ranges, start.volume.allocated, view.volume.allocated),
      view.timeUs - start.timeUs,
    ];
    const isHeavy = lsnsPerColumn === 1 && lsns > HEAVY_LOAD_LSNS;
    if (elapsedUs < rateUs * (isHeavy ? MIN_WINDOW_SECONDS : WINDOW_SECONDS)) return lsnsPerColumn;
    start = view;
    lsnsPerColumn = chooseLsnsPerColumn(lsns / elapsedUs, rateUs, lsnsPerColumn);
    return lsnsPerColumn;
  };
}
