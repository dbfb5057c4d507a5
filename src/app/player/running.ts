import type { Run } from '../../scenario/run.ts';
import { endOfInstant, type Micros, type Position } from '../../sim/engine/time.ts';
import type { SlicedTask } from '../clock/errand.ts';
import type { Grain } from '../run/contract.ts';
import { Course, type Loop } from '../run/course.ts';
import type { Awaited, Skipped } from '../run/run-player.ts';
import { Idleness, skipSpans } from './guided-pace.ts';
import { DEFAULT_RATE, frameUs, STILL_MS } from './playback.ts';
import type { Playhead, Stops } from './playhead.ts';
import type { Grains } from './step-target.ts';

/** At a higher speed nobody follows beats: as much time passes from picture to picture as in motion. */
const LEGIBLE_US = 5_000;

interface RunningParts {
  readonly head: Playhead;
  readonly grains: Grains;
  run(): Run;
  pauseAt(): Stops;
  guided(): boolean;
  nothingAhead(grain: Grain): void;
  /** Ends playing where it is. */
  pause(): void;
}

/** How time runs while a run is played: how fast, what is skipped of it, where it turns back and where it ends. */
export class Running {
  readonly #parts: RunningParts;
  readonly #course = new Course();
  readonly #idleness = new Idleness();
  #rateUs: Micros = DEFAULT_RATE;
  #skipped: Skipped | null = null;
  /** What time runs for, by itself; nothing when somebody lets it run. */
  #awaited: readonly Awaited[] = [];

  constructor(parts: RunningParts) {
    this.#parts = parts;
  }

  get rateUs(): Micros {
    return this.#rateUs;
  }
  get skipped(): Skipped | null {
    return this.#skipped;
  }
  get awaits(): boolean {
    return this.#awaited.length > 0;
  }
  get loop(): Loop | null {
    return this.#course.loop;
  }

  setRate(rateUs: Micros): void {
    this.#rateUs = rateUs;
    this.#parts.head.pace.reset();
    this.#idleness.end();
  }

  setLoop(loop: Loop | null): void {
    this.#course.setLoop(loop);
  }

  /** Another run is shown, from here on. */
  opened(run: Run, at: Position, endUs: Micros | null): void {
    this.#course.opened(run, at, endUs);
    this.leftWorld();
  }

  /** Another world is shown: a stretch of the one before means nothing in it. */
  leftWorld(): void {
    this.#course.setLoop(null);
    this.jumped();
  }

  /** Another moment is shown, to which no time ran on. */
  jumped(): void {
    this.#skipped = null;
    this.#awaited = [];
  }

  /** Time runs until something comes; `besides`: and until all that was waited for already has. */
  await(awaited: Awaited, besides: boolean): void {
    this.#idleness.end();
    this.#awaited = besides ? [...this.#awaited, awaited] : [awaited];
  }

  /** From where it is played, when that is not here. */
  begin(): Position | null {
    this.#idleness.end();
    this.#awaited = [];
    return this.#turn() ?? this.beginning();
  }

  /** Where a script begins anew that has just ended; null anywhere else. */
  beginning(): Position | null {
    return this.#course.beginning(this.#parts.run(), this.#parts.head.shownUs);
  }

  /** Lets the time of a frame pass. What leads on from there when that is no frame; null when it is. */
  pass(wallMs: number): SlicedTask | null {
    const { head, guided, pause } = this.#parts;
    this.#idleness.pass(wallMs);
    const remainingUs = this.#limitUs() - head.shownUs;
    const spanUs = Math.min(frameUs(wallMs, this.#rateUs), remainingUs);
    if (!head.runOn(spanUs, this.#stops()) || this.beginning() !== null) {
      pause();
      return null;
    }
    if (this.#isInVain()) return null;
    const from = this.#turn();
    if (from === null) return guided() && this.#idleness.isLong() ? this.#skipIdle() : null;
    this.#idleness.end();
    return head.seek(from);
  }

  /** One still picture of reduced motion: what is waited for, else the next beat. */
  still(): SlicedTask {
    if (this.awaits) return this.#fetch();
    const from = this.#turn();
    if (from !== null) return this.#parts.head.seek(from);
    return this.#rateUs > LEGIBLE_US ? this.#stillMoment() : this.#stillBeat();
  }

  /** Nobody has to sit through every beat on the way to what they wait for. */
  *#fetch(): SlicedTask {
    const { head, pause } = this.#parts;
    if (yield* head.seekStop(this.#limitUs(), this.#pauseAt())) pause();
    else this.#isInVain();
  }

  *#stillMoment(): SlicedTask {
    const { head, pause } = this.#parts;
    const toUs = Math.min(this.#limitUs(), head.shownUs + (this.#rateUs * STILL_MS) / 1_000);
    const stopped = yield* head.seekStop(toUs, this.#pauseAt());
    if (!stopped) yield* head.seek(endOfInstant(Math.floor(toUs)));
    if (stopped || this.beginning() !== null) pause();
  }

  *#stillBeat(): SlicedTask {
    const { head, nothingAhead, pause } = this.#parts;
    const limitUs = this.#limitUs();
    const found = yield* head.beginStep('beat', this.#rateUs);
    if (limitUs < (found ? head.targetUs : Number.POSITIVE_INFINITY)) {
      yield* head.seek(endOfInstant(limitUs));
      if (this.beginning() !== null) pause();
      return;
    }
    if (!found) nothingAhead('beat');
    const goesOn = found && (yield* head.finishWatched(this.#pauseAt()));
    if (!goesOn) pause();
  }

  /** Whoever waits for something is not led back before it comes. */
  #turn = (): Position | null => (this.awaits ? null : this.#course.turn(this.#parts.head.shownUs));

  #limitUs(): number {
    const { run, head } = this.#parts;
    if (!this.awaits) return this.#course.limitUs(run(), head.shownUs);
    return Math.max(head.shownUs, ...this.#awaited.map(({ untilUs }) => untilUs()));
  }

  /** Ends playing where waiting has an end, and tells whoever waits. */
  #isInVain(): boolean {
    if (!this.awaits || this.#limitUs() > this.#parts.head.shownUs) return false;
    const missed = this.#awaited;
    this.#awaited = [];
    this.#parts.pause();
    for (const awaited of missed) awaited.missed();
    return true;
  }

  /** What playing stops at: what somebody asked for, and the last thing that it goes on for. */
  #pauseAt(): Stops {
    const stops = this.#parts.pauseAt();
    if (!this.awaits) return stops;
    return (event) => {
      this.#awaited = this.#awaited.filter((awaited) => !awaited.comes(event));
      return (stops?.(event) ?? false) || !this.awaits;
    };
  }

  /** What stops playing; with guided pace, all that happens is looked at. */
  #stops(): Stops {
    const { guided, grains } = this.#parts;
    const stops = this.#pauseAt();
    if (!guided()) return stops;
    return (event) => {
      if (grains.isBeat(event)) this.#idleness.end();
      return stops?.(event) ?? false;
    };
  }

  /** Nothing has happened for a while: on to what comes next. */
  *#skipIdle(): SlicedTask {
    const { head, pause } = this.#parts;
    const limits = { ...skipSpans(this.#rateUs), limitUs: this.#limitUs() };
    const skip = yield* head.skipIdle(limits, this.#pauseAt());
    if (skip === null) return;
    this.#skipped = skip;
    if (skip.stopped || this.beginning() !== null) pause();
  }
}
