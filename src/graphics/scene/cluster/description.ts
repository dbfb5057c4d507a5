/** Describes the cluster picture for screen readers. */

import type {
  ClientModel,
  ClusterModel,
  InstanceModel,
  LogModel,
  NodeModel,
  QuorumCount,
} from '../../../analysis/cluster/model.ts';
import { formatCount, formatList, plural } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { describeSubject } from '../../../text/subject.ts';
import { describeValues } from './values/describe.ts';

function describeCount(count: QuorumCount): string {
  const { unit, sets, operator, result, group, ackOrder, awaitsWriteQuorum, hasEmptyNode } = count;
  const where = group === null ? '' : ` in group ${group}`;
  const counts = sets.map(({ value, needed, name }) =>
    [needed === null ? value : `${value} of ${needed}`, name].join(' ').trim(),
  );
  const [{ value = 0, needed = 0 } = {}] = sets;
  if (unit === 'nodes up')
    return `${hasEmptyNode ? formatCount(value, 'copy', 'copies') : formatCount(value, 'node')}${where} ${plural(value, 'is', 'are')} up`;
  if (unit === 'replies' && sets.length > 1)
    return `Recovery has ${counts.join(` ${operator} `)} replies${where}`;
  if (unit === 'replies')
    return `Recovery has ${value} ${plural(value, 'reply', 'replies')}${where}; a ${awaitsWriteQuorum ? 'write' : 'read'} quorum needs ${needed}`;
  if (result === 'durable' && ackOrder)
    return `The latest write is durable, with ${formatCount(ackOrder.length, 'ack')}${where}, from ${formatList(ackOrder)}`;
  if (result === 'durable')
    return `The latest write is durable, with ${formatCount(value, 'ack')}${where}`;
  return `The latest write has ${counts.join(` ${operator} `)} acks${where}`;
}

function describeClient({ name, state, request, wordings }: ClientModel): string {
  if (request.lines.length > 0) return `${name}: ${wordings[0]} (${request.lines.join(' ')})`;
  return state === 'waiting' || state === 'failed' ? `${name}: ${wordings[0]}` : '';
}

function describeInstance(
  { role, id, status, load, promotion, pages }: InstanceModel,
  az: string,
): string {
  const restart = `${status} as the writer${pages.length > 0 ? ', with its cache' : ''}`;
  const facts = [promotion ? restart : status, load?.share?.wordings[0], load?.lag?.wordings[0]];
  return `${nameInRole(role, id)} in AZ ${az}: ${facts.filter(Boolean).join(', ')}`;
}

function describeLogOf({ id, marks, scl, wire }: NodeModel, { columns }: LogModel): string {
  const listed = (label: string, ...kinds: string[]): string => {
    const lsns = columns
      .filter((_, k) => kinds.includes(marks?.[k] ?? ''))
      .map(({ lsn }) => String(lsn));
    return lsns.length > 0 ? `${label} ${formatList(lsns)}` : '';
  };
  const facts = [
    scl !== null && `SCL ${scl}`,
    listed('lacks', 'missing'),
    listed('beyond a gap, has', 'beyond gap'),
    listed('annulled', 'annulled', 'truncated'),
    wire === 'acked' && scl !== null && 'counted',
  ].filter(Boolean);
  return facts.length > 0 ? `${id}: ${facts.join(', ')}` : '';
}

/** `storage` replaces the list of storage nodes. */
export function describeCluster(model: ClusterModel, storage?: string): string {
  const { zones, log, count, client, services, replicaOffer } = model;
  const nodes = zones.flatMap((zone) => zone.nodes);
  const sentences = [
    storage ?? `Storage nodes: ${nodes.map(({ id, status }) => `${id} ${status}`).join(', ')}`,
    ...zones.map(({ az, failure }) => failure && `Availability Zone ${az} is ${failure.label}`),
    ...zones.flatMap(({ az, instances }) =>
      instances.map((instance) => describeInstance(instance, az)),
    ),
    replicaOffer &&
      zones.flatMap(({ instances }) => instances).length > 2 &&
      `There are ${replicaOffer.count} possible replicas`,
    client && describeClient(client),
    client?.dns && `DNS resolves the cluster endpoint to ${client.dns.target}`,
    ...describeValues(model),
    ...nodes.map(({ id, stopped }) => stopped && `${id} has ${stopped.missed[0]}`),
    ...nodes.map(({ id, diskNotice }) => diskNotice && `${id}: ${diskNotice.wordings[0]}`),
    ...services.map(({ state, wordings }) => state !== 'idle' && wordings[0]),
    ...nodes.map(({ id, selection }) => selection?.tag && `${id} is ${selection.tag[0]}`),
    ...nodes.map(({ id, rebuild }) => rebuild && `${id} reconstructs page ${rebuild.page}`),
    ...nodes.map(
      ({ id, copied }) =>
        copied !== null && `${id} has rebuilt ${Math.round(copied * 100)}% of a copy`,
    ),
    ...(log.hasAxis
      ? [
          ...log.markers.map(({ wordings: [label] }) => label && `Line at ${label}`),
          ...nodes.map((node) => describeLogOf(node, log)),
        ]
      : []),
    count && describeCount(count),
  ];
  return `${describeSubject(model.subject)} ${sentences.filter(Boolean).join('. ')}.`.trim();
}
