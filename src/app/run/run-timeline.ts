import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import type { Timeline } from '../../sim/engine/timeline.ts';

/** A run that went another way from some moment on, for whoever wants to know what would happen. */
export interface RunFork {
  readonly position: Position;
  /** Time of the next event; null when nothing is due any more. */
  nextUs(): Micros | null;
  step(): AuroraEvent | null;
  view(): ClusterView;
}

/** The engine's own timeline, seen through the Aurora model. */
export interface RunTimeline extends Omit<Timeline<AuroraSystem>, 'kernel'> {
  /** Remembers this moment; what it returns comes back to it at once, as long as the past stays the same. */
  checkpoint(): () => void;
  view(): ClusterView;
  /** Reads of the present moment what its view does not tell. */
  inspect<T>(read: (world: World) => T): T;
  /** The same moment with another future. Nothing it does is felt here. */
  fork(interventions: readonly Intervention[]): RunFork;
}

export type TimelineFactory = (run: Run) => RunTimeline;

/** Gives a timeline the ways to see its world. */
export function toRunTimeline(
  timeline: Timeline<AuroraSystem>,
  view: (world: World) => ClusterView,
): RunTimeline {
  const { kernel } = timeline;
  return Object.assign(timeline, {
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
