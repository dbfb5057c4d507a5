/** Works out what the input leaves open about a cluster, and says what the drills assume instead. */
import { DEFAULT_TIER } from '../../../sim/aurora/settings/deployment.ts';
import { formatList } from '../../../text/format.ts';
import { INPUT_GAPS, type InputGap, type InstanceNamer, instanceIdAt } from '../cluster.ts';
import type { InstanceEntry } from './entries.ts';
import type { JoinedCluster } from './join-entries.ts';
import { hasUnknownClass } from './size-instances.ts';
import { classifyStatus } from './statuses.ts';

export const isLost = ({ status }: InstanceEntry): boolean => classifyStatus(status) === 'lost';

const isUnavailable = ({ status }: Pick<InstanceEntry, 'status'>): boolean =>
  status !== null && classifyStatus(status) !== 'working';

/** Terraform never records a status, so the report judges what it declares. */
const lacksStatus = ({ status, source }: InstanceEntry): boolean =>
  status === null && source === null;

const hasNoWriter = ({ instances }: JoinedCluster): boolean =>
  instances.every(({ isWriter }) => isWriter === false);

const isLosingWriter = ({ instances }: JoinedCluster): boolean =>
  instances.some((each) => each.isWriter && isLost(each));

const isUnnamed = ({ identifier, members }: JoinedCluster): boolean =>
  identifier === null && members !== 'listed';

const isUngrouped = (cluster: JoinedCluster): boolean =>
  isUnnamed(cluster) || cluster.instances.some(({ isClusterInferred }) => isClusterInferred);

/** Returns the instances that the input shows to be working members of the cluster. */
export const listConfirmed = (cluster: JoinedCluster): readonly InstanceEntry[] =>
  cluster.hasMemberConflicts || isUngrouped(cluster) || isUnavailable(cluster)
    ? []
    : cluster.instances.filter((each) => !lacksStatus(each) && !isUnavailable(each));

export function listGaps(
  cluster: JoinedCluster,
  simulated: readonly InstanceEntry[],
): readonly InputGap[] {
  const applies: Record<InputGap, boolean> = {
    conflict: cluster.hasConflicts || cluster.hasMemberConflicts,
    plan: simulated.some(({ source }) => source === 'plan'),
    unsettled:
      [cluster, ...simulated].some(isUnavailable) ||
      (isLosingWriter(cluster) && simulated.length > 1),
    'no-status': simulated.some(lacksStatus),
    ungrouped: isUngrouped(cluster),
    'no-writer': hasNoWriter(cluster),
    'unknown-class': simulated.some(hasUnknownClass),
  };
  return INPUT_GAPS.filter((gap) => applies[gap]);
}

const describeAvailability = (cluster: JoinedCluster): readonly string[] =>
  [
    cluster.status !== null &&
      cluster.status !== 'available' &&
      `The cluster has the status "${cluster.status}". The drills assume that it is available.`,
    cluster.instances.some(({ status, source }) => status === null && source !== null) &&
      'Terraform does not record whether instances are running. The report judges the topology that it declares.',
    cluster.instances.some((each) => lacksStatus(each) && each.instanceClass !== null) &&
      'The input does not have the status of every instance. The drills assume that they are available.',
  ].filter((text) => text !== false);

export function describeCluster(cluster: JoinedCluster): readonly string[] {
  const hasOnlyInstances =
    cluster.members !== 'listed' &&
    cluster.instances.every(({ isWriter, source }) => isWriter === null && source === null);
  const sentences = [
    ...describeAvailability(cluster),
    cluster.instances.some(({ isClusterInferred }) => isClusterInferred) &&
      "The plan does not state every instance's cluster. The report matches them by engine, module, and count or for_each key.",
    hasOnlyInstances &&
      !cluster.isExcerpt &&
      "The input does not list the cluster's members. The report assumes that the list of instances was not filtered.",
    isUnnamed(cluster) &&
      'The input does not name the cluster. The report assumes that all instances belong to one.',
    cluster.engine === null &&
      'The input does not name the engine. The drills assume Aurora MySQL.',
    cluster.engine === 'aurora-postgresql' &&
      'The drills simulate Aurora MySQL. Aurora PostgreSQL has the same storage and promotion rules, but its errors, caches and timing differ.',
    cluster.isGlobal &&
      'The cluster belongs to a global database. The drills simulate this region only, as the primary.',
    cluster.hasConflicts &&
      'The cluster or an instance appears more than once with different values, so those values count as unknown.',
    cluster.hasMemberConflicts &&
      'The inputs disagree on which instances the cluster has. The drills include all of them.',
    cluster.isExcerpt &&
      'The input is an excerpt, so the cluster may have more instances. No finding depends on their number or zones.',
  ];
  return sentences.filter((text) => text !== false);
}

export function describeStatuses(
  all: readonly InstanceEntry[],
  simulated: readonly InstanceEntry[],
  nameOf: InstanceNamer,
): readonly string[] {
  return all.flatMap((instance) => {
    const { status } = instance;
    if (status === null || status === 'available') return [];
    const index = simulated.indexOf(instance);
    const subject = instance.isWriter ? 'The current writer' : 'A reader';
    const state =
      instance.source === 'plan' && status === 'deleting'
        ? 'is deleted by the plan'
        : `has the status "${status}"`;
    return index < 0
      ? `${subject} ${state}, so the drills leave it out.`
      : `${nameOf(instanceIdAt(index))} has the status "${status}". The drills assume that it is available.`;
  });
}

export function describeRoles(
  cluster: JoinedCluster,
  [writer, ...readers]: readonly InstanceEntry[],
  nameOf: InstanceNamer,
): readonly string[] {
  const untiered = readers.flatMap(({ tier }, i) =>
    tier === null ? [nameOf(instanceIdAt(i + 1))] : [],
  );
  const consequence = 'and no finding checks which reader is first in line';
  const writerName = nameOf(instanceIdAt(0));
  const unknownWriter = hasNoWriter(cluster)
    ? `The cluster has no writer, as in a secondary region of a global database. The drills assume that ${writerName} is the writer`
    : `The input does not say which instance ${isLosingWriter(cluster) ? 'will be' : 'is'} the writer. The drills assume that it is ${writerName}`;
  const sentences = [
    !writer?.isWriter &&
      (readers.length > 0 || hasNoWriter(cluster)) &&
      `${unknownWriter}, ${consequence}.`,
    untiered.length > 0 &&
      `The input has no promotion tier for ${formatList(untiered, 'disjunction')}. The drills assume tier ${DEFAULT_TIER}, ${consequence}.`,
  ];
  return sentences.filter((text) => text !== false);
}

export const describePendingClasses = (
  instances: readonly InstanceEntry[],
  nameOf: InstanceNamer,
): readonly string[] =>
  instances.flatMap((instance, index) => {
    const { instanceClass, pendingClass } = instance;
    if (pendingClass === null) return [];
    const name = hasUnknownClass({ ...instance, instanceClass: pendingClass })
      ? 'another class'
      : pendingClass.replace(/^db\./, '');
    const moment = instanceClass === pendingClass ? 'after' : 'before';
    return `${nameOf(instanceIdAt(index))} has a pending change to ${name}. The report describes the cluster ${moment} that change.`;
  });
