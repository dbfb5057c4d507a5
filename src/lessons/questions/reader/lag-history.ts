import { easeSinInOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';

/** The log is shown so far back. */
const HISTORY_WINDOW_US = 16_000;
/** What is usual is seen from so many of the reader's steps. */
const LAG_SAMPLE_COUNT = 5;
/** A reader that catches up is seen to do so for this long. */
const CATCH_UP_ANIMATION_US = 200;

/** A change that was committed, and how long its client waited for that. */
export interface CommitSample {
  readonly lsn: Lsn;
  readonly atUs: Micros;
  readonly waitedUs: Micros;
}

/** The reader shows more than before: how late, as it measured. */
interface ReadPointAdvance {
  readonly from: Lsn;
  readonly atUs: Micros;
  readonly lagUs: Micros;
}

/** The log of late, and how a reader follows it; the newest first. */
export interface ReplicaLagHistory {
  readonly replica: InstanceView;
  readonly commits: readonly CommitSample[];
  readonly advances: readonly ReadPointAdvance[];
}

/** Whoever does not write: it follows. */
const findReplica = ({ view }: QuestionMoment): InstanceView | undefined =>
  view.instances.find((each) => each !== currentWriter(view));

/** Reads how the reader has followed of late; null where nobody reads. */
export function replicaLagHistory(moment: QuestionMoment): ReplicaLagHistory | null {
  const replica = findReplica(moment);
  if (!replica) return null;
  const commits: CommitSample[] = [];
  const advances: ReadPointAdvance[] = [];
  const collect = (note: AuroraNote, atUs: Micros): void => {
    if (note.type === 'commit-returned') {
      commits.push({ lsn: note.lsn, atUs, waitedUs: note.waitedUs });
    } else if (note.type === 'read-view' && note.replica === replica.id) {
      advances.push({ from: note.from, atUs, lagUs: note.lagUs });
    }
  };
  for (const { timeUs, notes } of moment.eventsNewestFirst()) {
    if (timeUs < moment.view.timeUs - HISTORY_WINDOW_US) break;
    for (const note of notes) collect(note, timeUs);
  }
  return { replica, commits, advances };
}

export const formatUsAsMs = (us: Micros): string => `${(us / 1_000).toFixed(1)} ms`;

/** The one in the middle; 0 where there is none. */
export const medianUs = (samples: readonly Micros[]): Micros =>
  samples.toSorted((a, b) => a - b)[Math.floor(samples.length / 2)] ?? 0;

/** Where nothing was written of late, what it measured last. */
const typicalLagUs = (advances: readonly ReadPointAdvance[], { lagUs }: InstanceView): Micros =>
  advances.length === 0
    ? lagUs
    : medianUs(advances.slice(0, LAG_SAMPLE_COUNT).map((advance) => advance.lagUs));

/** How long ago the oldest change was committed that is above a point. */
function oldestUnappliedAgeUs({ commits }: ReplicaLagHistory, above: Lsn, nowUs: number): number {
  const oldest = commits.findLast(({ lsn, atUs }) => lsn > above && atUs <= nowUs);
  return oldest ? nowUs - oldest.atUs : 0;
}

/** How far behind the writer the reader is: as late as it usually is, or as old as what it misses. */
export const replicaLagUs = (history: ReplicaLagHistory, nowUs: number): number =>
  Math.max(
    typicalLagUs(history.advances, history.replica),
    oldestUnappliedAgeUs(history, history.replica.readPoint, nowUs),
  );

/** The same for the eye: what it misses carries it away, and it needs a moment to step forward again. */
export function animatedReplicaLagUs(history: ReplicaLagHistory, nowUs: number): number {
  const [last, ...earlier] = history.advances;
  const currentLagUs = replicaLagUs(history, nowUs);
  if (!last) return currentLagUs;
  const progress = Math.min(1, Math.max(0, nowUs - last.atUs) / CATCH_UP_ANIMATION_US);
  const previousLagUs = Math.max(
    typicalLagUs(earlier, history.replica),
    oldestUnappliedAgeUs(history, last.from, last.atUs),
  );
  return interpolateNumber(previousLagUs, currentLagUs)(easeSinInOut(progress));
}
