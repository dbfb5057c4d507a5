/**
 * Finds the outages of one kind of request. A stall begins when a request waits, and ends when any
 * request succeeds. It is an outage once it outlasts its deadline, and then it stays one.
 */
import { isApplicationClient } from '../../../sim/database/statements/connections.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import {
  comparePositions,
  type Micros,
  type Position,
  START_POSITION,
  seconds,
} from '../../../sim/engine/time.ts';
import type { Detour, Stretch } from './experience.ts';
import { countUntil, type Sample, type Series, valueAt, withSample } from './series.ts';

export type Outage = Pick<
  Stretch,
  'fromUs' | 'toUs' | 'evidentUs' | 'isOpen' | 'isAbandoned' | 'endpoints'
>;

interface Stall {
  readonly fromUs: Micros;
  readonly deadlineUs: Micros;
  /** Set while no request waits. Unless another one comes by `expiresUs`, the stall is abandoned. */
  readonly idle: { readonly sinceUs: Micros; readonly expiresUs: Micros } | null;
}

/** A time in which the cluster cannot commit. Acks in flight can still arrive within `graceUs`. */
export interface Blockage {
  readonly sinceUs: Micros;
  readonly graceUs: Micros;
}

/** Stands for the start of a wait for a row lock. It begins no stall, but its client has not given up. */
export const LOCK_WAIT = Infinity;

/** The longest interval between two requests of the lightest steady load, which is one per second. */
const MAX_REQUEST_GAP_US = seconds(2);

function outageAt({ fromUs, deadlineUs, idle }: Stall, nowUs: Micros): Outage | null {
  if (deadlineUs > Math.min(nowUs, idle?.expiresUs ?? nowUs)) return null;
  return idle && idle.expiresUs <= nowUs
    ? { fromUs, evidentUs: deadlineUs, toUs: idle.sinceUs, isOpen: false, isAbandoned: true }
    : { fromUs, evidentUs: deadlineUs, toUs: nowUs, isOpen: true };
}

export class OutageTracker {
  readonly #limitUs: Micros;
  /** When each client's unanswered requests began to wait. */
  #waits = new Map<ActorId, readonly Micros[]>();
  #state = {
    current: { ...START_POSITION, value: null } as Sample<Stall | null>,
    /** The earlier stalls that reached their deadlines. No query can see the others. */
    stalls: AppendLog.empty() as Series<Stall | null>,
    outages: AppendLog.empty() as Series<Outage>,
    /** The outage that began each detour, and null where the detour ended. */
    detours: AppendLog.empty() as Series<Outage | null>,
    blockage: null as Blockage | null,
    /** No stall begins before the previous one has ended. */
    endedUs: 0,
    /** When the newest request that has succeeded began to wait. */
    servedUs: 0,
    /** When the first request that failed in this stall began to wait. */
    failedUs: Infinity,
    expectsMore: false,
  };

  /** Without a blockage, a stall is an outage after `limitUs`. */
  constructor(limitUs: Micros) {
    this.#limitUs = limitUs;
  }

  copy(): OutageTracker {
    const copy = new OutageTracker(this.#limitUs);
    copy.#waits = new Map(this.#waits);
    copy.#state = { ...this.#state };
    return copy;
  }

  get isActive(): boolean {
    return this.#waits.size > 0 || Boolean(this.#state.current.value);
  }

  setBlockage(at: Position, blockage: Blockage | null): void {
    if ((blockage === null) === (this.#state.blockage === null)) return;
    this.#state.blockage = blockage;
    this.#update(at);
  }

  /** Must also follow each success and failure of the client. */
  setWaits(at: Position, client: ActorId, waits: readonly Micros[]): void {
    this.#currentStall(at);
    this.#state.expectsMore ||= waits.length > 0 && isApplicationClient(client);
    if (waits.length > 0) this.#waits.set(client, waits);
    else this.#waits.delete(client);
    this.#update(at);
  }

  succeed(at: Position, sinceUs: Micros): void {
    this.#state.servedUs = Math.max(this.#state.servedUs, sinceUs);
    this.#endStall(at);
  }

  /** Another instance has served a request that was meant for this one. */
  succeedElsewhere(at: Position, sinceUs: Micros): void {
    const state = this.#state;
    const { length } = state.outages;
    this.succeed(at, sinceUs);
    const outage = state.outages.at(length)?.value;
    if (outage && !state.detours.last?.value) state.detours = withSample(state.detours, at, outage);
  }

  endDetour(at: Position): void {
    const { detours } = this.#state;
    if (detours.last?.value) this.#state.detours = withSample(detours, at, null);
  }

  /** `expectsMore` is true for a steady load, whose next request will show whether the stall lasts. */
  fail(at: Position, sinceUs: Micros, expectsMore: boolean, startsOutage = false): void {
    const state = this.#state;
    const stall = this.#currentStall(at);
    if (this.#isOvertaken(sinceUs) && !startsOutage) return;
    state.failedUs = Math.min(state.failedUs, sinceUs);
    state.expectsMore ||= expectsMore;
    const fromUs = stall?.fromUs ?? Math.max(sinceUs, state.endedUs);
    const deadlineUs = Math.min(startsOutage ? at.timeUs : Infinity, stall?.deadlineUs ?? Infinity);
    this.#setStall(at, { fromUs, deadlineUs, idle: null });
  }

  outagesUntil(until: Position): readonly Outage[] {
    const { outages, stalls, current } = this.#state;
    const ended = outages.slice(0, countUntil(outages, until)).map(({ value }) => value);
    const stall = comparePositions(current, until) <= 0 ? current.value : valueAt(stalls, until);
    const latest = stall && outageAt(stall, until.timeUs);
    return latest ? [...ended, latest] : ended;
  }

  detoursUntil(until: Position): readonly Omit<Detour, 'replica'>[] {
    const { detours } = this.#state;
    return detours.slice(0, countUntil(detours, until)).flatMap(({ timeUs, value }, k, all) => {
      const end = all[k + 1];
      return value
        ? { fromUs: value.fromUs, movedUs: timeUs, toUs: (end ?? until).timeUs, isOpen: !end }
        : [];
    });
  }

  /** One request that hangs while later ones succeed is no outage. */
  #isOvertaken(sinceUs: Micros): boolean {
    return sinceUs < this.#state.servedUs && this.#state.blockage === null;
  }

  #currentStall(at: Position): Stall | null {
    const idle = this.#state.current.value?.idle;
    if (idle && idle.expiresUs <= at.timeUs) this.#endStall(at);
    return this.#state.current.value;
  }

  #setStall(at: Position, value: Stall | null): void {
    const { current, stalls } = this.#state;
    if (current.value && current.value.deadlineUs <= at.timeUs)
      this.#state.stalls = withSample(stalls.push(current), at, null);
    this.#state.current = { timeUs: at.timeUs, n: at.n, value };
  }

  #endStall(at: Position): void {
    const state = this.#state;
    const stall = state.current.value;
    const outage = stall && outageAt(stall, at.timeUs);
    if (outage) state.outages = withSample(state.outages, at, { ...outage, isOpen: false });
    this.#setStall(at, null);
    state.endedUs = at.timeUs;
    state.failedUs = Infinity;
    state.expectsMore = false;
  }

  #update(at: Position): void {
    const old = this.#currentStall(at);
    const next = this.#nextStall(old, at.timeUs);
    const isSame =
      old?.fromUs === next?.fromUs &&
      old?.deadlineUs === next?.deadlineUs &&
      old?.idle === next?.idle;
    if (!isSame) this.#setStall(at, next);
  }

  #oldestWaitUs(): Micros {
    let oldestUs = Infinity;
    for (const waits of this.#waits.values())
      for (const sinceUs of waits)
        if (sinceUs < oldestUs && !this.#isOvertaken(sinceUs)) oldestUs = sinceUs;
    return oldestUs;
  }

  #nextStall(old: Stall | null, nowUs: Micros): Stall | null {
    const { blockage, endedUs, failedUs, expectsMore } = this.#state;
    const expiresUs = nowUs + (expectsMore ? MAX_REQUEST_GAP_US : 0);
    const isIdle = this.#waits.size === 0 && blockage === null;
    const idle = isIdle ? (old?.idle ?? { sinceUs: nowUs, expiresUs }) : null;
    if (old && old.deadlineUs <= nowUs) return { ...old, idle };
    const fromUs = Math.max(endedUs, Math.min(failedUs, this.#oldestWaitUs()));
    if (fromUs === Infinity) return null;
    const blockedUs = blockage ? Math.max(fromUs, blockage.sinceUs) + blockage.graceUs : Infinity;
    const deadlineUs = Math.max(nowUs, Math.min(fromUs + this.#limitUs, blockedUs));
    return { fromUs, deadlineUs, idle };
  }
}
