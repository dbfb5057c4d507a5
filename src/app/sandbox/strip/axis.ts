/**
 * Builds the strip's axis from the run so far. It grows in a few large steps, so that its marks stand
 * still during playback. The part beyond the run's edge stands for time that a seek will simulate.
 */
import { cumsum, max, pairs, sort, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Account } from '../../../analysis/account/account.ts';
import { isRed, piecesOf } from '../../../analysis/account/clients/pieces.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import {
  drawnRepairPhases,
  failoverPeriods,
  MIN_FAILOVER_US,
  scaleFailovers,
} from './failover-axis.ts';
import { type Axis, axisThrough, growTo, knotsOf } from './knots.ts';
import { chooseSpans, type WidenedSpan, widenWrites } from './widen-writes.ts';

/** Actions that are closer than this count as simultaneous. */
const MIN_GAP_US = 2_000;
const MIN_AXIS_US = 20_000;
/** After a long wait, this much time after a new action is still legible. */
const RECENT_US = 250_000;
/** No span is drawn more than this many times as wide as a short gap between actions. */
const MAX_WIDTH_RATIO = 2.5;
const OUTAGE_LABEL_PX = 64;
/** An outage that still lasts gets this width, or this share of a narrow strip. */
const OPEN_OUTAGE_PX = 116;
const OPEN_OUTAGE_SHARE = 0.3;
const MIN_FUTURE_SHARE = 0.02;
/** A new replica's lag falls within half a second, which must not seem due to the next action. */
const CATCH_UP_SHARE = 0.07;
const SQUEEZES = [1, 0.7, 0.5, 0.35, 0.25, 0.15];
const GROWTH_FACTOR = 1.2;
const COMPRESSION_FACTOR = 1.5;
const EVENT_KNOTS = 200;

const gapsOf = (knots: readonly Micros[]): Micros[] => pairs(knots, (from, to) => to - from);

const actionTimesOf = (entries: Account['entries']): Micros[] => [
  ...new Set(entries.flatMap(({ action, at }) => (action ? at.timeUs : []))),
];

/** Draws time to scale, except for spans so long that they would crowd the actions together. */
function compressedAxis(
  accounts: readonly Pick<Account, 'entries' | 'writes' | 'reads'>[],
  edgeUs: Micros,
  widthPx: number,
): Axis {
  const entries = accounts.flatMap((account) => account.entries);
  const outages = accounts
    .flatMap(({ writes, reads }) => [...writes, ...reads])
    .filter(({ kind }) => kind === 'stopped');
  const ended = outages.filter(({ isOpen }) => !isOpen);
  const isInOutage = (us: Micros) => outages.some(({ fromUs, toUs }) => fromUs < us && us <= toUs);
  const knots = knotsOf([
    // A failover at the end of an outage must not be drawn in its middle.
    ...entries.flatMap(({ action, at }) => (action || !isInOutage(at.timeUs) ? at.timeUs : [])),
    ...outages.map(({ fromUs }) => fromUs),
    ...ended.map(({ toUs }) => toUs),
  ]);
  const lastUs = knots.at(-1) ?? 0;
  if (lastUs < MIN_GAP_US)
    return scaleLinear([0, growTo(edgeUs, MIN_AXIS_US, 2)], [0, 1]).clamp(true);

  const actionTimes = knotsOf(actionTimesOf(entries));
  const gaps = sort(gapsOf(actionTimes).filter((us) => us >= MIN_GAP_US));
  const shortGapUs = Math.min(
    gaps[Math.floor(gaps.length / 4)] ?? Infinity,
    max(ended, ({ fromUs, toUs }) => Math.max(MIN_GAP_US, toUs - fromUs)) ?? Infinity,
    growTo(edgeUs - (actionTimes.at(-1) ?? 0), RECENT_US, 8),
  );
  // A width is measured in the time that it would stand for without compression.
  const outageWidth = MAX_WIDTH_RATIO * shortGapUs;
  const spans = pairs(knots);
  const widthsUpTo = (limit: number): number[] =>
    spans.map(([from, to]) => Math.min(to - from, isInOutage(to) ? outageWidth : limit));
  const hasRoomForOutages = (limit: number): boolean => {
    const widths = widthsUpTo(limit);
    const minWidth = ((sum(widths) + limit) * OUTAGE_LABEL_PX) / widthPx;
    return ended.every(
      ({ fromUs, toUs }) =>
        sum(widths.slice(knots.indexOf(fromUs), knots.indexOf(toUs))) >= minWidth,
    );
  };
  // The other spans are compressed further, if that lets every outage hold its label.
  const maxWidth =
    SQUEEZES.map((each) => each * outageWidth).find(hasRoomForOutages) ?? outageWidth;
  const widths = widthsUpTo(maxWidth);
  const pastWidth = sum(widths);
  // The span that is still growing gains room until it is compressed. Then only its own dots move.
  const room = growTo(pastWidth + edgeUs - lastUs, pastWidth * GROWTH_FACTOR, GROWTH_FACTOR);
  const lastWidth = Math.ceil(Math.min(room - pastWidth, Math.max(maxWidth, pastWidth / 5)));
  widths.push(lastWidth);
  knots.push(lastUs + Math.floor(growTo(edgeUs - lastUs, lastWidth, COMPRESSION_FACTOR)));

  const range = [0, ...cumsum(widths)].map((width) => width / (pastWidth + lastWidth));
  return scaleLinear(knots, range).clamp(true);
}

/** Widens the time from `fromUs` to `edgeUs` to `share`. Beside it, all other time is compressed. */
function magnify(axis: Axis, fromUs: Micros, edgeUs: Micros, share: number): Axis {
  const [from, edge] = [axis(fromUs), axis(edgeUs)];
  if (edge <= from || edge - from >= share) return axis;
  const knots = knotsOf([...axis.domain(), fromUs, edgeUs]);
  const nextUs = knots.find((us) => us > edgeUs) ?? edgeUs;
  const future = nextUs > edgeUs ? MIN_FUTURE_SHARE : 0;
  const start = Math.min(from, (1 - share - future) * axis(nextUs));
  const move = (x: number): number => {
    if (x < from) return (x / from) * start;
    return x <= edge
      ? scaleLinear([from, edge], [start, start + share])(x)
      : scaleLinear([edge, 1], [start + share, 1])(x);
  };
  return axisThrough(knots.map((us) => [us, move(axis(us))]));
}

export interface StripAxis {
  readonly axis: Axis;
  readonly spans: readonly WidenedSpan[];
  /** Maps time as if the spans had gained no room, but the rest had still lost it. */
  unwidened(us: Micros): number;
}

/** The first milliseconds of an outage take many seconds to watch, so they get room for a label. */
export function timeAxis(
  accounts: readonly Account[],
  edgeUs: Micros,
  widthPx: number,
  mysql?: MysqlAccount | null,
  failoverUs = MIN_FAILOVER_US,
): StripAxis {
  // Beside MySQL, the strip draws no reads.
  const all = mysql
    ? [
        ...accounts,
        ...[mysql, mysql.original ?? []].flat().map((each) => ({ ...each, entries: [] })),
      ].map((each) => ({ ...each, reads: [] }))
    : accounts;
  const spans = [
    ...chooseSpans(accounts[0], widthPx, mysql),
    ...(mysql?.catchUp ? [{ ...mysql.catchUp, share: CATCH_UP_SHARE }] : []),
  ];
  const rest = 1 - sum(spans, ({ share }) => share);
  const actionTimes = actionTimesOf(accounts.flatMap(({ entries }) => entries));
  const failovers = failoverPeriods(all, edgeUs, drawnRepairPhases(accounts, mysql), actionTimes);
  const compressed = scaleFailovers(
    compressedAxis(all, edgeUs, rest * widthPx),
    failovers,
    actionTimes,
    failoverUs,
    widthPx,
  );
  const axis = widenWrites(compressed, spans);
  const open = all
    .flatMap(({ writes, reads }) => [...piecesOf(writes), ...reads])
    .filter((piece) => piece.isOpen && isRed(piece));
  const share = Math.min(OPEN_OUTAGE_SHARE, OPEN_OUTAGE_PX / widthPx);
  return {
    axis: magnify(
      axis,
      Math.max(max(open, ({ fromUs }) => fromUs) ?? edgeUs, failovers.at(-1)?.toUs ?? 0),
      edgeUs,
      share,
    ),
    spans,
    unwidened: (us) => rest * compressed(us),
  };
}

/** Spaces events evenly, so that a drag can follow a write of 2 ms between long idle times. */
export function eventAxis(
  player: Pick<RunPlayer, 'cachedRange' | 'eventAt'>,
  edgeUs: Micros,
): StripAxis {
  const { from, to } = player.cachedRange();
  const length = growTo(to + 1, 1, 2);
  const countByTime = new Map([[0, 0]]);
  for (let count = 0; count <= to; count += Math.ceil(length / EVENT_KNOTS)) {
    // An event before the cached range would have to be simulated again.
    const timeUs = count >= Math.max(1, from) && player.eventAt(count)?.timeUs;
    if (timeUs) countByTime.set(timeUs, count);
  }
  countByTime.set(Math.max(1, edgeUs), to + 1);
  // Later events are expected at the same average rate.
  countByTime.set(Math.ceil((Math.max(1, edgeUs) * length) / (to + 1)), length);
  const axis = axisThrough([...countByTime].map(([us, count]) => [us, count / length]));
  return { axis, spans: [], unwidened: axis };
}
