import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import type { NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { endOfInstant, type Micros, millis } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';
import { createTimeline } from '../open.ts';
import { findPresetRun } from '../preset-run.ts';
import type { Run } from '../run.ts';

export type TimedNote<T extends NoteType> = NoteOf<T> & { readonly atUs: Micros };

/** Runs a demonstration headlessly and records its events for a test. */
export class DemonstrationRunner {
  readonly run: Run;
  readonly timeline: Timeline<AuroraSystem>;
  readonly events: AuroraEvent[] = [];

  constructor(id: string, overrides: Partial<Run> = {}) {
    const opening = findPresetRun(id);
    if (opening === undefined) throw new Error(`no demonstration ${id}`);
    this.run = { ...opening.run, ...overrides };
    this.timeline = createTimeline(this.run);
  }

  /** Runs until the given simulated time, in milliseconds. */
  runToMs(ms: number): this {
    const until = millis(ms);
    for (let next = this.timeline.nextUs(); next !== null && next <= until;) {
      const event = this.timeline.stepForward();
      if (event !== null) this.events.push(event);
      next = this.timeline.nextUs();
    }
    this.timeline.seek(endOfInstant(until));
    return this;
  }

  get view(): ClusterView {
    return buildClusterView(this.timeline.kernel);
  }

  /** Returns all notes of one type emitted so far, each with its time. */
  notesOfType<T extends NoteType>(type: T): readonly TimedNote<T>[] {
    return this.events.flatMap(({ timeUs, notes }) =>
      notes
        .filter((note): note is NoteOf<T> => note.type === type)
        .map((note) => ({ ...note, atUs: timeUs })),
    );
  }
}

/** Returns the quantile of `values` at `fraction` (from 0 to 1), or NaN if the list is empty. */
export const quantile = (values: readonly number[], fraction: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length * fraction)] ?? Number.NaN;
