import type { QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import type { AckTally, LandingMoment } from './landing-moment.ts';

export type { AckTally };

/**
 * True if the quorum meter still shows the previous write. The meter follows the last record sent,
 * so it lags until the new write leaves the writer.
 */
const isMeterStale = (
  { lsn, durable }: QuorumMeterView,
  { write, stepping }: LandingMoment,
): boolean =>
  write?.stages.length === 1 &&
  lsn < (write.records[0] ?? Infinity) &&
  (durable || stepping === true);

export function tallyAcks(moment: LandingMoment): AckTally {
  if (moment.tally) return moment.tally;
  const { view, group, page, needed } = moment;
  const { meter, healthy, writesOk } = group;
  if (!meter || page || isMeterStale(meter, moment))
    return { slots: [], acked: 0, needed, durable: false };
  // An ack stays valid after its node fails, but the displayed count must not exceed the number of
  // healthy nodes.
  if (writesOk) return { ...meter, acked: Math.min(meter.acked, healthy) };
  if (meter.durable) return { ...meter, acked: healthy, durable: false, countsNodes: true };
  const slots = meter.slots.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node);
  });
  const acked = Math.min(healthy, slots.filter(({ state }) => state === 'acked').length);
  return { slots, acked, needed, durable: false };
}
