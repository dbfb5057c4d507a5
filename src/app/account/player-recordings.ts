import type { Account } from '../../analysis/account/account.ts';
import { earliest, RunRecording } from '../../analysis/account/run-recording.ts';
import { withAllActions } from '../../scenario/acts/left-out.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import {
  comparePositions,
  endOfInstant,
  type Position,
  START_POSITION,
} from '../../sim/engine/time.ts';
import { hasSameScenarioAndSeed } from '../run/run-history.ts';
import type { RunPlayer } from '../run/run-player.ts';

/** A recording that is at most this many events behind catches up at once, instead of in slices. */
export const SHORT_GAP_EVENTS = 1_024;

/** During a seek, a recording that is further behind simulates this many events for each new one. */
const CATCH_UP_RATE = 16;

export interface Accounts {
  readonly account: Account;
  /** The account of the run with its left-out action put back, or null if none is left out. */
  readonly original: Account | null;
}

const itself = (world: World): World => world;

function lastWholeInstant(reached: Position): Position {
  if (comparePositions(reached, endOfInstant(reached.timeUs)) === 0) return reached;
  return reached.timeUs > 0 ? endOfInstant(reached.timeUs - 1) : START_POSITION;
}

/** Returns a recording of `run` with the longest past that is known, if any is. */
export const forkFurthest = (known: readonly RunRecording[], run: Run): RunRecording | undefined =>
  known
    .filter((each) => hasSameScenarioAndSeed(each.run, run))
    .map((each) => each.forkFor(run))
    .sort((a, b) => b.count - a.count)[0];

/**
 * The recordings of the player's present run, and of that run with all its actions. The two number
 * their events differently, so the original always goes to the end of a microsecond.
 */
export class PlayerRecordings {
  readonly #player: RunPlayer;
  readonly all: [shown: RunRecording, ...original: RunRecording[]];
  #latest: { readonly key: string; readonly accounts: Accounts } | null = null;

  /** Reuses what it can of `known`, so leaving an action out simulates only the new run. */
  constructor(player: RunPlayer, known: readonly RunRecording[]) {
    const recordingOf = (run: Run): RunRecording =>
      forkFurthest(known, run) ?? RunRecording.start(run, player.forkBeforeAct(-1));
    const run = player.run();
    this.#player = player;
    this.all = [
      recordingOf(run),
      ...(run.leftOut?.length ? [recordingOf(withAllActions(run))] : []),
    ];
  }

  get shown(): RunRecording {
    return this.all[0];
  }

  /** Continues from another recording of the shown run, if that one has got further. */
  continueFrom(recording: RunRecording): void {
    if (recording.count > this.shown.count) this.all[0] = recording.forkFor(this.shown.run);
  }

  /** Takes an event that the player has simulated for the first time. */
  read(event: AuroraEvent, isStopped: boolean): void {
    const world = this.#player.inspect(itself);
    const shown = this.all[0];
    const missed = event.count - 1 - shown.count;
    if (missed > 0 && missed <= SHORT_GAP_EVENTS) shown.advanceTo(world.position, missed);
    else if (missed > 0 && !isStopped && this.#player.state() === 'seeking')
      shown.advanceTo(world.position, CATCH_UP_RATE);
    shown.read(event, world, this.#player.writes());
  }

  /** Returns `to`, or the earlier position at which a recording ends. */
  reachedBy(to: Position): Position {
    const [shown, original] = this.all;
    if (shown.count >= this.#player.cachedRange().to) shown.markReached(this.#player.edge());
    return earliest([to, shown.reached, original ? lastWholeInstant(original.reached) : to]);
  }

  covers(to: Position): boolean {
    return comparePositions(this.reachedBy(to), to) === 0;
  }

  /** Records at most `maxEvents` more events of each run. Returns true once both cover `to`. */
  advanceTo(to: Position, maxEvents: number): boolean {
    if (this.covers(to)) return true;
    const [shown, original] = this.all;
    shown.advanceTo(to, maxEvents);
    original?.advanceTo(endOfInstant(to.timeUs), maxEvents);
    return this.covers(to);
  }

  accountsAt(until: Position, playedTo?: Position): Accounts {
    const key = [until.timeUs, until.n, playedTo?.timeUs, playedTo?.n].join();
    if (this.#latest?.key !== key) {
      const [shown, original] = this.all;
      const accounts = {
        account: shown.accountAt(until, playedTo),
        original: original?.accountAt(endOfInstant(until.timeUs), playedTo) ?? null,
      };
      this.#latest = { key, accounts };
    }
    return this.#latest.accounts;
  }
}
