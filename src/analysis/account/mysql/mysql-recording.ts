import type { MysqlTimeline } from '../../../scenario/compare/mirrored.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import { buildReplicaView } from '../../../sim/mysql/replica-view.ts';
import type { MysqlInstance } from '../../../sim/mysql/server/mysql.ts';
import { INSTANCE_IDS, REPLICA_IDS } from '../../../sim/mysql/topology.ts';
import {
  affectsBaselineView,
  type BaselineKernel,
  buildBaselineView,
} from '../../../sim/mysql/view.ts';
import { MysqlClientRecorder, type MysqlState } from './mysql-clients.ts';
import { MYSQL_INSTANCES } from './roles.ts';

/** After a fork, at most this many events are read again. */
const CHECKPOINT_SPACING = 4_096;

function readState(world: BaselineKernel): MysqlState {
  const isIn = (id: ActorId, ...states: readonly unknown[]): boolean =>
    states.includes(world.actor(id)?.snapshot.value);
  const replica = buildReplicaView(world);
  const active = Object.values(INSTANCE_IDS).find((id) => isIn(id, 'open', 'recovering'));
  const primary = (active ? world.actor(active)?.context : undefined) as MysqlInstance | undefined;
  return {
    replica: replica && {
      state: replica.state,
      copiedBytes: replica.copiedBytes,
      totalBytes: replica.totalBytes,
      isBlocked: replica.isBlocked,
      isRecopy: replica.isRecopy,
      copyLsn: replica.copyLsn,
    },
    isStopped: buildBaselineView(world).isStopped,
    active,
    binlog: primary?.binlog,
    isCheckpointDue: primary?.flush?.remainingWrites === 1,
    down: MYSQL_INSTANCES.filter((id) => isIn(id, 'down')),
  };
}

/** Keeps a recorder at the edge of a new timeline, however that timeline later seeks and forks. */
export class MysqlRecording {
  clients = new MysqlClientRecorder();
  #checkpoints: MysqlClientRecorder[] = [];
  /** By event number. An event that is read again comes without the state that followed it. */
  readonly #statesAfter = new Map<number, MysqlState>();

  constructor(timeline: MysqlTimeline) {
    timeline.onNewEvent = (event) => {
      if (this.#mayChangeState(event))
        this.#statesAfter.set(event.count, readState(timeline.kernel));
      else this.#statesAfter.delete(event.count);
      this.#read(event);
    };
    timeline.onFork = () => {
      this.#checkpoints = this.#checkpoints.filter(({ count }) => count <= timeline.edgeCount);
      this.clients = this.#checkpoints.at(-1)?.copy() ?? new MysqlClientRecorder();
      const next = () => timeline.eventAt(this.clients.count + 1);
      for (let event = next(); event; event = next()) this.#read(event);
    };
  }

  #mayChangeState(event: BaselineEvent): boolean {
    const { envelope, notes } = event;
    if (affectsBaselineView(event) || envelope.type === 'INTERVENTION') return true;
    if (envelope.to !== REPLICA_IDS.instance) return false;
    return this.clients.replica.isCopying || notes.some(({ type }) => type === 'replica-state');
  }

  #read(event: BaselineEvent): void {
    this.clients.read(event, this.#statesAfter.get(event.count));
    if (event.count % CHECKPOINT_SPACING === 0) this.#checkpoints.push(this.clients.copy());
  }
}
