import type { AttemptStack } from '../../lessons/adapters/incident/attempts.ts';
import { IncidentQuestion, playToEnd } from '../../lessons/adapters/incident/incident-question.ts';
import { findMilestones } from '../../lessons/adapters/incident/milestones.ts';
import type { Fix } from '../../lessons/incidents/incident.ts';
import { withInterventions } from '../../lessons/incidents/incident-run.ts';
import { MAX_INTERVENTIONS, type Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros, START_POSITION } from '../../sim/engine/time.ts';
import { RecordingScheduler } from '../background/recording-scheduler.ts';
import type { ReplayThread } from '../background/replay-thread.ts';
import { afterSeek } from '../run/after-seek.ts';
import { interventionLimitMessage } from '../run/run-history.ts';
import type { QuestionController } from './question-controller.ts';
import type { QuestionServices } from './runner/question-deps.ts';

interface IncidentControlsDeps extends Pick<QuestionServices, 'player' | 'store' | 'frames'> {
  readonly questions: QuestionController;
  readonly replayThread: ReplayThread;
}

/**
 * Applies the user's actions to the open incident, and keeps its recordings up to date.
 * It does not depend on the DOM.
 */
export class IncidentControls {
  readonly #deps: IncidentControlsDeps;
  readonly #recordings: RecordingScheduler;

  constructor(deps: IncidentControlsDeps) {
    this.#deps = deps;
    this.#recordings = new RecordingScheduler({
      ...deps,
      attempts: () => this.attempts(),
      onComplete: () => deps.questions.refresh(),
    });
    deps.player.subscribe(() => this.update());
    deps.questions.subscribe(() => this.update());
  }

  /** The incident that the sandbox shows, or null if it shows something else. */
  get question(): IncidentQuestion | null {
    const { questions, store, player } = this.#deps;
    const { question } = questions;
    const isShown = store.getState().hidesTools && question instanceof IncidentQuestion;
    return isShown && question.owns(player.run()) ? question : null;
  }

  attempts(): AttemptStack | null {
    const { player, store } = this.#deps;
    const { sliderSteps } = store.getState();
    // Only the time is needed. A whole moment would build the cluster view.
    return (
      this.question?.attempts({ run: player.run(), sliderSteps, view: player.position() }) ?? null
    );
  }

  endUs(): Micros {
    return this.attempts()?.current.recording.run.scenario.lengthUs ?? 0;
  }

  /** Starts any recording that is missing, and makes playback stop at the end of the run. */
  update(): void {
    const { player } = this.#deps;
    if (!this.question) return;
    // Shortcuts and links start playback without a pause condition.
    if (player.state() === 'playing' && !player.isWaiting()) this.play();
    this.#recordings.update();
  }

  /** Plays to the end of the run, from its start if it has already ended. */
  play(): void {
    const { player, questions } = this.#deps;
    const endUs = this.endUs();
    player.batch(() => {
      player.pause();
      if (player.position().timeUs >= endUs) player.seek(START_POSITION);
      void questions.runAction({ label: '', until: playToEnd(endUs) });
    });
  }

  seek(timeUs: Micros): void {
    this.#deps.player.seek(endOfInstant(timeUs));
  }

  /** Returns the time of the next (1) or previous (-1) caption: the setting, a milestone or the outcome. */
  #adjacentStepUs(direction: 1 | -1): Micros | undefined {
    const recording = this.attempts()?.current.recording;
    if (!recording) return undefined;
    const milestones = findMilestones(recording.run, recording.record());
    const times = [0, ...milestones.map(({ atUs }) => atUs), this.endUs()];
    const nowUs = Math.min(this.#deps.player.destination().timeUs, this.endUs());
    return direction > 0 ? times.find((us) => us > nowUs) : times.findLast((us) => us < nowUs);
  }

  /** Pauses at the next or previous caption, because playback is too fast to read them. False at either end. */
  step(direction: 1 | -1): boolean {
    const timeUs = this.#adjacentStepUs(direction);
    if (timeUs !== undefined) this.seek(timeUs);
    return timeUs !== undefined;
  }

  /** Replays the same failure with a fix. */
  tryFix(fix: Fix): void {
    const { questions } = this.#deps;
    const opensRun = this.question?.openingWith(fix, questions.moment());
    if (opensRun) void questions.runAction({ label: fix.label, opensRun });
  }

  /** Applies an act at the current position. The incident's own later faults still happen. */
  act = (act: Act): void => void afterSeek(this.#deps.player, () => this.#applyAct(act));

  #applyAct(act: Act): void {
    const { player, store } = this.#deps;
    const run = player.run();
    if (run.interventions.length >= MAX_INTERVENTIONS)
      store.getState().toast(interventionLimitMessage(), { tone: 'problem' });
    else this.#continueWith(withInterventions(run, [{ at: player.position(), act }]));
  }

  /** Removes the last act that the user added. */
  undo(): void {
    const run = this.#deps.player.run();
    const last = this.attempts()?.added.at(-1);
    this.#continueWith({
      ...run,
      interventions: run.interventions.filter((each) => each !== last),
    });
  }

  #continueWith(run: Run): void {
    const { player } = this.#deps;
    player.pause();
    player.replaceRun(run);
    const endUs = this.endUs();
    void player.settled().then((hasArrived) => {
      if (!hasArrived || player.run() !== run) return;
      if (player.position().timeUs < endUs) this.play();
      else this.seek(endUs);
    });
  }
}
