import type { MysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import { INSTANCE_IDS } from '../../../sim/mysql/topology.ts';
import {
  affectsBaselineView,
  type BaselineKernel,
  buildBaselineView,
} from '../../../sim/mysql/view.ts';
import { MysqlClientRecorder, type MysqlState } from './mysql-clients.ts';

/** After a fork, at most this many events are read again. */
const CHECKPOINT_SPACING = 4_096;

function readState(world: BaselineKernel): MysqlState {
  const instancesIn = (...states: readonly unknown[]) =>
    Object.values(INSTANCE_IDS).filter((id) => states.includes(world.actor(id)?.snapshot.value));
  return {
    isStopped: buildBaselineView(world).isStopped,
    active: instancesIn('open', 'recovering')[0],
    down: instancesIn('down'),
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
      if (affectsBaselineView(event) || event.envelope.type === 'INTERVENTION')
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

  #read(event: BaselineEvent): void {
    this.clients.read(event, this.#statesAfter.get(event.count));
    if (event.count % CHECKPOINT_SPACING === 0) this.#checkpoints.push(this.clients.copy());
  }
}
