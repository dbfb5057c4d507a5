/** A write takes 2 ms, between idle times of 50. These functions give it room for a drag to follow it. */
import { sort, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import {
  counterpartOf,
  type FirstRequest,
  firstRequestOf,
} from '../../../analysis/metrics/first-requests.ts';
import { burstLengthUs, isBurst } from '../../../scenario/compare/burst.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { type Axis, axisThrough, endOf, knotsOf } from './knots.ts';

const WRITE_PX = 72;
const MIN_WRITE_PX = 32;
/** One widened write takes at most this share of a narrow strip, and all of them twice as much. */
const MAX_WRITE_SHARE = 0.16;
/** Any other write is drawn over this share of the idle time before it. */
const BORROWED_SHARE = 0.6;
const MIN_BORROWED_PX = 8;
/** The latest burst gains this share of the strip, so that a queue can be seen to grow and to drain. */
const BURST_SHARE = 0.3;
const CRASHED_BURST_SHARE = 0.05;
/** That room covers this many times the burst's own length. */
const BURST_SPANS = 2.5;
/** A request in progress is expected to take at least this long, so its bar grows into its room. */
const EXPECTED_US = 3_000;

interface Span {
  readonly fromUs: Micros;
  readonly toUs: Micros;
  /** Missing for a span of many writes, such as a burst. */
  readonly request?: FirstRequest;
  /** The same write on MySQL. The span covers both, so that their bars are in proportion. */
  readonly counterpart?: FirstRequest | undefined;
}

export interface WidenedSpan extends Span {
  /** The share of the strip that it gains. */
  readonly share: number;
}

export const requestsOf = (spans: readonly WidenedSpan[]): readonly FirstRequest[] =>
  spans.flatMap(({ request }) => request ?? []);

/** A burst is widened like one long write. */
function burstOf({ action }: AccountEntry): Span | undefined {
  const { act, at } = action?.interventions[0] ?? {};
  if (!act || !at || !isBurst(act)) return undefined;
  return { fromUs: at.timeUs, toUs: at.timeUs + Math.round(BURST_SPANS * burstLengthUs(act)) };
}

function requestSpanOf(
  account: Account,
  entry: AccountEntry,
  mysql?: MysqlAccount | null,
): Span | undefined {
  const request = firstRequestOf(account, entry);
  if (!request) return undefined;
  const { fromUs, toUs, isOpen } = request;
  // MySQL's replay must stay to scale, although Aurora already commits beside it.
  const isBesideFailover = mysql?.failovers.some(
    (each) => each.fromUs < toUs && (each.isOpen || fromUs < each.toUs),
  );
  if (isBesideFailover && !request.isOwn) return undefined;
  const counterpart = mysql ? counterpartOf(request, mysql, account.waits.limitUs) : undefined;
  const endUs = Math.max(toUs, isOpen ? fromUs + EXPECTED_US : 0, counterpart?.toUs ?? 0);
  return { fromUs, toUs: endUs, request, counterpart };
}

/** On a slow writer, a write of the workload can still be under way when the user's own begins. */
const hidesOwn = ({ request }: Span, others: Iterable<Span>): boolean =>
  request?.isOwn === false &&
  [...others].some(
    (other) => other.request?.isOwn && other.fromUs < request.toUs && request.fromUs < other.toUs,
  );

/** A failover that cuts a burst short must stay to scale, and needs the room more. */
function widenBurst({ fromUs, toUs }: Span, { failovers }: Account): WidenedSpan {
  const crash = failovers.find((each) => fromUs < each.fromUs && each.fromUs < toUs);
  return { fromUs, toUs: crash?.fromUs ?? toUs, share: crash ? CRASHED_BURST_SHARE : BURST_SHARE };
}

/** Chooses the first request after each action. If room runs out, the latest actions keep theirs. */
export function chooseSpans(
  account: Account | undefined,
  widthPx: number,
  mysql?: MysqlAccount | null,
): readonly WidenedSpan[] {
  if (!account) return [];
  const actions = account.entries.filter(({ action, isAhead }) => action && !isAhead);
  // The room of a write that is yet to come is kept free, so that no mark moves when it does.
  const awaited: Span = { fromUs: actions.at(-1)?.at.timeUs ?? 0, toUs: Infinity };
  const roomPx = 2 * MAX_WRITE_SHARE * widthPx;
  const spans = new Map<string, Span>();
  const latestBurst = actions.findLast(burstOf);
  for (const entry of actions.toReversed()) {
    if (entry === latestBurst || (spans.size + 1) * MIN_WRITE_PX > roomPx) continue;
    const span = burstOf(entry) ?? requestSpanOf(account, entry, mysql) ?? awaited;
    const key = `${span.fromUs} ${span.toUs}`;
    if (!spans.get(key)?.request?.isOwn) spans.set(key, span);
  }
  const shown = [...spans.values()].filter((span) => !hidesOwn(span, spans.values()));
  const share = Math.min(WRITE_PX, roomPx / Math.max(2, shown.length)) / widthPx;
  const burst = latestBurst && burstOf(latestBurst);
  return [
    ...shown.map((each) => ({ ...each, share })),
    ...(burst ? [widenBurst(burst, account)] : []),
  ];
}

/** Widens the writes at the expense of the whole axis. */
export function widenWrites(axis: Axis, writes: readonly WidenedSpan[]): Axis {
  const widened = writes
    .map(({ fromUs, toUs, share }) => ({
      span: [fromUs, Math.min(toUs, endOf(axis))] as const,
      share,
    }))
    .filter(({ span: [fromUs, toUs] }) => fromUs < toUs);
  const gains = widened.map(({ span, share }) =>
    scaleLinear(span.map(axis), [0, share]).clamp(true),
  );
  const knots = knotsOf([...axis.domain(), ...widened.flatMap(({ span }) => span)]);
  const rest = 1 - sum(widened, ({ share }) => share);
  const move = (x: number) => x * rest + sum(gains, (gain) => gain(x));
  return axisThrough(knots.map((us) => [us, move(axis(us))]));
}

/** Widens each write at the expense of the idle time before it, which moves no dot and no mark. */
export function borrowIdleTime(axis: Axis, { commits, failovers }: Account, widthPx: number): Axis {
  const knots = axis.domain();
  const places = new Map(knots.map((us) => [us, axis(us)]));
  // A run can have far more commits than the strip has pixels.
  for (let px = 0; px < widthPx; px += MIN_BORROWED_PX) {
    const us = axis.invert(px / widthPx);
    const index = commits.firstIndex(({ timeUs }) => timeUs >= us);
    const commit = commits.at(index);
    if (!commit) break;
    const { sentUs, timeUs } = commit;
    const idleUs = Math.max(
      commits.at(index - 1)?.timeUs ?? 0,
      knots.findLast((knot) => knot < timeUs) ?? 0,
    );
    // A failover is no idle time, and stays to scale.
    if (failovers.some(({ fromUs, toUs }) => idleUs < toUs && fromUs < timeUs)) continue;
    const width = Math.min(WRITE_PX / widthPx, BORROWED_SHARE * (axis(timeUs) - axis(idleUs)));
    if (width <= Math.max(MIN_BORROWED_PX / widthPx, axis(timeUs) - axis(sentUs))) continue;
    places
      .set(idleUs, axis(idleUs))
      .set(sentUs, axis(timeUs) - width)
      .set(timeUs, axis(timeUs));
  }
  return axisThrough(sort(places, ([us]) => us));
}
