/**
 * Receives every press and every request to move time, asks `directorMachine` what it means, and passes
 * it to a driver or the player. Drivers tell it when their mode starts and ends.
 */
import { initialTransition, transition } from 'xstate';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { Grain, RunPlayer, SkipRequest } from '../run/run-player.ts';
import {
  type DirectorAction,
  type DirectorEvent,
  directorMachine,
  type LastingMode,
  type Mode,
  type Press,
  type TourPhase,
} from './director-machine.ts';
import type { Direction, Driver, Outcome, ReplayDriver, TourDriver } from './driver.ts';
import { arrive, isTimeRunning, travelerOf } from './traveler.ts';

type Roles = Record<Mode, Driver> & { replaying: ReplayDriver; tour: TourDriver };

/** Each action gets the event that has caused it, and reads only its own fields. */
type Actions = Record<DirectorAction, (event: Press & { plays: boolean; jump(): void }) => unknown>;

export class Director {
  readonly #player: RunPlayer;
  readonly #reducedMotion: () => boolean;
  #snapshot = initialTransition(directorMachine)[0];
  #cast: readonly { readonly role: keyof Roles; readonly driver: object }[] = [];
  readonly #changes = new Emitter();
  /** Reports a change of the mode, of the tour's phase, or of whether a trip is under way. */
  readonly subscribe = this.#changes.subscribe;

  constructor(player: RunPlayer, reducedMotion: () => boolean) {
    this.#player = player;
    this.#reducedMotion = reducedMotion;
    travelerOf(player).subscribe(this.#changes.emit);
  }

  mode = (): Mode => this.#snapshot.value.mode;
  tour = (): TourPhase => this.#snapshot.value.tour;
  isReplaying = (): boolean => this.mode() === 'replaying';
  /** Null outside a replay. */
  returnTo = (): Position | null => this.#snapshot.context.returnTo;
  /** True while the sandbox shows the step bar. */
  hasSteps = (): boolean => this.isReplaying() || this.#hasStarted('stepping');
  #hasStarted = (mode: LastingMode): boolean => this.#snapshot.context.started.includes(mode);

  /** True if the play button must offer Pause. */
  isPlaying = (): boolean =>
    this.isReplaying() ? !!this.#driver('replaying').isPlaying?.() : isTimeRunning(this.#player);
  /** True if `toggle` pauses. It also stops a step or a seek. */
  isMoving = (): boolean =>
    this.isPlaying() || (!this.isReplaying() && this.#player.state() !== 'paused');

  /** True if the screen, and not the tour, gets this press of the remote. */
  lends = (direction: Direction): boolean =>
    !!(this.#keepsDetour()
      ? this.#driver().continuesAnswer?.(direction)
      : this.#driver('tour').lends?.(direction));

  /** The driver's methods replace those of earlier drivers, until the returned function is called. */
  cast<Role extends keyof Roles>(role: Role, driver: Roles[Role]): () => void {
    const entry = { role, driver };
    this.#cast = [...this.#cast, entry];
    return () => {
      this.#cast = this.#cast.filter((each) => each !== entry);
    };
  }

  setStarted(mode: LastingMode, isStarted: boolean): void {
    if (isStarted !== this.#hasStarted(mode))
      this.#send({ type: isStarted ? 'START' : 'END', mode });
  }

  setTour(phase: TourPhase): void {
    if (phase !== this.tour()) this.#send({ type: 'TOUR', phase });
  }

  startReplay = (returnTo: Position): void => void this.#send({ type: 'REPLAY', returnTo });
  /** Stays at the moment on screen. */
  endReplay = (): void => void this.#send({ type: 'END_REPLAY' });

  /** Next and Back of a presenter's remote, and the keys that stand for them. */
  remote = (direction: Direction): Outcome =>
    this.#send({
      type: 'REMOTE',
      direction,
      kind: 'remote',
      isLent: this.lends(direction),
      keepsDetour: this.#keepsDetour(),
    });
  /** The screen's own Next and Back. */
  move = (direction: Direction, kind: 'button' | 'inner' = 'button'): Outcome =>
    this.#send({ type: 'MOVE', direction, kind });
  main = (): Outcome => this.#send({ type: 'MAIN' });
  escape = (): Outcome => this.#send({ type: 'ESCAPE' });
  /** Leaves the mode, also in a tour. Reduced motion keeps what it covered from playing. */
  leave = (plays = true): Outcome => this.#send({ type: 'LEAVE', plays });

  toggle = (): void => void this.#send({ type: 'TOGGLE' });
  play = (): void => void this.#send({ type: 'PLAY' });
  pause = (): void => void this.#send({ type: 'PAUSE' });
  seek = (to: Position): void => this.#jump(() => this.#player.seek(to));
  /** Unlike a plain seek, this also cancels what playback was waiting for. */
  pauseAt(to: Position): void {
    this.pause();
    this.seek(to);
  }
  seekUntil = (toUs: Micros, isEnd?: (event: AuroraEvent) => boolean): void =>
    this.#jump(() => this.#player.seekUntil(toUs, isEnd));
  step = (grain: Grain, direction: Direction): void =>
    this.#jump(() => this.#player.step(grain, direction));
  stepTo = (isEnd: (event: AuroraEvent) => boolean): void =>
    this.#jump(() => this.#player.stepTo(isEnd));
  requestSkip = (request: SkipRequest): void => this.#jump(() => this.#player.requestSkip(request));
  /** Cuts to the stop of the trip or the step under way. */
  arrive = (): void => void arrive(this.#player);

  /**
   * Holds time still in any mode, and returns a function that lets it go on. Unlike `pause`, this cancels
   * nothing: the traveler holds its trip, and a seek still reaches its target.
   */
  hold = (): (() => void) => {
    const player = this.#player;
    player.suspend();
    // A step or a seek that is in progress may start playback when it ends.
    const unsubscribe = player.subscribe(() => player.suspend());
    return () => {
      unsubscribe();
      player.resume();
    };
  };
  /** Unlike `hold`, this gives way to the user's next press. */
  suspend = (): void => this.#player.suspend();
  resume = (): void => this.#player.resume();

  #jump = (jump: () => void): void => void this.#send({ type: 'JUMP', jump });

  #keepsDetour = (): boolean => this.tour() === 'detour' && !!this.#driver('tour').keepsDetour?.();

  #driver<Role extends keyof Roles = Mode>(role = this.mode() as Role): Partial<Roles[Role]> {
    const drivers = this.#cast.filter((each) => each.role === role).map(({ driver }) => driver);
    return Object.assign({}, ...drivers);
  }

  readonly #actions: Actions = {
    move: (press) =>
      this.#driver().move?.(press.direction) || this.#send({ ...press, type: 'NO_STOP' }),
    leadOn: ({ direction }) => this.#driver().leadOn?.(direction) ?? false,
    start: () => this.#driver().start?.() ?? false,
    leave: ({ plays }) => this.#driver().leave?.(plays && !this.#reducedMotion()),
    moveTour: ({ direction }) => this.#driver('tour').move?.(direction) ?? false,
    returnToMoment: () => this.#driver('tour').returnToMoment?.(),
    toggle: () => (this.isMoving() ? this.pause() : this.#driver().resume?.() || this.play()),
    play: () => (this.#driver().play ?? (() => this.#player.play()))(),
    pause: () => this.#player.pause(),
    jump: ({ jump }) => jump(),
    toggleReplay: () => this.#driver('replaying').toggle?.(),
    cancelReplay: () => this.#driver('replaying').cancel?.(),
  };

  /** An actor would queue the events that its actions cause, but their senders need the new mode at once. */
  #send(event: DirectorEvent): Outcome {
    const before = this.#snapshot;
    const [after, actions] = transition(directorMachine, before, event);
    this.#snapshot = after;
    let outcome: unknown = false;
    // XState lists a raised event among the actions, although it has already handled it.
    for (const { type, info } of actions.filter((action) => action.type in this.#actions))
      outcome = this.#actions[type as DirectorAction](info.event as never);
    if (after.context !== before.context || !after.matches(before.value)) this.#changes.emit();
    return (outcome ?? true) as Outcome;
  }
}
