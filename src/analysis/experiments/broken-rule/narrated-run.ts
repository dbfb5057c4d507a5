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

/** Something worth stopping at, in the product's own words. */
export interface NarratedKeyEvent extends NarrationLine {
  readonly at: Position;
}

/** What an event was, to be compared with that of another run. */
interface EventFingerprint {
  readonly atUs: Micros;
  readonly fingerprint: string;
}

/** A run as it is told. */
export interface NarratedRun {
  readonly keyEvents: readonly NarratedKeyEvent[];
  readonly events: readonly EventFingerprint[];
  /** Who was the writer from when on. */
  readonly writers: readonly { readonly fromUs: Micros; readonly id: ActorId }[];
}

/** Plays a run and tells its beats, those that come several times for one step forward left out. */
export function narrateRun(run: Run, untilUs: Micros): NarratedRun {
  const { config } = run.scenario;
  const hostOf = (segment: SegmentId): HostId => hostOfSegment(config.hostsPerZone, segment);
  const lookups = { hostOf, groupOf: (page: PageNo) => groupOf(config, page) };
  const world = createWorld(run);
  const keyEvents: NarratedKeyEvent[] = [];
  const events: EventFingerprint[] = [];
  const writers = [{ fromUs: 0, id: INITIAL_WRITER_ID as ActorId }];
  while ((world.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) {
    const event = world.step();
    if (event === null) break;
    const { timeUs, n } = event;
    events.push({ atUs: timeUs, fingerprint: fingerprintOf(event) });
    const sentences = narrateEvent(event, {
      ...lookups,
      writer: writers.at(-1)?.id ?? INITIAL_WRITER_ID,
    });
    const major = sentences.filter(({ beat, minor }) => beat !== null && !minor);
    keyEvents.push(...major.map((each) => ({ ...each, at: { timeUs, n } })));
    const newWriter = newWriterIn(event);
    if (newWriter !== null) writers.push({ fromUs: timeUs, id: newWriter });
  }
  return { keyEvents, events, writers };
}

/** Whoever has the volume open for writing from this event on. */
function newWriterIn({ notes }: AuroraEvent): ActorId | null {
  const all = notes;
  return all.find((note) => note.type === 'volume-opened')?.instance ?? null;
}

const fingerprintOf = ({ envelope, notes, sent }: AuroraEvent): string =>
  JSON.stringify([envelope.to, envelope.type, notes, sent.map(({ to, type }) => [to, type])]);

/** When two runs first differ; null when they do not, as far as they were played. */
export function findDivergenceUs(a: NarratedRun, b: NarratedRun): Micros | null {
  const index = a.events.findIndex(({ atUs, fingerprint }, i) => {
    const other = b.events[i];
    return other === undefined || other.atUs !== atUs || other.fingerprint !== fingerprint;
  });
  return a.events[index]?.atUs ?? null;
}
