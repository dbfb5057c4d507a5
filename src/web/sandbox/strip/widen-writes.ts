/** A write takes 2 ms, between idle times of 50. These functions give it room for a drag to follow it. */
import { sort, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import type { Commit } from '../../../analysis/account/clients/experience.ts';
import { burstLengthUs, isBurst } from '../../../scenario/comparison/burst.ts';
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
/** That room covers this many times the burst's own length. */
const BURST_SPANS = 2.5;

interface FirstWrite {
  readonly sentUs: Micros;
  /** Missing until it commits. Its room is kept free meanwhile, so that no mark moves then. */
  readonly timeUs?: Micros;
}

interface WidenedWrite extends FirstWrite {
  /** The share of the strip that it gains. */
  readonly share: number;
}

/** A burst is widened like one long write. */
function burstOf({ action }: AccountEntry): FirstWrite | undefined {
  const { act, at } = action?.interventions[0] ?? {};
  if (!act || !at || !isBurst(act)) return undefined;
  const lengthUs = Math.round(BURST_SPANS * burstLengthUs(act));
  return { sentUs: at.timeUs, timeUs: at.timeUs + lengthUs };
}

/** A write that an outage holds up is passed over, because the outage has room of its own. */
function firstWriteFrom(account: Account, fromUs: Micros): Commit | undefined {
  const { commits, writes } = account;
  let index = commits.firstIndex(({ timeUs }) => timeUs > fromUs);
  while ((commits.at(index)?.sentUs ?? fromUs) < fromUs) index++;
  const commit = commits.at(index);
  const isHeld =
    commit &&
    writes.some(
      ({ kind, toUs }) => kind === 'stopped' && commit.sentUs < toUs && toUs <= commit.timeUs,
    );
  return isHeld ? firstWriteFrom(account, commit.timeUs) : commit;
}

/** Chooses the first write after each action. If room runs out, the latest actions keep theirs. */
export function chooseFirstWrites(
  account: Account | undefined,
  widthPx: number,
): readonly WidenedWrite[] {
  if (!account) return [];
  const actions = account.entries.filter(({ action, isAhead }) => action && !isAhead);
  const awaited = { sentUs: actions.at(-1)?.at.timeUs ?? 0 };
  const roomPx = 2 * MAX_WRITE_SHARE * widthPx;
  const writes = new Set<FirstWrite>();
  const latestBurst = actions.findLast(burstOf);
  for (const entry of actions.toReversed())
    if (entry !== latestBurst && (writes.size + 1) * MIN_WRITE_PX <= roomPx)
      writes.add(burstOf(entry) ?? firstWriteFrom(account, entry.at.timeUs) ?? awaited);
  const share = Math.min(WRITE_PX, roomPx / Math.max(2, writes.size)) / widthPx;
  const burst = latestBurst && burstOf(latestBurst);
  return [
    ...[...writes].map((each) => ({ ...each, share })),
    ...(burst ? [{ ...burst, share: BURST_SHARE }] : []),
  ];
}

/** Widens the writes at the expense of the whole axis. */
export function widenWrites(axis: Axis, writes: readonly WidenedWrite[]): Axis {
  const widened = writes
    .map(({ sentUs, timeUs = Infinity, share }) => ({
      span: [sentUs, Math.min(timeUs, endOf(axis))] as const,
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
export function borrowIdleTime(axis: Axis, { commits }: Account, widthPx: number): Axis {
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
    const width = Math.min(WRITE_PX / widthPx, BORROWED_SHARE * (axis(timeUs) - axis(idleUs)));
    if (width <= Math.max(MIN_BORROWED_PX / widthPx, axis(timeUs) - axis(sentUs))) continue;
    places
      .set(idleUs, axis(idleUs))
      .set(sentUs, axis(timeUs) - width)
      .set(timeUs, axis(timeUs));
  }
  return axisThrough(sort(places, ([us]) => us));
}
