/** Gives each failover and each repair a fixed part of the strip, in which time is to scale. */

import { cumsum, pairs, sort, sum } from 'd3-array';
import type { Account } from '../../../analysis/account/account.ts';
import type { Period } from '../../../analysis/events/period.ts';
import { type Phase, phasesOf } from '../../../analysis/failover/phases.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { promotionTimeUs } from '../../../sim/aurora/settings/promotion.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { type Axis, axisThrough, endOf, growTo, knotsOf, NARROW_PX } from './knots.ts';

/** A failover is as wide as this many gaps between actions. Its labels need more of a narrow strip. */
const FAILOVER_GAPS = { wide: 4, narrow: 7 };
const MAX_SHARE = 0.77;
/** The time after the last failover has this share, unless it has actions of its own. */
const TAIL_SHARE = 0.125;
const GROWTH_FACTOR = 1.5;
/** The checks that a failover takes after its timeout, and one for the clients to reconnect. */
const EXTRA_HEARTBEATS = 3;
export const MIN_FAILOVER_US = 20_000;

type System = Pick<Account, 'failovers' | 'writes'>;

/** A failover fills its part of the strip in about this time, so that its phases stand still. */
export function expectedFailoverUs(config: ClusterConfig): Micros {
  const { on, instanceUs, heartbeatUs } = config.detection;
  return on
    ? instanceUs + EXTRA_HEARTBEATS * heartbeatUs + promotionTimeUs(config)
    : MIN_FAILOVER_US;
}

/** The second row goes first to the reads, or to the other run or system. A third would move the picture. */
export const drawnRepairPhases = (
  [account, original]: readonly Account[],
  mysql: unknown,
): readonly Phase[] =>
  original || mysql || account?.reads.length ? [] : (account?.repairPhases ?? []);

/**
 * Returns the times in which any of the systems was failing over, or repairing. A wait for a repair
 * counts only from its last action or failover, because those need room of their own.
 */
export function failoverPeriods(
  systems: readonly System[],
  edgeUs: Micros,
  repairPhases: readonly Phase[] = [],
  actionTimes: readonly Micros[] = [],
): readonly Period[] {
  const periods: Period[] = [];
  const failovers = systems.flatMap(phasesOf);
  const busyTimes = [...actionTimes, ...failovers.map(({ toUs }) => toUs + 1)];
  const repairs = repairPhases.map((phase) => ({
    ...phase,
    fromUs: Math.max(phase.fromUs, ...busyTimes.filter((us) => us < phase.toUs)),
  }));
  for (const phase of sort([...failovers, ...repairs], ({ fromUs }) => fromUs)) {
    const last = (periods.at(-1)?.toUs ?? -1) >= phase.fromUs ? periods.pop() : undefined;
    const isOpen = phase.isOpen || !!last?.isOpen;
    const toUs = Math.max(phase.toUs, last?.toUs ?? 0, isOpen ? edgeUs : 0);
    periods.push({ fromUs: (last ?? phase).fromUs, toUs, isOpen });
  }
  return periods.filter(({ fromUs, toUs, isOpen }) => isOpen || fromUs < toUs);
}

/** The time outside the failovers keeps the proportions that it has on `axis`. */
export function scaleFailovers(
  axis: Axis,
  periods: readonly Period[],
  actionTimes: readonly Micros[],
  expectedUs: Micros,
  widthPx: number,
): Axis {
  const last = periods.at(-1);
  if (!last) return axis;
  const spans = periods.map(({ fromUs, toUs, isOpen }) => ({
    fromUs,
    toUs: isOpen ? fromUs + Math.ceil(growTo(toUs - fromUs, expectedUs, GROWTH_FACTOR)) : toUs,
  }));
  const tailUs = spans.at(-1)?.toUs ?? 0;
  const isOutside = (us: Micros) => spans.every(({ fromUs, toUs }) => us < fromUs || us > toUs);
  const knots = knotsOf([
    ...axis.domain().filter(isOutside),
    ...spans.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    endOf(axis) > tailUs ? 0 : tailUs + expectedUs,
  ]);
  const actions = actionTimes.filter(isOutside);
  const hasTail = actions.every((us) => us < tailUs);
  const parts = pairs(knots, (from, to) => {
    const isFailover = spans.some(({ fromUs }) => fromUs === from);
    const kind = isFailover ? 'failover' : hasTail && from >= tailUs ? 'tail' : 'other';
    return { kind, width: isFailover ? 1 : axis(to) - axis(from) || Number.EPSILON } as const;
  });
  const gaps = FAILOVER_GAPS[widthPx < NARROW_PX ? 'narrow' : 'wide'] * spans.length;
  const failover = Math.min(MAX_SHARE, gaps / (gaps + actions.length + 2));
  const tail = hasTail ? TAIL_SHARE : 0;
  const shares = { failover, tail, other: 1 - failover - tail };
  const widthOf = (kind: string) => sum(parts, (each) => (each.kind === kind ? each.width : 0));
  const ends = cumsum(parts, ({ kind, width }) => (shares[kind] * width) / widthOf(kind));
  return axisThrough(knots.map((us, k) => [us, (ends[k - 1] ?? 0) / (ends.at(-1) ?? 1)]));
}
