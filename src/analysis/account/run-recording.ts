import { deepEqual } from '../../base/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { assert } from '../../sim/engine/assert.ts';
import { comparePositions, type Position, START_POSITION } from '../../sim/engine/time.ts';
import { isRoutineEvent } from '../events/routine-event.ts';
import type { PhaseChange } from '../failover/phases.ts';
import { WriteIndex } from '../writes/write-index.ts';
import type { Account } from './account.ts';
import { ClientRecorder } from './clients/client-recorder.ts';
import { ClusterRecorder } from './cluster/cluster-recorder.ts';
import { LagRecorder } from './machines/lag-recorder.ts';
import { MachineRecorder } from './machines/machine-recorder.ts';
import { type Recorders, tellRun } from './words/tell-run.ts';

/** The timeline's keyframes have the same spacing, so the two share most of their memory. */
const CHECKPOINT_SPACING = 768;

/** The recorders, and the last event that they have read. */
interface Recorded extends Recorders {
  count: number;
  position: Position;
  /** The number of interventions up to that event. */
  applied: number;
}

interface Checkpoint extends Readonly<Recorded> {
  readonly keyframe: ReturnType<World['save']>;
  /** A keyframe can be restored only in a fork of the world that saved it. */
  readonly savedBy: World;
  readonly writes: WriteIndex;
}

const copyOf = (recorded: Recorded): Recorded => ({
  clients: recorded.clients.copy(),
  cluster: recorded.cluster.copy(),
  machines: recorded.machines.copy(),
  lags: recorded.lags.copy(),
  count: recorded.count,
  position: recorded.position,
  applied: recorded.applied,
});

export const earliest = (positions: readonly Position[]): Position =>
  positions.reduce((a, b) => (comparePositions(a, b) <= 0 ? a : b));

/**
 * Collects the facts of one run's account. It reads the events that a player simulates anyway, and
 * simulates the ones that it missed. After an edit of the run, it continues from a checkpoint.
 */
export class RunRecording {
  readonly run: Run;
  readonly #head: Recorded;
  #checkpoints: readonly Checkpoint[];
  /** Simulates the events that the player has not passed on. */
  #own: { readonly world: World; readonly writes: WriteIndex } | null = null;
  /** No event lies between the last one that was read and this position. */
  #reached = START_POSITION;
  /** The recorders from before an edit. They cover the shared past until `#head` has caught up. */
  #inherited: Recorded | null = null;

  private constructor(run: Run, head: Recorded, checkpoints: readonly Checkpoint[]) {
    this.run = run;
    this.#head = head;
    this.#checkpoints = checkpoints;
  }

  /** `world` must be at the start of the run, and is not changed. */
  static start(run: Run, world: World): RunRecording {
    const recorders = {
      clients: new ClientRecorder(),
      cluster: new ClusterRecorder(world),
      machines: new MachineRecorder(world),
      lags: new LagRecorder(),
    };
    const head = { ...recorders, count: 0, position: START_POSITION, applied: 0 };
    const recording = new RunRecording(run, head, []);
    recording.#saveCheckpoint(world, new WriteIndex());
    return recording;
  }

  get count(): number {
    return this.#head.count;
  }

  /** The furthest position that `accountAt` accepts. */
  get reached(): Position {
    const { timeUs, n } = this.#head.position;
    return comparePositions(this.#head.position, this.#reached) > 0 ? { timeUs, n } : this.#reached;
  }

  /** The actions between `until` and `playedTo` are past, but have no consequence yet. */
  accountAt(until: Position, playedTo?: Position): Account {
    return tellRun(this.run, this.#inherited ?? this.#head, until, playedTo);
  }

  /** The changes of phase up to `reached`, which cost far less than an account. */
  get phaseChanges(): readonly PhaseChange[] {
    if (!this.#inherited) return this.#head.cluster.phases.changes;
    const { changes } = this.#inherited.cluster.phases;
    return changes.filter(({ at }) => comparePositions(at, this.reached) <= 0);
  }

  /** Takes the event that a simulation of this run has just run, if it is the next one to record. */
  read(event: AuroraEvent, world: World, writes: WriteIndex): void {
    const head = this.#head;
    if (event.count !== head.count + 1) return;
    if (isRoutineEvent(event)) {
      // A sample that an earlier event has put off may be due now.
      head.clients.sampleIfDue(event, world);
      head.cluster.sampleIfDue(event, world);
      head.machines.sampleIfDue(event, world);
    } else {
      head.clients.read(event, world, writes);
      head.cluster.read(event, world, writes);
      head.machines.read(event, world);
      head.lags.read(event, world);
    }
    head.count = event.count;
    head.position = event;
    head.applied = world.applied;
    if (this.#inherited) this.markReached(world.position);
    if (event.count % CHECKPOINT_SPACING === 0) this.#saveCheckpoint(world, writes);
  }

  /** Declares that every event up to `position` has been read. */
  markReached(position: Position): void {
    if (comparePositions(position, this.#reached) < 0) return;
    this.#reached = position;
    this.#inherited = null;
  }

  /** Records at most `maxEvents` more events. Returns true once the recording covers `to`. */
  advanceTo(to: Position, maxEvents: number): boolean {
    if (comparePositions(to, this.reached) <= 0) return true;
    const { world, writes } = this.#ownSimulation();
    const maxCount = this.count + maxEvents;
    while (world.hasEventBy(to)) {
      const event = world.count < maxCount && world.step();
      if (!event) return false;
      writes.read(event);
      this.read(event, world, writes);
    }
    this.markReached(to);
    return true;
  }

  /** Returns a recording of a run that differs only in its acts, with the past that the two share. */
  forkFor(run: Run): RunRecording {
    const [before, after] = [this.run.interventions, run.interventions];
    let shared = 0;
    while (shared < before.length && deepEqual(before[shared], after[shared])) shared++;
    const added = after[shared];
    const isShared = ({ applied, position }: Recorded): boolean =>
      applied <= shared && (!added || comparePositions(position, added.at) <= 0);
    const checkpoints = this.#checkpoints.filter(isShared);
    const from = isShared(this.#head) ? this.#head : checkpoints.at(-1);
    assert(from, 'the initial checkpoint is missing');
    const fork = new RunRecording(run, copyOf(from), checkpoints);
    // An act that is scheduled for the end of an instant happens before its nominal position.
    const changes = [before[shared], added].flatMap((each) => (each ? { ...each.at, n: 0 } : []));
    fork.#reached = earliest([this.reached, ...changes]);
    fork.#inherited = this.#inherited ?? this.#head;
    fork.markReached({ timeUs: from.position.timeUs, n: from.position.n });
    return fork;
  }

  /** Continues from the last event read, as a recording of `run`, which must have the same events. */
  continueAs(run: Run): RunRecording {
    return new RunRecording(run, this.#head, this.#checkpoints);
  }

  /** Returns a simulation that is between the last checkpoint and the last event read. */
  #ownSimulation() {
    const checkpoint = this.#checkpoints.at(-1);
    assert(checkpoint, 'the initial checkpoint is missing');
    if (this.#own && this.#own.world.count >= checkpoint.count) return this.#own;
    const world = checkpoint.savedBy.fork([]);
    world.reschedule(this.run.interventions);
    world.restore(checkpoint.keyframe);
    this.#own = { world, writes: checkpoint.writes.copy() };
    return this.#own;
  }

  /** Keeps the last two checkpoints at each power of two of the spacing, so old ones get sparse. */
  #saveCheckpoint(world: World, writes: WriteIndex): void {
    const kept = this.#checkpoints.filter(({ count }) => {
      const index = count / CHECKPOINT_SPACING;
      const stride = index & -index;
      return index === 0 || this.count - count < 4 * stride * CHECKPOINT_SPACING;
    });
    const recorded = { ...copyOf(this.#head), position: world.position, writes: writes.copy() };
    this.#checkpoints = [...kept, { ...recorded, keyframe: world.save(), savedBy: world }];
  }
}
