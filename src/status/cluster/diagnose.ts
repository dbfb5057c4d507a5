/**
 * Decides what is wrong with the cluster, what that means for writes and reads, and what would
 * help. Captions, the account and the controls all start from this one diagnosis.
 */

import type { NetworkState } from '../../sim/aurora/cluster/network.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { findRecoveringInstance, isNodeReachable } from '../components/nodes.ts';
import { isControlPlaneUp } from '../components/services.ts';
import { classifyWriter } from './classify.ts';
import {
  ALL_PPM,
  type Condition,
  type Diagnosis,
  isDataLoss,
  type Remedy,
  WRITE_OUTLOOKS,
} from './condition.ts';
import { findRemedy } from './find-remedy.ts';
import { countGroupCopies } from './group-copies.ts';
import { findReaders, readOutlook, readTargets } from './read-outlook.ts';
import {
  gapConditions,
  quorumConditions,
  survivedStorageConditions,
} from './storage-conditions.ts';
import { databaseConditions, slowConditions, withStall } from './wait-conditions.ts';
import { clientConditions, findWriterOutage, workloadClients } from './writer-conditions.ts';

function* survivedConditions(view: ClusterView, writer: InstanceView | null): Generator<Condition> {
  const writes = 'commit';
  if (view.application?.problem) yield { kind: 'application-failing', writes };
  const problem = view.workloadProblem;
  if (problem) yield { kind: 'workload-failing', writes, problem };
  if (writer?.role === 'zombie') {
    const successor = findRecoveringInstance(view)?.id ?? view.control.failover?.target ?? null;
    yield { kind: 'failover-stuck', writes, writer: writer.id, successor };
  }
  const patch =
    writer?.patch && ({ kind: 'patch', writes, writer: writer.id, ...writer.patch } as const);
  if (patch && patch.phase !== 'done') yield patch;
  yield* survivedStorageConditions(view);
  if (!isControlPlaneUp(view)) yield { kind: 'control-plane-down', writes };
  const away = view.instances.filter((each) => each.role === 'replica' && !isNodeReachable(each));
  if (away.length > 0) yield { kind: 'replica-away', writes, replicas: away.map(({ id }) => id) };
  if (patch?.phase === 'done') yield patch;
}

/** Of two conditions with the same effect on writes, the earlier one is the graver. */
function listConditions(
  view: ClusterView,
  { cluster, lossPpm: ppm, slow }: NetworkState,
): readonly Condition[] {
  const { state, instance } = classifyWriter(view);
  const writer = state === 'writing' ? instance : null;
  const outage = findWriterOutage(view, cluster.config.detection.on);
  const writes = ppm === ALL_PPM ? 'wait' : 'delayed';
  const loss: readonly Condition[] = ppm > 0 ? [{ kind: 'message-loss', writes, ppm }] : [];
  const conditions = [
    ...quorumConditions(view),
    ...(outage ? [outage] : []),
    ...(writer ? [...clientConditions(view, writer), ...databaseConditions(view, writer)] : []),
    ...loss,
    ...(writer ? [...gapConditions(view), ...slowConditions(view, writer, slow)] : []),
    ...survivedConditions(view, writer),
  ];
  if (!writer) return conditions;
  const { blockingRecord } = view.volume;
  // Under a workload, such a wait is brief and routine.
  if (blockingRecord && conditions.length === 0 && workloadClients(view).length === 0)
    conditions.push({ kind: 'record-waits', writes: 'delayed', lsn: blockingRecord.lsn });
  return withStall(conditions, view, writer);
}

const rankOf = (condition: Condition): number =>
  isDataLoss(condition) ? -1 : WRITE_OUTLOOKS.indexOf(condition.writes);

/** `lostCount` is the number of confirmed commits that are lost, which only the run's history shows. */
export function diagnose(view: ClusterView, network: NetworkState, lostCount = 0): Diagnosis {
  const conditions = listConditions(view, network)
    .concat(lostCount > 0 ? { kind: 'commits-lost', writes: 'commit', lostCount } : [])
    .sort((a, b) => rankOf(a) - rankOf(b));
  const detectsFailures = network.cluster.config.detection.on;
  let remedy: Remedy | undefined;
  let readers: Diagnosis['readers'] | undefined;
  return {
    groups: countGroupCopies(view),
    conditions,
    writes:
      WRITE_OUTLOOKS.find((each) => conditions.some(({ writes }) => writes === each)) ?? 'commit',
    get readers() {
      readers ??= findReaders(view, network);
      return readers;
    },
    get workloadReaders() {
      return readTargets(view, network).filter((id) => this.readers.includes(id));
    },
    get reads() {
      return readOutlook(view, this.readers);
    },
    get remedy() {
      remedy ??= findRemedy({ view, conditions, detectsFailures });
      return remedy;
    },
  };
}
