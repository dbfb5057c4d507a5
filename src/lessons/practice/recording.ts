import type { ClusterSource } from '../../analysis/cluster/options.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { Value } from '../../sim/database/ids.ts';
import { assert } from '../../sim/engine/assert.ts';
import type { Micros } from '../../sim/engine/time.ts';

export type TimedNote<T extends AuroraNote['type']> = Extract<AuroraNote, { readonly type: T }> & {
  readonly timeUs: Micros;
};

export interface Recording {
  /** The cluster at the moment that poses the problem. */
  readonly posed: ClusterSource;
  /** The rows that queries returned to their clients. */
  readonly returnedRows: readonly (readonly Value[])[];
  notes<T extends AuroraNote['type']>(type: T): readonly TimedNote<T>[];
}

/** Advances a world to the end of an instant, and returns the events on the way. */
function runTo(world: ReturnType<typeof createWorld>, timeUs: Micros): readonly AuroraEvent[] {
  const events = [...world.runUntil(timeUs)];
  world.advanceClock(timeUs);
  return events;
}

/** Simulates a run up to `endUs`. The problem is posed at `posedUs`. */
export function recordRun(run: Run, posedUs: Micros, endUs = posedUs): Recording {
  const world = createWorld(run);
  const before = runTo(world, posedUs);
  const view = buildClusterView(world);
  const events = [...before, ...runTo(world, endUs)];
  const [group] = view.groups;
  assert(group, 'the volume has a protection group');
  // `world` has moved on, so a picture that inspects the posed moment needs a replay.
  let posedWorld: World | undefined;
  const replay = (): World => {
    const copy = createWorld(run);
    runTo(copy, posedUs);
    return copy;
  };
  return {
    posed: {
      ...{ view, group, write: null, page: null },
      eventsNewestFirst: () => before.toReversed(),
      inspect(read) {
        posedWorld ??= replay();
        return read(posedWorld);
      },
    },
    returnedRows: events.flatMap(({ envelope: { message } }) =>
      message.type === 'REPLY' && message.result?.kind === 'rows' ? message.result.rows : [],
    ),
    notes: <T extends AuroraNote['type']>(type: T) =>
      events.flatMap(({ notes, timeUs }) =>
        notes.flatMap((note) => (note.type === type ? [{ ...note, timeUs } as TimedNote<T>] : [])),
      ),
  };
}
