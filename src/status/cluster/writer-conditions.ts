/** Finds why the cluster has no writer, or why clients cannot use the one that it has. */
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  REPLICA_READ_SESSION,
  sessionOfClient,
} from '../../sim/database/statements/connections.ts';
import {
  currentWriter,
  findInstanceView,
  findPreferredInstance,
  isDownOrDestroyed,
  isNodeRestarting,
} from '../components/nodes.ts';
import { isControlPlaneUp } from '../components/services.ts';
import { findOutageZone, findRecreationZone } from '../components/zones.ts';
import { classifyWriter, isCommitting } from './classify.ts';
import type { Condition } from './condition.ts';
import { findFailoverTarget } from './failover-target.ts';
import { findBlockedCount } from './status-group.ts';

type NoWriter = Condition<'no-writer'>;

/** Returns the instance that the control plane expects to open the volume. */
export const findCandidate = (view: ClusterView): InstanceView | undefined =>
  findInstanceView(view, view.control.failover?.target ?? view.endpoint.writer);

function kindOfStart(view: ClusterView, { id, promotion }: InstanceView): NoWriter['failover'] {
  if (promotion) return 'target-restart';
  return id === view.endpoint.writer ? 'restart' : 'successor-starting';
}

function findFailover(
  view: ClusterView,
  detectsFailures: boolean,
): Pick<NoWriter, 'failover' | 'successor'> {
  if (!isControlPlaneUp(view)) return { failover: 'no-control-plane', successor: null };
  const preferred = findPreferredInstance(view);
  if (preferred) return { failover: 'successor-changed', successor: preferred.id };
  const candidate = findCandidate(view);
  if (candidate && isNodeRestarting(candidate) && !candidate.isolated)
    return { failover: kindOfStart(view, candidate), successor: candidate.id };
  const target = findFailoverTarget(view);
  if (!target && findRecreationZone(view)?.unavailable)
    return { failover: 'no-zone', successor: null };
  if (!detectsFailures) return { failover: 'turned-off', successor: null };
  return { failover: target ? 'promotion' : 'creation', successor: target?.id ?? null };
}

function stateOf(writer: InstanceView | undefined): NoWriter['state'] {
  if (!writer || isDownOrDestroyed(writer)) return 'down';
  if (isNodeRestarting(writer)) return 'restarting';
  return writer.isolated ? 'partitioned' : 'replaced';
}

/** True if storage has its quorums, so that another instance may succeed where this one cannot. */
function willTryAnother(view: ClusterView, stuck: InstanceView): boolean {
  if (!stuck.recovery?.timesOut || !view.groups.every(({ writesOk }) => writesOk)) return false;
  return (
    !findRecreationZone(view)?.unavailable ||
    view.instances.some((each) => each !== stuck && !isDownOrDestroyed(each) && !each.isolated)
  );
}

function findObstacle(
  view: ClusterView,
  instance: InstanceView,
): Condition<'recovering'>['obstacle'] {
  if (!isControlPlaneUp(view)) return 'control-plane';
  if (instance.isolated) return 'partition';
  return findBlockedCount(view) && willTryAnother(view, instance) ? 'links' : null;
}

/** Returns null if a writer is open and connected. */
export function findWriterOutage(view: ClusterView, detectsFailures: boolean): Condition | null {
  const { state, instance } = classifyWriter(view);
  if (state === 'writing') return null;
  // A writer that is being replaced keeps committing until storage fences it.
  const isOldWriterCommitting = view.instances.some(
    (each) => each.role === 'zombie' && !each.isolated && isCommitting(view, each),
  );
  const writes = isOldWriterCommitting ? 'delayed' : 'wait';
  const canReopen = isControlPlaneUp(view) && !view.control.failover && !findBlockedCount(view);
  if (instance?.patching && instance.patch && !instance.isolated && canReopen)
    return { kind: 'patch', writes, writer: instance.id, ...instance.patch };
  if (state === 'recovering') {
    const [isRestart, obstacle] = [instance === currentWriter(view), findObstacle(view, instance)];
    return { kind: 'recovering', writes, instance: instance.id, isRestart, obstacle };
  }
  const writer = instance?.id ?? view.endpoint.writer;
  return {
    kind: 'no-writer',
    writes,
    writer,
    state: stateOf(instance),
    zone: findOutageZone(view, writer),
    ...findFailover(view, detectsFailures),
  };
}

/** Returns the workload's connections that write. Its spare ones only read. */
export const workloadClients = ({ clients }: ClusterView) =>
  clients.filter(
    ({ id, kind }) => kind === 'application' && sessionOfClient(id) < REPLICA_READ_SESSION,
  );

/** True if some of the workload can reach the writer without looking up the cluster endpoint. */
function hasWorkloadFound(view: ClusterView, instance: InstanceView): boolean {
  if (isCommitting(view, instance)) return true;
  const workload = workloadClients(view);
  if (workload.length === 0) return view.endpoint.writer === instance.id;
  return workload.some(({ writer, chart }) => writer === instance.id && chart !== 'reconnecting');
}

export function* clientConditions(view: ClusterView, instance: InstanceView): Generator<Condition> {
  const [writer, workload] = [instance.id, workloadClients(view)];
  if (!isControlPlaneUp(view) && !hasWorkloadFound(view, instance))
    yield { kind: 'endpoint-unknown', writes: 'wait', writer };
  // A client that has found the writer may have sent its latest read to a replica.
  const isUnused =
    workload.length > 0 &&
    workload.every((each) => each.endpoint !== writer && each.writer !== writer);
  if (view.control.failover && isUnused)
    yield {
      kind: 'reconnecting',
      writes: isCommitting(view, instance) ? 'delayed' : 'wait',
      writer,
    };
}
