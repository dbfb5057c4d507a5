/** The replica that one click has added on each side, and how far each has come. */
import { pairedReplicaOf } from '../../../scenario/compare/fair-faults.ts';
import type { Run } from '../../../scenario/run.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { buildReplicaView, type ReplicaView } from '../../../sim/mysql/replica-view.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';

export interface ReplicaPair {
  readonly id: string;
  readonly aurora: 'starting' | 'open' | 'down' | 'promoted';
  readonly mysql: ReplicaView;
}

function auroraState(view: ClusterView, id: string): ReplicaPair['aurora'] {
  const instance = view.instances.find((each) => each.id === id);
  if (!instance) return 'starting';
  if (instance.state === 'down') return 'down';
  if (instance.role !== 'replica' || instance.promotion || instance.state === 'recovering')
    return 'promoted';
  return instance.state === 'open' ? 'open' : 'starting';
}

export function findReplicaPair(
  run: Run,
  at: Position,
  view: ClusterView,
  world: BaselineKernel,
): ReplicaPair | null {
  const id = pairedReplicaOf(run, at);
  const mysql = id && buildReplicaView(world);
  return id && mysql ? { id, aurora: auroraState(view, id), mysql } : null;
}

/** `blocked` means that one of its disks is down, and `failed` that an error has stopped its appliers. */
export type MysqlStage =
  'starting' | 'copying' | 'catching up' | 'ready' | 'down' | 'blocked' | 'failed';

export function mysqlStage({ state, isBlocked, isCatchingUp, problem }: ReplicaView): MysqlStage {
  if (state === 'down') return 'down';
  if (state === 'launching') return 'starting';
  if (isBlocked) return 'blocked';
  if (problem !== null) return 'failed';
  if (state === 'copying') return 'copying';
  return state === 'recovering' || isCatchingUp ? 'catching up' : 'ready';
}

export const hasCopy = ({ copiedBytes, totalBytes }: ReplicaView): boolean =>
  totalBytes > 0 && copiedBytes >= totalBytes;

export const areBothReady = ({ aurora, mysql }: ReplicaPair): boolean =>
  aurora === 'open' && mysqlStage(mysql) === 'ready';

/** Returns the stage that time alone will end, if MySQL's replica is in one. */
export function awaitedStage(mysql: ReplicaView): MysqlStage | null {
  const stage = mysqlStage(mysql);
  const needsPrimary = stage === 'copying' || stage === 'catching up';
  return stage === 'starting' || (needsPrimary && mysql.source) ? stage : null;
}
