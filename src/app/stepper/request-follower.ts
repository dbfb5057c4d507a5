/**
 * Follows one write or read, and moves the player between its steps. A step is a milestone of the
 * request, a kill or restart by the user, or the moment at which the request gets stuck. The
 * follower finds that moment by running a copy of the simulation ahead, so it needs no rules of its
 * own about quorums.
 */

import type { WithSteps } from '../../analysis/events/step.ts';
import { groupOfStatement } from '../../analysis/requests/row/group-rows.ts';
import { waitsForLock } from '../../analysis/requests/typed-statement.ts';
import { stepActKind } from '../../lessons/captions/stepper/acts.ts';
import type { StepMoment } from '../../lessons/captions/stepper/step-moment.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { type Act, type Intervention, isDropAct } from '../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import {
  comparePositions,
  endOfInstant,
  type Position,
  START_POSITION,
  seconds,
} from '../../sim/engine/time.ts';
import type { Diagnosis } from '../../status/cluster/condition.ts';
import { diagnose } from '../../status/cluster/diagnose.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import { hasManyNodes } from '../../status/components/nodes.ts';
import { readingMs } from '../../text/action-line.ts';
import type { ActionLine } from '../../text/caption.ts';
import { animate, settle } from '../director/legs.ts';
import type { Legs } from '../director/traveler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { groupOrFirst } from '../selectors/segments.ts';
import { type ActStep, actSteps } from './act-steps.ts';
import { CourseSearch } from './find-course.ts';
import { blocksFailover, findStall, lookAhead } from './look-ahead.ts';
import { measureStatement } from './measure-statement.ts';
import { RequestHistory } from './request-history.ts';
import type { RequestKind } from './request-kinds.ts';

/** The longest wait for a failover. It covers the creation of an instance. */
const MAX_FAILOVER_US = seconds(600);

/** Where the next step is if the user does nothing. A `distant` one has to be found by seeking. */
type NextStep = Position | 'distant' | 'stuck' | 'finished';

const isBefore = (a: Position, b: Position): boolean => comparePositions(a, b) < 0;

/** A drop does not count, because the lost message soon leaves the picture. */
const faultSince = (timeUs: number, last: Intervention | undefined): Act | null =>
  last && last.at.timeUs >= timeUs && stepActKind(last.act) === 'fault' && !isDropAct(last.act)
    ? last.act
    : null;

function isFailoverUnderWay(diagnosis: Diagnosis): boolean {
  const isMissing = diagnosis.conditions.some(
    (each) =>
      each.kind === 'no-writer' ||
      (each.kind === 'patch' && each.writes === 'wait') ||
      (each.kind === 'recovering' && each.obstacle === 'partition'),
  );
  return isMissing && diagnosis.remedy.isAutomatic;
}

export class RequestFollower<Request extends WithSteps> {
  readonly #player: RunPlayer;
  readonly #kind: RequestKind<Request>;
  readonly #startCount: number;
  readonly #history: RequestHistory<Request>;
  #moment: StepMoment<Request> | null = null;
  #played: { readonly line: ActionLine; readonly jump: unknown } | null = null;
  #next: NextStep = 'finished';
  /** The inputs from which `#next` was computed. */
  #nextInputs: readonly unknown[] = [];

  constructor(player: RunPlayer, kind: RequestKind<Request>, startCount: number) {
    this.#player = player;
    this.#kind = kind;
    this.#startCount = startCount;
    this.#history = new RequestHistory(player, kind, startCount);
  }

  /** Returns the state at the playhead, or null if the request has not started there. */
  moment(): StepMoment<Request> | null {
    const view = this.#player.view();
    const request = this.#history.current();
    if (!request) return null;
    const last = this.#lastIntervention();
    const act = last && this.#isJustApplied(last) ? last.act : null;
    const stepUs = request.steps.at(-1)?.at.timeUs ?? 0;
    const isPastStep = stepUs < this.#player.position().timeUs;
    const cached = this.#moment;
    if (cached?.view === view && cached.act === act && !!cached.sinceStep === isPastStep)
      return cached;
    const { group, diagnosis, awaitsFailover, knownStuck } = this.#assess(request, view);
    const inputs = [request, last, awaitsFailover, knownStuck];
    if (inputs.some((input, k) => input !== this.#nextInputs[k])) {
      this.#nextInputs = inputs;
      this.#next = this.#findNext(request, awaitsFailover, knownStuck);
    }
    const isStuck = this.#next === 'stuck';
    const blocking = this.#findBlockingGroup(request, group, isStuck || !!act);
    const eventsNewestFirst = () => this.#history.eventsNewestFirst();
    this.#moment = {
      request,
      view,
      placement: this.#player.run().scenario.config,
      group: blocking ?? group,
      diagnosis,
      act,
      isStuck,
      sinceStep: isPastStep ? { fault: faultSince(stepUs, last) } : null,
      isTyped: this.#kind.isTyped === true,
      eventsNewestFirst,
      cost: () => measureStatement(this.#player, this.#startCount),
      inspect: (read) => this.#player.inspect(read),
    };
    return this.#moment;
  }

  /** Among many nodes, a request that has not reached storage is shown with its row's group. */
  #groupOfRow(request: Request, view: ClusterView): number | undefined {
    const statement = this.#kind.statementOf?.(request);
    if (!statement || !hasManyNodes(view)) return undefined;
    return groupOfStatement({ view, inspect: (read) => this.#player.inspect(read) }, statement)?.id;
  }

  #assess(request: Request, view: ClusterView) {
    const id = this.#kind.groupOf(request) ?? this.#groupOfRow(request, view);
    const group = groupOrFirst(view, id ?? lastWrittenGroupId(view));
    const diagnosis = this.#player.inspect(({ network }) => diagnose(view, network));
    const awaitsFailover = this.#kind.needsWriter(request) && isFailoverUnderWay(diagnosis);
    const knownStuck = this.#kind.isStuck?.({ request, view, group });
    return { group, diagnosis, awaitsFailover, knownStuck };
  }

  /** Starts to look for the steps after the playhead. Returns null before the request's start. */
  searchCourse(): CourseSearch<Request> | null {
    const request = this.#history.current();
    if (!request) return null;
    const waitsLong = (later: Request, view: ClusterView): boolean => {
      const { awaitsFailover, knownStuck } = this.#assess(later, view);
      return knownStuck === undefined ? awaitsFailover || waitsForLock(later) : !knownStuck;
    };
    const changes = this.#history.changes();
    return new CourseSearch(this.#player, this.#kind, { request, changes, waitsLong });
  }

  /** Recovery and the VDL depend on every group, so a group other than `own` may block a request. */
  #findBlockingGroup(request: Request, own: GroupView, looksAhead: boolean): GroupView | undefined {
    const failed = [own, ...this.#player.view().groups].filter(({ writesOk }) => !writesOk);
    if (!this.#kind.needsWriter(request) || failed.every((each) => each === own)) return undefined;
    const awaitedBy = (state: Request) =>
      failed.find(({ id }) => this.#kind.awaitsGroup?.(state, id));
    // A statement that is still running may not have reached the group yet.
    const stalled = looksAhead && findStall(this.#player, this.#kind, request);
    if (!stalled) return awaitedBy(request);
    const { blockingRecord } = this.#player.view().volume;
    return awaitedBy(stalled) ?? failed.find(({ id }) => id === blockingRecord?.group) ?? failed[0];
  }

  #lastIntervention(): Intervention | undefined {
    const now = this.#player.position();
    return this.#player.run().interventions.findLast(({ at }) => isBefore(at, now));
  }

  #isJustApplied({ at, act }: Intervention): boolean {
    const isDuringRequest = !isBefore(at, this.#history.start() ?? at);
    return isDuringRequest && at.timeUs === this.#player.position().timeUs && !!stepActKind(act);
  }

  #findNext(request: Request, awaitsFailover: boolean, knownStuck?: boolean): NextStep {
    if (this.#kind.isFinished(request)) return 'finished';
    if (knownStuck !== undefined) return knownStuck ? 'stuck' : 'distant';
    const { at, isMilestone } = lookAhead(this.#player, this.#kind, request);
    // The fork has no later acts, such as the COMMIT that releases a lock.
    return (awaitsFailover || waitsForLock(request)) && !isMilestone ? 'distant' : (at ?? 'stuck');
  }

  #actSteps(): readonly ActStep[] {
    return actSteps(this.#player, (this.moment() && this.#history.start()) ?? START_POSITION);
  }

  /** Returns the next kill or restart that the user applied before stepping back. */
  upcomingAct(): ActStep | undefined {
    const now = this.#player.position();
    return this.#actSteps().find(({ before }) => !isBefore(before, now));
  }

  /** True once the request has its outcome and no step remains. */
  isAtEnd(): boolean {
    const hasActNow = this.upcomingAct()?.before.timeUs === this.#player.position().timeUs;
    return this.#next === 'finished' && !hasActNow;
  }

  /** True if the playhead is between the request's start and the instant of its outcome. */
  containsPlayhead(): boolean {
    const last = this.moment()?.request.steps.at(-1);
    return (
      !!last && (this.#next !== 'finished' || last.at.timeUs === this.#player.position().timeUs)
    );
  }

  /** Applies acts as one undo step, without advancing time. */
  apply(acts: readonly Act[]): void {
    const at = this.#player.position();
    this.#player.interveneAll(
      acts.map((act) => ({ at, act })),
      endOfInstant(at.timeUs),
    );
  }

  /** The way to the next step. A distant step is not animated. */
  *forward(): Legs {
    const player = this.#player;
    const steps = this.moment()?.request.steps;
    const [act, next, now] = [this.upcomingAct(), this.#next, player.position()];
    const isMilestone = (event: AuroraEvent): boolean =>
      this.#history.after(event)?.steps !== steps;
    if (act && (act.before.timeUs === now.timeUs || next === 'stuck')) player.seek(act.after);
    else if (next === 'distant')
      player.seekUntil(
        act?.before.timeUs ?? now.timeUs + MAX_FAILOVER_US,
        (event) => isMilestone(event) || blocksFailover(event),
      );
    else if (typeof next === 'string') return;
    else if (act && isBefore(act.before, next)) player.seek(act.after);
    else yield* this.#playTo((event) => isMilestone(event) || !isBefore(event, next));
    yield* settle({ player });
  }

  /** Takes at least as long as its line takes to read. Without a line, it cuts to the step. */
  #playTo(isStep: (event: AuroraEvent) => boolean): Legs {
    const [player, moment] = [this.#player, this.moment()];
    const line = moment && this.#kind.lineFrom?.(moment);
    return animate({ player }, isStep, line ? readingMs(line.headline) : 0, () => {
      this.#played = line ? { line, jump: player.lastJump() } : null;
    });
  }

  /** Returns the line of the latest animation, unless something else has moved the player since. */
  line(): ActionLine | null {
    return this.#played?.jump === this.#player.lastJump() ? this.#played.line : null;
  }

  /**
   * Returns the earlier steps, latest first. The moment before a restart is a step only if the
   * request was stuck there, which is not known until the player is back at it.
   */
  #earlierSteps(): readonly { readonly at: Position; readonly ifStuck?: true }[] {
    const now = this.#player.position();
    const steps = this.moment()?.request.steps ?? [];
    const endUs = this.#next === 'finished' ? (steps.at(-1)?.at.timeUs ?? 0) : Infinity;
    const acts = this.#actSteps().filter(({ before }) => before.timeUs <= endUs);
    const isPartOfAct = (at: Position): boolean =>
      acts.some(({ before, after }) => isBefore(before, at) && !isBefore(after, at));
    return [
      ...steps.filter(({ at }) => !isPartOfAct(at)),
      ...acts.map(({ after }) => ({ at: after })),
      ...acts.map(({ before }) => ({ at: before, ifStuck: true as const })),
    ]
      .filter(({ at }) => isBefore(at, now))
      .sort((a, b) => comparePositions(b.at, a.at));
  }

  hasEarlierStep(): boolean {
    return this.#earlierSteps().length > 0;
  }

  /** Moves to the latest step before the playhead. */
  async back(): Promise<void> {
    for (const { at, ifStuck } of this.#earlierSteps()) {
      this.#player.seek(at);
      if (!(await this.#player.settled()) || !ifStuck || this.moment()?.isStuck) return;
    }
  }
}
