/** The captions of a cluster without a writer, and of its other instances. */

import { describeCause, WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Condition } from '../../../status/cluster/condition.ts';
import {
  claimStates,
  currentWriter,
  findInstanceView,
  findRestartingTarget,
  isComingOnline,
  isNodeReachable,
  isNodeRestarting,
  nodeStatus,
  runningReplicas,
} from '../../../status/components/nodes.ts';
import { capitalize, plural, spellCount } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { partsOf } from '../../../text/subject.ts';
import { TAKEOVER, TARGET_RESTART, WRITER_DOWN } from '../library/failover.ts';
import { nameAll } from '../library/repair.ts';
import {
  type ConditionCaption,
  causeAndEffect,
  causeSentence,
  type Diagnosed,
  joinSentences,
  pointAt,
  sentence,
} from './caption-parts.ts';
import { withFacts } from './facts.ts';
import { describeReaders, nameStorage, withReaders } from './readers.ts';

type NoWriter = Condition<'no-writer'>;

export const controlPlaneCaption = (
  result: string,
  instance: string,
  hasWriter = false,
): ConditionCaption => ({
  id: 'cluster.no-failover',
  headline: sentence(`${result}: ${describeCause({ kind: 'control-plane-down', writes: 'wait' })}`),
  detail: 'The control plane chooses the writer, and points clients at it.',
  claim: { isControlPlaneUp: false, hasWriter },
  subject: pointAt('no failover without it', 'service:control', `machine:${instance}`),
});

const replacingCaption = (view: ClusterView, condition: Condition): ConditionCaption => ({
  id: 'cluster.replacing-writer',
  headline: causeSentence(condition),
  detail: 'The old writer can commit only until storage refuses its records.',
  claim: { hasWriter: false },
  subject: pointAt('being replaced', `machine:${view.endpoint.writer}`),
});

const takeoverCaption = (writer: string, isRestart: boolean): ConditionCaption => ({
  ...TAKEOVER.caption({ writer, isRestart }),
  id: isRestart ? 'cluster.writer-restarting' : 'cluster.promoting',
});

/** Returns null unless a failover's target is restarting as the writer. */
export function targetRestartCaption(cluster: Diagnosed, maySuggest = true) {
  const { view, diagnosis } = cluster;
  const target = findRestartingTarget(view);
  if (!target) return null;
  const workload = describeReaders(cluster);
  const { readers } = workload ?? diagnosis;
  const open = view.instances.filter(isNodeReachable).map(({ id }) => id);
  const caption = TARGET_RESTART.caption({
    writer: target.id,
    keepsCache: target.cache.length > 0,
    readers: readers.length > 0 ? (workload?.name ?? nameAll(readers, 'replica')) : null,
    cacheOf:
      diagnosis.reads === 'cached-only' ? nameAll(open, 'replica') || 'the old writer' : null,
    suggestsReplica:
      maySuggest &&
      view.instances.length < 3 &&
      !view.instances.some((each) => each !== target && isComingOnline(each)),
  });
  const { subject, claim } = caption;
  const reads = [...partsOf('machine', readers), 'client', 'messages:read'] as const;
  const parts = readers.length > 0 ? [...subject.parts, ...reads] : subject.parts;
  return {
    ...caption,
    claim: { ...claim, ...(workload && { readers }) },
    subject: { ...subject, parts },
  };
}

export function recoveryCaption(
  view: ClusterView,
  condition: Condition<'recovering'>,
): ConditionCaption {
  const { instance, isRestart, obstacle, writes } = condition;
  if (writes !== 'wait') return replacingCaption(view, condition);
  if (!obstacle) return takeoverCaption(instance, isRestart);
  if (obstacle === 'control-plane') return controlPlaneCaption('no writer', instance);
  const next = findInstanceView(view, view.control.failover?.target ?? null);
  const sequel =
    next && next.id !== instance
      ? `${next.id} is being ${next.isNew ? 'created' : 'promoted'} to replace it.`
      : 'After a timeout, the control plane tries another instance.';
  const isPartitioned = obstacle === 'partition';
  return {
    id: 'cluster.recovery-cut-off',
    headline: causeSentence(condition),
    detail: isPartitioned ? 'A new writer must ask storage where the log ends.' : sequel,
    claim: isPartitioned ? { partitioned: [instance] } : { recovering: instance },
    subject: pointAt('cannot reach enough nodes', `machine:${instance}`),
  };
}

function describeSuccession(
  view: ClusterView,
  { successor, zone, failover }: NoWriter,
  data: string,
): string {
  const next = findInstanceView(view, successor);
  if (!next)
    return joinSentences(
      data,
      'No read replica is available for failover.',
      failover === 'no-zone' && `No instance can be created in AZ ${view.control.recreationZone}.`,
    );
  if (isNodeRestarting(next)) return `${next.id} is starting and will become the writer.`;
  if (view.control.failover?.phase === 'recovering' && !zone)
    return `${data} A failover is under way.`;
  return zone
    ? `Its storage spans three AZs. Failover will promote ${next.id} in AZ ${next.az}.`
    : `${data} Failover begins after a few missed heartbeats.`;
}

function writerAwayCaption({ view, diagnosis }: Diagnosed, condition: NoWriter): ConditionCaption {
  const { writer, state, zone, successor } = condition;
  const down = WRITER_DOWN.caption({ writer, zone });
  const hasData = diagnosis.groups.every(({ servesReads }) => servesReads);
  const instances = view.instances.filter(({ id }) => id === writer);
  return {
    id: 'cluster.writer-away',
    headline: state === 'down' ? down.headline : causeSentence(condition),
    detail: describeSuccession(
      view,
      condition,
      hasData ? down.detail : 'No reachable node has the latest writes.',
    ),
    claim: {
      hasWriter: false,
      ...(state === 'partitioned' ? { partitioned: [writer] } : claimStates(instances)),
      ...(zone && { zoneDown: zone }),
      ...((hasData || view.groups.length === 1) && { hasCurrentSegment: hasData }),
      ...(successor && { notDown: [successor] }),
    },
    subject:
      state === 'partitioned'
        ? { ...down.subject, label: 'running, but partitioned' }
        : down.subject,
  };
}

export function noWriterCaption(cluster: Diagnosed, condition: NoWriter): ConditionCaption {
  const { view } = cluster;
  const { writer, failover, successor, writes } = condition;
  if (writes !== 'wait') return replacingCaption(view, condition);
  const restart = failover === 'target-restart' && targetRestartCaption(cluster);
  if (restart) return restart;
  switch (failover) {
    case 'no-control-plane':
      return controlPlaneCaption('no writer', writer);
    case 'restart':
      return takeoverCaption(writer, true);
    case 'turned-off':
      return {
        id: 'cluster.no-failover',
        headline: 'No writer: automatic failover is off.',
        detail: 'In this run, writes wait until you restart or reconnect the writer, or fail over.',
        claim: { hasWriter: false },
        subject: pointAt('no automatic failover', `machine:${writer}`),
      };
    case 'successor-changed':
      return {
        id: 'cluster.target-changed',
        headline: `${successor} is back and will become the writer.`,
        detail: `It is ready sooner than ${view.control.failover?.target}, which is still being created.`,
        claim: { notDown: successor ? [successor] : [], hasWriter: false },
        subject: pointAt('will become the writer', `machine:${successor}`),
      };
    default:
      return writerAwayCaption(cluster, condition);
  }
}

export function patchCaption(condition: Condition<'patch'>): ConditionCaption {
  const { writer, phase, sessions, held } = condition;
  const details = {
    waiting: `${spellCount(sessions, 'transaction is', 'transactions are')} still open.`,
    'given up': 'End the open transactions, or reduce the load.',
    restarting: `Sessions stay connected. ${sentence(`${spellCount(held, 'statement is', 'statements are')} waiting`)}`,
    done: `${spellCount(sessions, 'session')} stayed connected.`,
  };
  return {
    id: 'cluster.patching',
    headline: causeSentence(condition),
    detail: capitalize(details[phase]),
    claim: phase === 'restarting' ? { unreachable: [writer] } : { writer },
    subject: pointAt('sessions stay connected', `machine:${writer}`),
  };
}

/**
 * The caller checks that writes continue. After a failover, a failed instance may have been the
 * writer, unless the caller sets `wasReplica`.
 */
export function replicaCaption(
  cluster: Diagnosed,
  replica: InstanceView,
  wasReplica = currentWriter(cluster.view)?.id === 'W' || isComingOnline(replica),
): ConditionCaption {
  const [{ view }, { id }, { label }] = [cluster, replica, nodeStatus(replica)];
  const name = wasReplica ? nameInRole('read replica', id) : id === 'W' ? 'the old writer' : id;
  const starting = {
    id: 'cluster.replica-away',
    facts: ['replica-away'] as const,
    ...causeAndEffect(`${name} is ${label}`, WRITE_EFFECTS.commit),
    detail: 'It copies no data, because it reads the same storage as the writer.',
    claim: { ...claimStates([replica]), replica: id, canWrite: true },
    subject: pointAt('not needed for a commit', `machine:${id}`, 'count', 'client'),
  };
  if (isComingOnline(replica))
    return withReaders(cluster, withFacts(starting, `shared with ${id}`));
  const hasOther = runningReplicas(view).some(isNodeReachable);
  const failover = hasOther
    ? 'and another replica is ready for failover'
    : 'but no replica is ready for failover now';
  const away = {
    ...starting,
    detail: `It is not part of the write quorum, ${failover}.`,
    claim: { ...starting.claim, liveInstances: hasOther ? { min: 2 } : 1 },
  };
  const found = wasReplica && describeReaders(cluster, 'its reads');
  if (!found) return withReaders(cluster, away);
  const { readers, isWriter } = found;
  // The writer takes the reads only when every replica is away, so the headline names the others too.
  const alike = view.instances.filter(
    (each) => isWriter && each.id !== 'W' && nodeStatus(each).label === label,
  );
  const names = alike.map((each) => each.id);
  return {
    ...away,
    headline:
      names.length > 1
        ? `${capitalize(nameAll(names, 'replica'))} are ${label}. The writer answers the reads.`
        : `${id} is ${label}. ${found.text}`,
    detail: isWriter
      ? `Writes continue, ${failover}.`
      : `${plural(readers.length, found.name, 'They')} copied no data: every replica reads the same ${nameStorage(view)}. Writes continue.`,
    claim: { ...away.claim, ...claimStates(alike), readers },
    subject: pointAt(
      `reads go to ${found.name}`,
      'client',
      ...partsOf('machine', [id, ...readers]),
      'messages:read',
    ),
  };
}
