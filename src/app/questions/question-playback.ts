import type { PauseCondition } from '../../lessons/questions/question.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { StopConditionTracker } from './stop-condition-tracker.ts';

interface QuestionPlaybackDeps {
  readonly player: RunPlayer;
  reducedMotion(): boolean;
}

/** Lets time run for what a question waits for. */
export class QuestionPlayback {
  readonly #deps: QuestionPlaybackDeps;
  /** How fast time runs in the present question, unless something has to be waited for. */
  readonly #baseRateUs: () => Micros | null;
  /** Keeps the pace of what is waited for no longer. */
  #stopRateSync = (): void => {};
  /** Time runs at the pace that each of several things takes. */
  isMultiPhase = false;

  constructor(deps: QuestionPlaybackDeps, baseRateUs: () => Micros | null) {
    this.#deps = deps;
    this.#baseRateUs = baseRateUs;
  }

  /** Plays until something has come; where motion is reduced, shows it at once. */
  async playUntil(until: PauseCondition): Promise<void> {
    const { player, reducedMotion } = this.#deps;
    // A change of the past may take longer than a frame.
    if (player.state() === 'seeking' && !(await player.settled())) return;
    // Of two things that are waited for at once, the later one has its pace.
    this.#stopRateSync();
    const tracker = new StopConditionTracker(until, player.position().timeUs);
    const syncRate = (): void => {
      const rateUs = tracker.rateUs ?? this.#baseRateUs() ?? player.rateUs();
      if (rateUs !== player.rateUs()) player.setRate(rateUs);
    };
    syncRate();
    if (reducedMotion()) {
      player.stepTo((event) => tracker.shouldStopAt(event) || event.timeUs >= tracker.deadlineUs());
      const timeUs = (await player.settled()) ? tracker.deadlineUs() : Number.POSITIVE_INFINITY;
      // A step ends at an event, which may be long after.
      if (player.position().timeUs > timeUs) player.seek({ timeUs, n: 0 });
      return;
    }
    const matches = (event: AuroraEvent): boolean => tracker.shouldStopAt(event);
    player.playUntil({ matches, deadlineUs: tracker.deadlineUs, onTimeout: () => {} });
    this.isMultiPhase = until.next !== undefined;
    // The player hears of another pace between two frames.
    this.#stopRateSync = player.subscribe(() => {
      if (player.isWaiting()) return syncRate();
      this.isMultiPhase = false;
      this.#stopRateSync();
    });
  }
}
