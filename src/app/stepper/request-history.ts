import { positionOf } from '../../analysis/events/step.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { hasSameScenarioAndSeed, positionOfDivergence } from '../run/run-history.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { RequestKind } from './request-kinds.ts';

/** A wait for a new instance is longer than this, and an ordinary failover is shorter. */
const LONG_WAIT_EVENTS = 20_000;

type FollowedKind<Request> = Pick<RequestKind<Request>, 'start' | 'follow' | 'isFinished'>;

interface Version<Request> {
  readonly count: number;
  readonly at: Position;
  readonly request: Request;
}

/**
 * Records every state of the request that starts at one event. A failover spans up to 100,000
 * events, so they are read once and not again for each step back.
 */
export class RequestHistory<Request> {
  readonly #player: RunPlayer;
  readonly #kind: FollowedKind<Request>;
  readonly #startCount: number;
  #run: Run;
  #versions: Version<Request>[] = [];
  #readCount: number;
  /** True if later events cannot matter: the request has ended, or never started. */
  #isClosed = false;

  constructor(player: RunPlayer, kind: FollowedKind<Request>, startCount: number) {
    this.#player = player;
    this.#kind = kind;
    this.#startCount = startCount;
    this.#readCount = startCount - 1;
    this.#run = player.run();
  }

  /** Returns the request as of the playhead, or null if it has not started there. */
  current(): Request | null {
    this.#discardOutdated();
    const count = this.#player.count();
    while (!this.#isClosed && this.#readCount < count) {
      const event = this.#player.eventAt(this.#readCount + 1);
      if (!event) break;
      this.after(event);
    }
    return this.#at(count);
  }

  /** The position of the request's first event, once that has been read. */
  start(): Position | undefined {
    return this.#versions[0]?.at;
  }

  /** The positions at which the request has changed, up to the playhead. */
  changes(): readonly Position[] {
    return this.#versions.flatMap(({ count, at }) => (count <= this.#player.count() ? at : []));
  }

  /** Returns the request as of an event. Events beyond the playhead must be passed in order. */
  after(event: AuroraEvent): Request | null {
    if (!this.#isClosed && event.count === this.#readCount + 1) this.#read(event);
    return this.#at(event.count);
  }

  /**
   * Yields the events up to the playhead. It skips long waits in which the request did not change,
   * because their events have left the cache and would have to be recomputed.
   */
  *eventsNewestFirst(): Iterable<AuroraEvent> {
    for (let count = this.#player.count(); count > 0; count--) {
      const event = this.#player.eventAt(count);
      if (!event) return;
      yield event;
      const changed = this.#versions.findLast((version) => version.count < count)?.count ?? count;
      if (count - changed > LONG_WAIT_EVENTS) count = changed + 1;
    }
  }

  #at(count: number): Request | null {
    return this.#versions.findLast((version) => version.count <= count)?.request ?? null;
  }

  #read(event: AuroraEvent): void {
    this.#readCount = event.count;
    const last = this.#versions.at(-1);
    // A kill in the instant of the outcome still belongs to the request.
    this.#isClosed = !!last && this.#kind.isFinished(last.request) && event.timeUs > last.at.timeUs;
    if (this.#isClosed) return;
    const request = last ? this.#kind.follow(last.request, event) : this.#kind.start(event);
    if (!request) this.#isClosed = true;
    else if (request !== last?.request)
      this.#versions.push({ count: event.count, at: positionOf(event), request });
  }

  #discardOutdated(): void {
    const [before, run] = [this.#run, this.#player.run()];
    if (run === before) return;
    const changedAt = positionOfDivergence(before, run);
    this.#versions = hasSameScenarioAndSeed(before, run)
      ? this.#versions.filter(({ at }) => !changedAt || comparePositions(at, changedAt) <= 0)
      : [];
    this.#run = run;
    this.#readCount = this.#versions.at(-1)?.count ?? this.#startCount - 1;
    this.#isClosed = false;
  }
}
