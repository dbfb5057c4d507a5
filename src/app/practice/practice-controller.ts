import type { ClusterModel } from '../../analysis/cluster/model.ts';
import { createMemo } from '../../base/memoize.ts';
import type { FrameDisplay } from '../../graphics/scene/cluster/display.ts';
import { isPracticeName, type PracticeName } from '../../lessons/names.ts';
import { isSoundAnswer, type Problem, parseAnswer } from '../../lessons/practice/problem.ts';
import type { createProblem } from '../../lessons/practice/problems.ts';
import type { Task } from '../../lessons/practice/tasks.ts';
import { quoteValue } from '../../scenario/quote.ts';
import { assert } from '../../sim/engine/assert.ts';
import { Emitter } from '../../sim/engine/emitter.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { formatList } from '../../text/format.ts';
import { cut, play, settle, type TravelDeps } from '../director/legs.ts';
import { type Legs, travelerOf } from '../director/traveler.ts';
import { DEFAULT_PLAYBACK_RATE } from '../player/playback.ts';
import type { QuestionController } from '../questions/question-controller.ts';
import { playheadSource } from '../selectors/segments.ts';
import type { AppStore } from '../store/app-store.ts';
import type { PracticeAddress } from './practice-address.ts';
import { nextSeed, randomSeed, type Seed, seedNumber } from './seed.ts';

/** A problem, and how far the reader has got with it. */
export interface Attempt extends PracticeAddress {
  readonly name: PracticeName;
  readonly seed: Seed;
  readonly problem: Problem;
}

interface ProblemFrame {
  readonly model: ClusterModel;
  readonly time: Omit<FrameDisplay, 'theme'>;
}

interface PracticeDeps extends TravelDeps {
  readonly store: AppStore;
  readonly questions: QuestionController;
}

/** How long a step of “Show me” plays. Its caption stays until the reader moves on. */
const STEP_SECONDS = 4;

/**
 * Runs the practice screens. A problem is graded on a simulation of its own. The player holds the
 * same run for “Show me” and “All tools”, so nothing that happens to the player changes a verdict.
 */
export class PracticeController {
  readonly #deps: PracticeDeps;
  readonly #changes = new Emitter();
  readonly subscribe = this.#changes.subscribe;
  readonly #answers = new Emitter<Attempt>();
  /** Reports each answer that the reader gives on screen, but not one that comes from a link. */
  readonly onAnswer = this.#answers.subscribe;
  /** The last attempt of each kind, so that the reader can look up a rule and return. */
  readonly #attempts = new Map<PracticeName, Attempt>();
  #createProblem: typeof createProblem | null = null;
  #current: Attempt | null = null;
  readonly #models = createMemo<ClusterModel>();

  constructor(deps: PracticeDeps) {
    this.#deps = deps;
    const { store, questions } = deps;
    store.subscribe(({ screen }, before) => screen !== before.screen && this.#followScreen());
    questions.subscribe(() => this.#hasLostRun() && this.#followScreen());
  }

  /** Must resolve before a practice screen opens. */
  async load(): Promise<void> {
    this.#createProblem = (await import('../../lessons/practice/problems.ts')).createProblem;
  }

  current = (): Attempt | null =>
    this.#current?.name === this.#screenName() ? this.#current : null;

  /** Sets the problem that an address names, or a random one, and checks the address against it. */
  resolve(name: PracticeName, address: PracticeAddress): Result<Attempt> {
    const attempt = this.#createAttempt(name, address.seed ?? randomSeed(), address.task);
    const { problem } = attempt;
    const { step } = address;
    if (step > problem.steps.length) return err(`The solution has no step ${quoteValue(step)}.`);
    if (address.answer === null) return ok({ ...attempt, step });
    const answer = parseAnswer(problem, address.answer);
    if (answer !== null) return ok({ ...attempt, answer, step });
    const choices = formatList(problem.choices).toLowerCase();
    const hint = problem.isMultiple ? ' Join several with hyphens, or use "none".' : '';
    return err(
      `${quoteValue(address.answer)} is not an answer to this problem. Its choices are ${choices}.${hint}`,
    );
  }

  open(attempt: Attempt): void {
    const { player, questions } = this.#deps;
    this.#attempts.set(attempt.name, attempt);
    player.batch(() => {
      void questions.start(attempt.name, null, true);
      this.#show(attempt);
    });
  }

  close(): void {
    if (this.#current?.name !== this.#screenName()) this.#current = null;
  }

  /** Only the first answer counts. */
  answer(answer: string): void {
    const attempt = this.current();
    if (!attempt || attempt.answer !== null || attempt.step > 0) return;
    this.#show({ ...attempt, answer });
    this.#answers.emit({ ...attempt, answer });
    if (isSoundAnswer(attempt.problem, answer))
      this.#deps.store.getState().markQuestionSeen(attempt.name);
  }

  tryAnother(): void {
    const attempt = this.current();
    if (attempt) this.pose(nextSeed(attempt.seed), attempt.task);
  }

  /** Shows another problem of the open kind. */
  pose(seed: Seed, task: Task | null): void {
    const name = this.current()?.name;
    if (name) this.#show(this.#createAttempt(name, seed, task));
  }

  /** Moves through “Show me”. A step forward plays its part of the run. Returns false at either end. */
  step(by: number): boolean {
    const attempt = this.current();
    const step = (attempt?.step ?? 0) + by;
    if (!attempt || step < 0 || step > attempt.problem.steps.length) return false;
    this.#show({ ...attempt, step }, by > 0 && !this.#deps.reducedMotion());
    return true;
  }

  /** Returns what the picture shows, and its playback state. Only “Show me” follows the player. */
  frameOf(attempt: Attempt): ProblemFrame {
    const { player, reducedMotion } = this.#deps;
    const { problem, answer } = attempt;
    const step = problem.steps[attempt.step - 1] ?? null;
    const isLive = step !== null && player.run() === problem.run;
    const view = isLive ? player.view() : problem.posed.view;
    const model = this.#models([attempt, view], () =>
      problem.modelOf({ answer, step, source: isLive ? playheadSource(player) : problem.posed }),
    );
    const time = {
      shownUs: isLive ? player.shownUs() : view.timeUs,
      rateUs: player.rateUs(),
      isPlaying: isLive && player.isPlaying(),
      reducedMotion: reducedMotion(),
    };
    return { model, time };
  }

  #createAttempt(name: PracticeName, seed: Seed, task: Task | null = null): Attempt {
    assert(this.#createProblem, 'the practice problems have not loaded');
    const last = this.#attempts.get(name);
    const isSame = last?.seed === seed && last.task === task;
    const problem = isSame ? last.problem : this.#createProblem(name, seedNumber(seed), task);
    return { name, seed, task, problem, answer: null, step: 0 };
  }

  #screenName(): PracticeName | null {
    const { screen } = this.#deps.store.getState();
    return screen.kind === 'practice' && isPracticeName(screen.lesson) ? screen.lesson : null;
  }

  #hasLostRun(): boolean {
    const attempt = this.current();
    return attempt !== null && attempt.problem.run !== this.#deps.player.run();
  }

  #followScreen(): void {
    const name = this.#screenName();
    if (name) this.#show(this.#attempts.get(name) ?? this.#createAttempt(name, randomSeed()));
  }

  #show(attempt: Attempt, plays = false): void {
    const { player } = this.#deps;
    const { run, steps, posed } = attempt.problem;
    const { fromUs, idleFromUs, toUs = posed.view.timeUs } = steps[attempt.step - 1] ?? {};
    const startUs = plays ? (fromUs ?? toUs) : toUs;
    this.#attempts.set(attempt.name, attempt);
    player.batch(() => {
      player.pause();
      player.setRate(DEFAULT_PLAYBACK_RATE);
      if (player.run() === run) player.seek(endOfInstant(startUs));
      else player.open(run, endOfInstant(startUs), null, run.interventions.length);
      this.#current = attempt;
    });
    this.#changes.emit();
    if (startUs < toUs) travelerOf(player).go(this.#play(startUs, idleFromUs ?? toUs, toUs));
  }

  *#play(fromUs: Micros, idleFromUs: Micros, toUs: Micros): Legs {
    const rateUs = Math.ceil((idleFromUs - fromUs) / STEP_SECONDS);
    yield* settle(this.#deps);
    yield* play(this.#deps, idleFromUs, rateUs);
    yield* cut(this.#deps, endOfInstant(toUs));
  }
}
