import type { LatestLifecycles } from '../../analysis/requests/lifecycle-reader.ts';
import type { WriteIndex } from '../../analysis/writes/write-index.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';

/** An independent continuation of a run, used to preview what would happen next. */
export interface RunFork {
  readonly position: Position;
  /** The time of the next event, or null if none is scheduled. */
  nextUs(): Micros | null;
  step(): AuroraEvent | null;
  view(): ClusterView;
}

/** The engine's generic timeline, extended with access to the Aurora cluster state. */
export interface RunTimeline extends Omit<Timeline<AuroraSystem>, 'kernel'> {
  /** Takes each event when it is first simulated, after `writes` and `lifecycles` have read it. */
  listener?: ((event: AuroraEvent) => void) | undefined;
  /** Returns an independent timeline with the same past, up to some point before act number `index`. */
  copyBeforeAct(index: number): RunTimeline;
  /** Like `copyBeforeAct`, but the copy ends at `to`, or at the last keyframe before it. */
  copyUntil(to: Position): RunTimeline;
  /**
   * Saves the current state and returns a function that restores it immediately. The function is
   * valid only while earlier interventions stay unchanged.
   */
  checkpoint(): () => void;
  writes(count?: number): WriteIndex;
  lifecycles(): LatestLifecycles;
  view(): ClusterView;
  /** Calls `read` with the current simulation state, for data that `view()` does not expose. */
  inspect<T>(read: (world: World) => T): T;
  /**
   * Returns a copy of the current state with different future interventions. Advancing the copy
   * does not affect this timeline.
   */
  fork(interventions: readonly Intervention[]): RunFork;
}

export type TimelineFactory = (run: Run) => RunTimeline;

/** Returns a timeline of the same run that ends much closer to `to` than `own` does, if one is at hand. */
export type PreparedTimelines = (own: RunTimeline, to: Position) => RunTimeline | null;

/** Adds the `RunTimeline` methods to an engine timeline, in place. */
export function toRunTimeline(
  timeline: Timeline<AuroraSystem>,
  view: (world: World) => ClusterView,
  histories: Pick<RunTimeline, 'writes' | 'lifecycles' | 'copyBeforeAct' | 'copyUntil'>,
): RunTimeline & Timeline<AuroraSystem> {
  const { kernel } = timeline;
  return Object.assign(timeline, {
    ...histories,
    checkpoint: () => {
      const snapshot = kernel.save();
      return () => kernel.restore(snapshot);
    },
    view: () => view(kernel),
    inspect: <T>(read: (world: World) => T): T => read(kernel),
    fork: (interventions: readonly Intervention[]) => {
      const forked = kernel.fork(interventions);
      return {
        get position() {
          return forked.position;
        },
        nextUs: () => forked.nextUs(),
        step: () => forked.step(),
        view: () => view(forked),
      };
    },
  });
}
