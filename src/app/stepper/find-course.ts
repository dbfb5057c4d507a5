/** Runs a copy of the simulation to a request's end, with the run's later acts, to find all of its steps. */
import { positionOf, type WithSteps } from '../../analysis/events/step.ts';
import { isFailureStep, stepLabel } from '../../lessons/captions/stepper/step-list.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { EVENTS_PER_CLOCK_CHECK } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { stepAhead } from '../run/step-ahead.ts';
import { type ActStep, actSteps } from './act-steps.ts';
import { blocksFailover, isRepairEvent, MAX_LOOKAHEAD_EVENTS, stuckAfterUs } from './look-ahead.ts';
import type { RequestKind } from './request-kinds.ts';

/** Covers the creation of an instance. A longer wait, as for a lock under load, leaves the course open. */
const MAX_EVENTS = 300_000;

export interface CourseStep {
  readonly at: Position;
  readonly label: string;
  readonly isFailure: boolean;
}

/** The way of one request, from its arrival to its outcome or to where it is stuck. */
export interface Course {
  readonly steps: readonly CourseStep[];
  readonly acts: readonly ActStep[];
  /** Where the request makes progress, as with each ack. */
  readonly changes: readonly Position[];
}

/** A request as of the playhead. */
interface Origin<Request> {
  readonly request: Request;
  /** The first is the request's arrival. */
  readonly changes: readonly Position[];
  /** True if the request can make progress after a long silence, as in a failover. */
  waitsLong(request: Request, view: ClusterView): boolean;
}

export class CourseSearch<Request extends WithSteps> {
  readonly #kind: RequestKind<Request>;
  readonly #waitsLong: Origin<Request>['waitsLong'];
  readonly #fork: World;
  readonly #acts: readonly ActStep[];
  readonly #changes: Position[];
  readonly #maxCount: number;
  readonly #start: Position;
  #request: Request;
  /** The latest progress or act, or else the position at which the search began. */
  #end: Position;
  #lastActive: { readonly timeUs: number; readonly count: number };
  #outcome: 'finished' | 'stuck' | null = null;

  constructor(player: RunPlayer, kind: RequestKind<Request>, origin: Origin<Request>) {
    const { interventions } = player.run();
    this.#kind = kind;
    this.#waitsLong = origin.waitsLong;
    this.#fork = player.inspect((world) => world.fork(interventions.slice(world.applied)));
    this.#request = origin.request;
    this.#changes = [...origin.changes];
    this.#start = player.position();
    this.#end = this.#start;
    this.#acts = actSteps(player, origin.changes[0] ?? this.#end);
    this.#lastActive = { timeUs: this.#end.timeUs, count: player.count() };
    this.#maxCount = player.count() + MAX_EVENTS;
  }

  /** Simulates a few events. Returns false once the search is over. */
  advance(): boolean {
    for (let left = EVENTS_PER_CLOCK_CHECK; left > 0 && !this.#outcome; left--) {
      const event = stepAhead(this.#fork);
      // A kill in the instant of the outcome still belongs to the request.
      if (this.#kind.isFinished(this.#request) && event?.timeUs !== this.#end.timeUs)
        this.#outcome = 'finished';
      else if (event) this.#read(event);
      else this.#outcome = 'stuck';
    }
    return !this.#outcome && this.#fork.count < this.#maxCount;
  }

  #read(event: AuroraEvent): void {
    const before = this.#request;
    this.#request = this.#kind.follow(before, event);
    const isAct =
      event.envelope.type === 'INTERVENTION' &&
      this.#acts.some(({ before }) => before.timeUs === event.timeUs);
    if (this.#request !== before) this.#changes.push(positionOf(event));
    if (this.#request !== before || isAct || blocksFailover(event)) {
      this.#end = positionOf(event);
      this.#lastActive = event;
    } else if (isRepairEvent(event)) this.#lastActive = event;
    const { timeUs, count } = this.#lastActive;
    const isRecent = event.timeUs <= timeUs + stuckAfterUs(this.#fork);
    if (isRecent && event.count <= count + MAX_LOOKAHEAD_EVENTS) return;
    const hasActAhead = this.#acts.some(({ before }) => before.timeUs >= event.timeUs);
    if (hasActAhead || this.#waitsLong(this.#request, buildClusterView(this.#fork)))
      this.#lastActive = event;
    else this.#outcome = 'stuck';
  }

  /** Returns what has been found so far. */
  course(): Course {
    const labels = this.#kind.labelsOf(this.#request);
    const acts = this.#acts.filter(({ before }) => before.timeUs <= this.#end.timeUs);
    const afterActs = (at: Position): Position =>
      acts.findLast(({ before }) => before.timeUs === at.timeUs)?.after ?? at;
    // The last step of an instant includes that instant's acts, so that a drag cannot miss them.
    const steps = this.#request.steps.map(({ at, kind }, k, all) => ({
      at: all[k + 1]?.at.timeUs === at.timeUs ? at : afterActs(at),
      label: stepLabel(labels[kind] ?? kind, labels[all[k + 1]?.kind ?? '']),
      isFailure: isFailureStep(kind),
    }));
    // A write's first step is the change of its row, which may have to wait for a page.
    const [arrival = this.#start] = this.#changes;
    const fromUs = (this.#kind.isTyped ? arrival : this.#start).timeUs;
    if (steps.every(({ at }) => at.timeUs > fromUs))
      steps.unshift({ at: arrival, label: 'Query', isFailure: false });
    const at = afterActs(this.#end);
    if (this.#outcome === 'stuck') steps.push({ at, label: 'Stuck', isFailure: true });
    else if (!this.#outcome && at.timeUs > (steps.at(-1)?.at.timeUs ?? 0))
      steps.push({ at, label: '…', isFailure: false });
    const isLastThere = (step: CourseStep, k: number): boolean =>
      steps.findLastIndex((each) => comparePositions(each.at, step.at) === 0) === k;
    return { steps: steps.filter(isLastThere), acts, changes: [...this.#changes] };
  }
}
