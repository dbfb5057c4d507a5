export type Direction = 1 | -1;

/** False if a press finds nothing to do. A promise settles once the press has had its effect. */
export type Outcome = boolean | Promise<unknown>;

/**
 * Finds the stops of one mode. The director's machine decides which driver gets a press, and what
 * follows if it has no stop. A driver omits the methods that mean nothing in its mode.
 */
export interface Driver {
  /** Goes to the next stop (1) or the previous one (-1). */
  move?(direction: Direction): Outcome;
  /** Opens what follows the last stop, or what precedes the first. */
  leadOn?(direction: Direction): Outcome;
  /** Runs the action that the live picture offers. */
  start?(): Outcome;
  /** True if a detour's answer has a stop in that direction. */
  continuesAnswer?(direction: Direction): boolean;
  /** Returns to what the mode covers, which plays if `plays` is true. */
  leave?(plays: boolean): unknown;
  /** Goes on to the stop that a pause has kept it from. Returns false if there is none. */
  resume?(): Outcome;
  /** Starts playback, where the player's own would not do. */
  play?(): void;
}

/** A replay plays from stop to stop by itself, while the player is paused. */
export interface ReplayDriver extends Driver {
  isPlaying(): boolean;
  toggle(): void;
  cancel(): void;
}

export interface TourDriver {
  move?(direction: Direction): Outcome;
  returnToMoment?(): void;
  /** True if the moment's lesson gets this press of the remote. */
  lends?(direction: Direction): boolean;
  /** True if a detour keeps the remote until its answer has ended. */
  keepsDetour?(): boolean;
}
