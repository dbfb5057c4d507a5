import { findHostView, nodeStatus } from '../../../status/components/nodes.ts';
import { servedPage, tallyAcks } from './ack-tally.ts';
import { clientStatus } from './client.ts';
import { instanceRole } from './instances.ts';
import type { LandingMoment } from './landing-moment.ts';
import { zoneFailure } from './zone-labels.ts';

/** Describes the nodes, instances, failed AZs and the current write or read for screen readers. */
export function describeLandingScene(moment: LandingMoment, hosts: readonly string[]): string {
  const { view, page } = moment;
  const nodes = hosts.flatMap((id) => {
    const host = findHostView(view, id);
    return host ? `${id} ${nodeStatus(host).label}` : [];
  });
  const { acked, needed, durable, countsNodes, isIdle } = tallyAcks(moment);
  const write = durable || countsNodes ? 'is durable' : `has ${acked} of ${needed} acks`;
  const writeText = isIdle ? 'The hexagon is their protection group' : `The latest write ${write}`;
  const activity = page
    ? `${page.instance} ${servedPage(moment) ? 'reads' : 'has not received'} page ${page.page}`
    : writeText;
  const instances = view.instances.map(
    (each) => `${instanceRole(view, each)} ${each.id} in AZ ${each.az}: ${nodeStatus(each).label}`,
  );
  const zones = view.zones.flatMap(({ az }) => {
    const failure = zoneFailure(moment, az);
    return failure ? `Availability Zone ${az} is ${failure.label}` : [];
  });
  const { state, labels } = clientStatus(moment);
  const client = state === 'waiting' || state === 'failed' ? [`Client: ${labels[0]}`] : [];
  return `${[`Storage nodes: ${nodes.join(', ')}`, ...zones, ...instances, ...client, activity].join('. ')}.`;
}
