import type { StoreApi } from 'zustand/vanilla';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import type { Position } from '../../sim/engine/time.ts';
import type { Director } from '../director/director.ts';
import { afterSeek } from '../run/after-seek.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { followWordOfRun } from './follow-word.ts';
import { isTypedSelection, type StepSelection } from './step-selection.ts';
import type { Stepper } from './stepper.ts';

/** These actions start another request or leave the steps, so a detour ends before them. */
const EXITS: readonly (string | undefined)[] = ['write', 'resume', 'return', 'coalesce'];

let LoadedStepper: typeof Stepper | null = null;

export async function loadStepper(): Promise<void> {
  LoadedStepper = (await import('./stepper.ts')).Stepper;
}

/**
 * Stands in for the `Stepper`, whose code the first picture does not need. A command loads that
 * code. Code that selects a request by other means must call `loadStepper`.
 */
export class LazyStepper {
  readonly #player: RunPlayer;
  readonly #director: Director;
  readonly #selection: StepSelection;
  readonly #word: StoreApi<string>;
  readonly #changes = new Emitter();
  readonly subscribe = this.#changes.subscribe;
  #stepper: Stepper | null = null;
  #pendingDrops = 0;
  /** How far the run had played when the user went back to an earlier write. */
  #live: { readonly run: Run; readonly at: Position; readonly selection: string | null } | null =
    null;
  /** Ends stepping at the SQL tab's results. The sandbox alone has no such tab. */
  returnToSql: (() => void) | null = null;
  /** Names the view of the tools that `leave` returns to, unless it is Cluster. */
  coveredView?: () => string | undefined;

  constructor(
    player: RunPlayer,
    director: Director,
    selection: StepSelection,
    word: StoreApi<string>,
  ) {
    this.#word = word;
    this.#player = player;
    this.#director = director;
    this.#selection = selection;
    followWordOfRun(player, word);
    this.subscribe(this.#report);
    if (!this.loaded) selection.subscribe(() => this.#stepper || this.#changes.emit());
    director.cast('stepping', {
      leave: (plays) => this.leave(plays),
      resume: () => !!this.loaded?.isPausedOnTheWay() && this.forward(),
      continuesAnswer: (direction) => direction === 1 && !this.#endsAnswer(),
    });
  }

  #endsAnswer(): boolean {
    const action = this.isSeeking() ? 'step' : this.loaded?.nextAction().kind;
    // The writer's crash is no part of the answer to a kill.
    return EXITS.includes(action) || (action === 'crash' && !!this.loaded?.undoableAct());
  }

  #report = (): void => this.#director.setStarted('stepping', this.isActive());

  /** The stepper, or null until its code has loaded. */
  get loaded(): Stepper | null {
    if (this.#stepper || !LoadedStepper) return this.#stepper;
    this.#stepper = new LoadedStepper(this.#player, this.#selection, this.#word, () =>
      this.leave(true),
    );
    this.#stepper.subscribe(() => this.#changes.emit());
    return this.#stepper;
  }

  async #run<T>(command: (stepper: Stepper) => Promise<T>): Promise<T> {
    if (!this.loaded) return loadStepper().then(() => this.#run(command));
    const done = command(this.loaded);
    this.#report();
    return done;
  }

  stop = (): void => this.#selection.setState(null);
  /** True if `leave` returns to the SQL that the user typed. */
  leadsToSql = (): boolean => !!this.returnToSql && isTypedSelection(this.#selection.getState());

  /** Returns to the SQL or else to the live cluster, which plays if `plays` is true. */
  leave(plays: boolean): void {
    if (this.leadsToSql()) this.returnToSql?.();
    else {
      const [player, live] = [this.#player, this.#live];
      const returns = live?.run === player.run() && live.selection === this.#selection.getState();
      this.stop();
      if (returns) player.seek(live.at);
      if (plays && returns) void afterSeek(player, () => player.play());
      else if (plays) player.play();
    }
  }

  /** `leave` then returns to the present, unless the user has changed the run. */
  async followPastWrite(arrivalCount: number): Promise<void> {
    const [run, at] = [this.#player.run(), this.#player.edge()];
    await this.#run((stepper) => stepper.followPastWrite(arrivalCount));
    this.#live = { run, at, selection: this.#selection.getState() };
  }

  /** Runs `drop`, and steps through the affected write if it resolves to true. */
  async followDrop(drop: () => Promise<boolean>): Promise<void> {
    this.#pendingDrops++;
    try {
      if (await drop()) await this.#run((stepper) => stepper.followDrop());
    } finally {
      this.#pendingDrops--;
      this.#changes.emit();
    }
  }

  /** True from a drop until it is known whether stepping starts, which may wait for the code. */
  hasPendingDrop = (): boolean => this.#pendingDrops > 0;
  isActive = (): boolean => this.loaded?.isActive() ?? this.#selection.getState() !== null;
  /** True at rest on the last step of the reader's word. */
  isFinished = (): boolean =>
    !this.isSeeking() && this.#player.state() === 'paused' && !!this.loaded?.place()?.asksForWord;
  isSeeking = (): boolean => this.loaded?.isSeeking() ?? false;
  isPlayingThrough = (): boolean => this.loaded?.isPlayingThrough() ?? false;
  moment = () => this.loaded?.moment() ?? null;
  forward = (group?: GroupId | null) => this.#run((stepper) => stepper.forward(group));
  readBack = () => this.#run((stepper) => stepper.readBack());
  readAgain = () => this.#run((stepper) => stepper.readAgain());
  followRead = (group?: GroupId | null, from?: string) =>
    this.#run((stepper) => stepper.followRead(group, from));
  back = () => this.#run((stepper) => stepper.back());
  undo = () => this.#run((stepper) => stepper.undo());
  act = (act: Act) => this.#run((stepper) => stepper.act(act));
  replaceRun = (run: Run) => this.#run((stepper) => stepper.replaceRun(run));
}
