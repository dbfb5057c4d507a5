import { findHostView, nodeStatus } from '../../../status/components/nodes.ts';
import { tallyAcks } from './ack-tally.ts';
import type { LandingMoment } from './landing-moment.ts';

/** Describes the storage nodes and the current write or read for screen readers. */
export function describeLandingScene(moment: LandingMoment, hosts: readonly string[]): string {
  const { view, page } = moment;
  const nodes = hosts.flatMap((id) => {
    const host = findHostView(view, id);
    return host ? `${id} ${nodeStatus(host).label}` : [];
  });
  const { acked, needed, durable, countsNodes } = tallyAcks(moment);
  const write = durable || countsNodes ? 'is durable' : `has ${acked} of ${needed} acks`;
  const activity = page ? `${page.instance} reads page ${page.page}` : `The latest write ${write}`;
  return `Storage nodes: ${nodes.join(', ')}. ${activity}.`;
}
