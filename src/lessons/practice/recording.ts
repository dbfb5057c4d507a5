import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Value } from '../../sim/database/ids.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';

export type TimedNote<T extends AuroraNote['type']> = Extract<AuroraNote, { readonly type: T }> & {
  readonly timeUs: Micros;
};

export interface Recording {
  /** The cluster at the moment that poses the problem. */
  readonly view: ClusterView;
  /** The rows that queries returned to their clients. */
  readonly returnedRows: readonly (readonly Value[])[];
  notes<T extends AuroraNote['type']>(type: T): readonly TimedNote<T>[];
}

/** Simulates a run up to `endUs`. The problem is posed at `posedUs`. */
export function recordRun(run: Run, posedUs: Micros, endUs = posedUs): Recording {
  const world = createWorld(run);
  const events: AuroraEvent[] = [];
  const runTo = (timeUs: Micros): void => {
    while (world.hasEventBy(endOfInstant(timeUs))) {
      const event = world.step();
      if (event) events.push(event);
    }
    world.advanceClock(timeUs);
  };
  runTo(posedUs);
  const view = buildClusterView(world);
  runTo(endUs);
  return {
    view,
    returnedRows: events.flatMap(({ envelope: { message } }) =>
      message.type === 'REPLY' && message.result?.kind === 'rows' ? message.result.rows : [],
    ),
    notes: <T extends AuroraNote['type']>(type: T) =>
      events.flatMap(({ notes, timeUs }) =>
        notes.flatMap((note) => (note.type === type ? [{ ...note, timeUs } as TimedNote<T>] : [])),
      ),
  };
}
