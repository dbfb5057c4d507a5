import { cumsum, sum } from 'd3-array';
import type { LogCopies, LogStretch } from '../../../analysis/log/model.ts';
import { clamp } from '../drawing/geometry.ts';

const PENDING_SHARE = 0.14;
/** The rest is for the label of an action after the latest record. */
const FILLED_SHARE = 0.8;
const ARRIVING_PX = 14;

/** Returns how many stretches a picture has space for. */
export const maxStretchesIn = (widthPx: number): number => clamp(Math.round(widthPx / 50), 12, 24);

/** Widths grow in steps, so that the picture stands still while records are added. */
function weightOf({ own, kind, count, waitUs }: LogStretch, isPhone: boolean): number {
  if (own) return isPhone ? 2.4 : 1.3;
  return kind !== 'records' || waitUs > 0 || (count ?? 0) > 9 ? 1.2 : 0.9;
}

/**
 * Returns the offset of each stretch, and of the end. The durable line keeps its place, and records
 * that are still arriving borrow from the stretch that they will join, so an ordinary write moves nothing.
 */
export function fitStretches({ stretches, stops }: LogCopies, widthPx: number, isPhone: boolean) {
  const settled = stretches.slice(0, stretches.findLastIndex((s) => s.status !== 'pending') + 1);
  const pending = stretches.slice(settled.length);
  const isWaiting = stops.at(-1)?.lastLsn === Infinity || pending.some(({ own }) => own);
  const pendingPx = widthPx * PENDING_SHARE * (isWaiting ? 2.5 : 1);
  const hosts: { weight: number; guests: number }[] = [];
  for (const stretch of settled) {
    const host = hosts.at(-1);
    if (host && !stretch.own && stretch.cells.some(({ arriving }) => arriving)) host.guests++;
    else hosts.push({ weight: weightOf(stretch, isPhone), guests: 0 });
  }
  const unitPx = (widthPx - pendingPx) / sum(hosts, ({ weight }) => weight);
  const widths = hosts.flatMap(({ weight, guests }) => {
    const guestPx = Math.min(ARRIVING_PX, (weight * unitPx) / (2 * guests));
    return [weight * unitPx - guests * guestPx, ...Array<number>(guests).fill(guestPx)];
  });
  const weights = pending.map((stretch) => weightOf(stretch, isPhone));
  return [
    ...cumsum([
      0,
      ...widths,
      ...weights.map((each) => (each * pendingPx * FILLED_SHARE) / sum(weights)),
    ]),
  ];
}
