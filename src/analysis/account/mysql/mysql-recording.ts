import type { MysqlTimeline } from '../../../scenario/comparison/mirrored.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import { affectsBaselineView, buildBaselineView } from '../../../sim/mysql/view.ts';
import { MysqlClientRecorder } from './mysql-clients.ts';

/** After a fork, at most this many events are read again. */
const CHECKPOINT_SPACING = 4_096;

/** Keeps a recorder at the edge of a new timeline, however that timeline later seeks and forks. */
export class MysqlRecording {
  clients = new MysqlClientRecorder();
  #checkpoints: MysqlClientRecorder[] = [];
  /** By event number. An event that is read again comes without the state that followed it. */
  readonly #isStoppedAfter = new Map<number, boolean>();

  constructor(timeline: MysqlTimeline) {
    timeline.onNewEvent = (event) => {
      if (affectsBaselineView(event))
        this.#isStoppedAfter.set(event.count, buildBaselineView(timeline.kernel).isStopped);
      else this.#isStoppedAfter.delete(event.count);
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
    this.clients.read(event, this.#isStoppedAfter.get(event.count));
    if (event.count % CHECKPOINT_SPACING === 0) this.#checkpoints.push(this.clients.copy());
  }
}
