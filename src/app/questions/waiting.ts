import type { PauseCondition } from '../../lessons/questions/question.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { Wait } from './wait.ts';

interface WaitingParts {
  readonly player: RunPlayer;
  reducedMotion(): boolean;
}

/** Lets time run for what a question waits for. */
export class Waiting {
  readonly #parts: WaitingParts;
  /** How fast time runs in the present question, unless something has to be waited for. */
  readonly #paceUs: () => Micros | null;
  /** Keeps the pace of what is waited for no longer. */
  #leavePace = (): void => {};
  /** Time runs at the pace that each of several things takes. */
  isPaced = false;

  constructor(parts: WaitingParts, paceUs: () => Micros | null) {
    this.#parts = parts;
    this.#paceUs = paceUs;
  }

  /** Plays until something has come; where motion is reduced, shows it at once. */
  async until(until: PauseCondition): Promise<void> {
    const { player, reducedMotion } = this.#parts;
    // A change of the past may take longer than a frame.
    if (player.state() === 'seeking' && !(await player.settled())) return;
    // Of two things that are waited for at once, the later one has its pace.
    this.#leavePace();
    const wait = new Wait(until, player.position().timeUs);
    const keepPace = (): void => {
      const rateUs = wait.rateUs ?? this.#paceUs() ?? player.rateUs();
      if (rateUs !== player.rateUs()) player.setRate(rateUs);
    };
    keepPace();
    if (reducedMotion()) {
      player.stepTo((event) => wait.shouldStopAt(event) || event.timeUs >= wait.untilUs());
      const timeUs = (await player.settled()) ? wait.untilUs() : Number.POSITIVE_INFINITY;
      // A step ends at an event, which may be long after.
      if (player.position().timeUs > timeUs) player.seek({ timeUs, n: 0 });
      return;
    }
    const comes = (event: AuroraEvent): boolean => wait.shouldStopAt(event);
    player.playFor({ comes, untilUs: wait.untilUs, missed: () => {} });
    this.isPaced = until.next !== undefined;
    // The player hears of another pace between two frames.
    this.#leavePace = player.subscribe(() => {
      if (player.awaits()) return keepPace();
      this.isPaced = false;
      this.#leavePace();
    });
  }
}
