/**
 * Prepares the next stops of a tour or of the story while the user reads, so that no press waits.
 * It loads their code, and simulates their runs. The player then skips those events when it seeks.
 * Nothing depends on it: a stop that is not ready opens as a link does.
 */

import { memoize } from '../../base/memoize.ts';
import { loadQuestion } from '../../lessons/course/load.ts';
import type { Question } from '../../lessons/kit/question.ts';
import { type LessonName, lessonKindOf } from '../../lessons/names.ts';
import type { AppServices } from '../app.ts';
import { runSlice, type SlicedTask } from '../clock/sliced-task.ts';
import { type PreparedRun, prepareRun, takePrepared } from './prepared-run.ts';
import { findStops, type Stop } from './stops.ts';

/** The player must have stood still for this long, so that the picture's transitions have ended. */
const REST_MS = 500;

interface Job {
  /** Undefined until the stop's code has loaded. */
  question?: Question | null;
  isLoading?: boolean;
  task?: SlicedTask | undefined;
  isDone?: boolean;
  result?: PreparedRun;
}

class LookAhead {
  readonly #app: AppServices;
  /** Most urgent first. */
  #jobs = new Map<Stop, Job>();
  #cancelTimer = (): void => {};

  constructor(app: AppServices) {
    this.#app = app;
    const { playing, player, questions, links, frames } = app;
    playing.setHooks({ prepared: (own, to) => takePrepared(playing, this.#results(), own, to) });
    for (const source of [player, questions, links.tours.state]) source.subscribe(this.#rest);
    frames.onVisibilityChange(this.#rest);
    this.#rest();
  }

  /** The number of stops that it holds, and of those that are not ready yet. */
  status() {
    const jobs = [...this.#jobs.values()];
    return { held: jobs.length, pending: jobs.filter(({ isDone }) => !isDone).length };
  }

  #results = (): PreparedRun[] => [...this.#jobs.values()].flatMap(({ result }) => result ?? []);

  /** Stops the work, and resumes it later if nothing on screen moves. */
  #rest = (): void => {
    const { player, frames } = this.#app;
    this.#cancelTimer();
    if (player.state() !== 'paused' || !frames.isVisible()) return;
    this.#cancelTimer = frames.after(REST_MS, () => {
      const stops = findStops(this.#app, [...this.#jobs.keys()]);
      this.#jobs = new Map(stops.map((stop) => [stop, this.#jobs.get(stop) ?? {}]));
      // A new task continues from the job's result, or from the player if that has overtaken it.
      for (const job of this.#jobs.values()) job.task = undefined;
      this.#work();
    });
  };

  #work = (): void => {
    const { playing, frames } = this.#app;
    if (playing.awaitedWork.size > 0) {
      this.#rest();
      return;
    }
    const [stop, job] = [...this.#jobs].find(([, it]) => !it.isDone && !it.isLoading) ?? [];
    if (!stop || !job) return;
    if (stop.lesson && job.question === undefined) void this.#load(stop.lesson, job);
    else job.isDone = this.#advance(stop, job);
    this.#cancelTimer = frames.after(0, this.#work);
  };

  /** Returns true once the task is over. The press that opens the stop reports any failure. */
  #advance(stop: Stop, job: Job): boolean {
    job.task ??= this.#prepare(stop, job);
    try {
      return runSlice(this.#app.frames, job.task).done === true;
    } catch {
      return true;
    }
  }

  async #load(name: LessonName, job: Job): Promise<void> {
    job.isLoading = true;
    await this.#app.questions.preload(name);
    const isQuestion = lessonKindOf(name) === 'question';
    job.question = isQuestion ? await loadQuestion(name).catch(() => null) : null;
    job.isLoading = false;
    this.#rest();
  }

  *#prepare({ lesson, place }: Stop, job: Job): SlicedTask {
    const [{ playing }, { question }] = [this.#app, job];
    if (question?.preparation) {
      const run = place?.run ?? question.opening(undefined, playing.word.getState())?.run;
      if (run && question.owns?.(run) !== false) yield* question.preparation.fillCaches(run);
    }
    if (!place) return;
    yield* prepareRun(playing, place, !lesson, this.#results(), (result) => {
      job.result = result;
    });
  }
}

/** Starts an app's look-ahead, unless it is running. */
export const lookAheadOf = memoize((app: AppServices) => new LookAhead(app));
