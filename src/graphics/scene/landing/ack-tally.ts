import type { QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import {
  findHostView,
  findInstanceView,
  isNodeReachable,
} from '../../../status/components/nodes.ts';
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

/** Returns the page read, unless its storage node or its instance failed before doing its part. */
export function servedPage({ view, group, page }: LandingMoment): LandingMoment['page'] {
  if (!page) return null;
  const [, , built, returned] = page.stages;
  const host = findHostView(
    view,
    group.segments.find(({ id }) => id === page.segment)?.host ?? null,
  );
  const needed = [!built && host, !returned && findInstanceView(view, page.instance)];
  return needed.every((node) => !node || isNodeReachable(node)) ? page : null;
}

export function tallyAcks(moment: LandingMoment): AckTally {
  if (moment.tally) return moment.tally;
  const { view, group, page, needed } = moment;
  const { meter, healthy, writesOk } = group;
  if (page)
    return {
      slots: [],
      acked: servedPage(moment) ? 1 : 0,
      needed,
      durable: false,
      countsReads: true,
    };
  if (!meter || isMeterStale(meter, moment))
    return { slots: [], acked: 0, needed, durable: false, isIdle: !meter };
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
