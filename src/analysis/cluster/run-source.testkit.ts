/** Plays a run without a player, and gives the cluster picture's source at any of its moments. */
import { createWorld } from '../../scenario/open.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { NoteType } from '../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import { advancePageReadLifecycle } from '../requests/read/page-read-lifecycle.ts';
import { advanceWriteLifecycle } from '../requests/write/write-lifecycle.ts';
import { WriteIndex } from '../writes/write-index.ts';
import type { ClusterSource } from './options.ts';

const MAX_EVENTS = 200_000;

export class RunSource {
  readonly #world;
  readonly #interventions;
  readonly #events: AuroraEvent[] = [];
  readonly #writes = new WriteIndex();
  #lifecycles: Pick<ClusterSource, 'write' | 'page'> = { write: null, page: null };

  constructor(run: Run) {
    this.#world = createWorld(run);
    this.#interventions = [...run.interventions];
  }

  static fromStart(presetId: string): RunSource {
    const preset = findPresetRun(presetId);
    if (!preset) throw new Error(`There is no preset named ${presetId}.`);
    return new RunSource(preset.run);
  }

  /** Opens a preset or a demonstration at its opening position. */
  static preset(id: string): RunSource {
    return RunSource.fromStart(id).to(findPresetRun(id)?.at.timeUs ?? 0);
  }

  step(): AuroraEvent | null {
    const event = this.#world.step();
    if (!event) return null;
    const { write, page } = this.#lifecycles;
    this.#events.push(event);
    this.#writes.read(event);
    this.#lifecycles = {
      write: advanceWriteLifecycle(write, event),
      page: advancePageReadLifecycle(page, event),
    };
    return event;
  }

  to(timeUs: number): this {
    while ((this.#world.nextUs() ?? Infinity) <= timeUs) this.step();
    this.#world.advanceClock(Math.max(timeUs, this.#world.position.timeUs));
    return this;
  }

  after(durationUs: number): this {
    return this.to(this.#world.position.timeUs + durationUs);
  }

  /** Plays until each of the notes has occurred, in order. */
  until(...types: NoteType[]): this {
    for (const type of types) {
      const limit = this.#events.length + MAX_EVENTS;
      while (!this.step()?.notes.some((note) => note.type === type))
        if (this.#events.length > limit || this.#world.nextUs() === null)
          throw new Error(`The run has no further ${type} note.`);
    }
    return this;
  }

  /** Applies acts one microsecond from now, in place of the run's later interventions. */
  act(...acts: Act[]): this {
    const timeUs = this.#world.position.timeUs + 1;
    const added = acts.map((act) => ({ at: { timeUs, n: 0 }, act }));
    this.#interventions.splice(this.#world.applied, Infinity, ...added);
    this.#world.reschedule([...this.#interventions]);
    return this.to(timeUs);
  }

  kill(...ids: string[]): this {
    return this.act(...ids.map((target) => ({ op: 'crash', target }) as const));
  }

  /** Follows the given protection group, or else the one that was written last. */
  source(groupId?: number): ClusterSource {
    const view = buildClusterView(this.#world);
    const group = view.groups[groupId ?? lastWrittenGroupId(view) ?? 0];
    if (!group) throw new Error('The volume has no such protection group.');
    const events = this.#events.toReversed();
    return {
      view,
      group,
      ...this.#lifecycles,
      writes: () => this.#writes,
      eventsNewestFirst: () => events,
      inspect: (read) => read(this.#world),
    };
  }
}
