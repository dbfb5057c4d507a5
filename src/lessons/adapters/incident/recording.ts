import type { OperationsRecord } from '../../../analysis/incidents/record.ts';
import { OperationsRecorder } from '../../../analysis/incidents/recorder.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Incident, Outcome } from '../../incidents/incident.ts';

/** Simulates one attempt to its end, in steps, independently of the player. */
export class Recording {
  /** The attempt's run. Its scenario's length is where the recording ends. */
  readonly run: Run;
  readonly #assess: Incident['assess'];
  /** Created by the first step, and released by the last. */
  #recorder: OperationsRecorder | null = null;
  #record: OperationsRecord | null = null;
  /** Null until the recording is complete. */
  outcome: Outcome | null = null;

  constructor(run: Run, assess: Incident['assess']) {
    this.run = run;
    this.#assess = assess;
  }

  /** Simulates up to `maxEvents` more events. A simulator error becomes the attempt's outcome. */
  advance(maxEvents: number): void {
    this.#stopOnError(() => {
      this.#recorder ??= new OperationsRecorder(this.run);
      this.#record = null;
      if (this.#recorder.advance(this.run.scenario.lengthUs, maxEvents))
        this.accept(this.#recorder.record(), true);
    });
  }

  /** Takes a record of the run, such as one from a worker, unless this recording is further ahead. */
  accept(record: OperationsRecord, isComplete: boolean): void {
    if (this.outcome || (!isComplete && record.untilUs <= this.untilUs)) return;
    this.#recorder = null;
    this.#record = record;
    if (!isComplete) return;
    this.#stopOnError(() => {
      this.outcome = this.#assess(record, this.run);
    });
  }

  #stopOnError(step: () => void): void {
    try {
      step();
    } catch (error) {
      const detail = error instanceof Error ? error.message : String(error);
      const headline = 'The simulation has stopped.';
      this.outcome = { isResolved: false, label: 'Stopped', headline, detail };
      this.#recorder = null;
    }
  }

  /** True from the first call of `advance` until a record is accepted. */
  get isSimulating(): boolean {
    return this.#recorder !== null;
  }

  /** The simulated time up to which the attempt has been recorded. */
  get untilUs(): Micros {
    return this.#recorder?.world.position.timeUs ?? this.#record?.untilUs ?? 0;
  }

  /** Returns what has been recorded so far, or null before the first step. */
  record(): OperationsRecord | null {
    this.#record ??= this.#recorder?.record() ?? null;
    return this.#record;
  }
}
