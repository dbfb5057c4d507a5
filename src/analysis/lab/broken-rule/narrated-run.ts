import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { narrateEvent } from '../../../sim/aurora/narration/narrate.ts';
import type { NarrationLine } from '../../../sim/aurora/narration/narration-line.ts';
import {
  type HostId,
  hostOfSegment,
  INITIAL_WRITER_ID,
  type SegmentId,
} from '../../../sim/aurora/volume/topology.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { groupOf } from '../../../sim/database/pages/layout.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';

/** The narration of a key event, such as a commit or a failover, with its position in the run. */
export interface NarratedKeyEvent extends NarrationLine {
  readonly at: Position;
}

/** The narration of a run, plus the data needed to compare it with another run. */
export interface NarratedRun {
  readonly keyEvents: readonly NarratedKeyEvent[];
  /** A summary of each event, by which it is compared with that of another run. */
  readonly events: readonly { readonly atUs: Micros; readonly fingerprint: string }[];
  /** Each instance that acted as the writer, in the order in which they took over. */
  readonly writers: readonly { readonly fromUs: Micros; readonly id: ActorId }[];
}

/**
 * Simulates a run until `untilUs` and narrates its key events. Omits the key events marked `minor`,
 * because several of them describe the same step.
 */
export function narrateRun(run: Run, untilUs: Micros): NarratedRun {
  const { config } = run.scenario;
  const hostOf = (segment: SegmentId): HostId => hostOfSegment(config, segment);
  const lookups = { hostOf, groupOf: (page: PageNo) => groupOf(config, page) };
  const world = createWorld(run);
  const keyEvents: NarratedKeyEvent[] = [];
  const events: NarratedRun['events'][number][] = [];
  const writers = [{ fromUs: 0, id: INITIAL_WRITER_ID as ActorId }];
  for (const event of world.runUntil(untilUs)) {
    const { timeUs, n } = event;
    events.push({ atUs: timeUs, fingerprint: fingerprintOf(event) });
    const sentences = narrateEvent(event, {
      ...lookups,
      writer: writers.at(-1)?.id ?? INITIAL_WRITER_ID,
    });
    const major = sentences.filter(({ beat, minor }) => beat !== null && !minor);
    keyEvents.push(...major.map((each) => ({ ...each, at: { timeUs, n } })));
    const opened = event.notes.find((note) => note.type === 'volume-opened');
    if (opened) writers.push({ fromUs: timeUs, id: opened.instance });
  }
  return { keyEvents, events, writers };
}

const fingerprintOf = ({ envelope, notes, sent }: AuroraEvent): string =>
  JSON.stringify([envelope.to, envelope.type, notes, sent.map(({ to, type }) => [to, type])]);

/**
 * Returns the time of the first event at which two runs differ, or null if `b` matches all of the
 * events of `a`.
 */
export function findDivergenceUs(a: NarratedRun, b: NarratedRun): Micros | null {
  const index = a.events.findIndex(({ atUs, fingerprint }, i) => {
    const other = b.events[i];
    return other === undefined || other.atUs !== atUs || other.fingerprint !== fingerprint;
  });
  return a.events[index]?.atUs ?? null;
}
