import { easeSinInOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { currentWriter } from '../../../status/components/machines.ts';
import type { Moment } from '../question.ts';

/** The log is shown so far back. */
const SHOWN_US = 16_000;
/** What is usual is seen from so many of the reader's steps. */
const USUAL = 5;
/** A reader that catches up is seen to do so for this long. */
const STEP_US = 200;

/** A change that was committed, and how long its client waited for that. */
export interface Change {
  readonly lsn: Lsn;
  readonly atUs: Micros;
  readonly waitedUs: Micros;
}

/** The reader shows more than before: how late, as it measured. */
interface Step {
  readonly from: Lsn;
  readonly atUs: Micros;
  readonly lagUs: Micros;
}

/** The log of late, and how a reader follows it; the newest first. */
export interface Pursuit {
  readonly reader: InstanceView;
  readonly changes: readonly Change[];
  readonly steps: readonly Step[];
}

/** Whoever does not write: it follows. */
const readerIn = ({ view }: Moment): InstanceView | undefined =>
  view.instances.find((each) => each !== currentWriter(view));

/** Reads how the reader has followed of late; null where nobody reads. */
export function pursuitOf(moment: Moment): Pursuit | null {
  const reader = readerIn(moment);
  if (!reader) return null;
  const changes: Change[] = [];
  const steps: Step[] = [];
  const read = (note: AuroraNote, atUs: Micros): void => {
    if (note.type === 'commit-returned') {
      changes.push({ lsn: note.lsn, atUs, waitedUs: note.waitedUs });
    } else if (note.type === 'read-view' && note.replica === reader.id) {
      steps.push({ from: note.from, atUs, lagUs: note.lagUs });
    }
  };
  for (const { timeUs, notes } of moment.back()) {
    if (timeUs < moment.view.timeUs - SHOWN_US) break;
    for (const note of notes) read(note, timeUs);
  }
  return { reader, changes, steps };
}

export const msText = (us: Micros): string => `${(us / 1_000).toFixed(1)} ms`;

/** The one in the middle; 0 where there is none. */
export const medianUs = (all: readonly Micros[]): Micros =>
  all.toSorted((a, b) => a - b)[Math.floor(all.length / 2)] ?? 0;

/** Where nothing was written of late, what it measured last. */
const usualUs = (steps: readonly Step[], { lagUs }: InstanceView): Micros =>
  steps.length === 0 ? lagUs : medianUs(steps.slice(0, USUAL).map((step) => step.lagUs));

/** How long ago the oldest change was committed that is above a point. */
function missingUs({ changes }: Pursuit, above: Lsn, nowUs: number): number {
  const oldest = changes.findLast(({ lsn, atUs }) => lsn > above && atUs <= nowUs);
  return oldest ? nowUs - oldest.atUs : 0;
}

/** How far behind the writer the reader is: as late as it usually is, or as old as what it misses. */
export const behindUs = (pursuit: Pursuit, nowUs: number): number =>
  Math.max(
    usualUs(pursuit.steps, pursuit.reader),
    missingUs(pursuit, pursuit.reader.readPoint, nowUs),
  );

/** The same for the eye: what it misses carries it away, and it needs a moment to step forward again. */
export function seenBehindUs(pursuit: Pursuit, nowUs: number): number {
  const [last, ...before] = pursuit.steps;
  const now = behindUs(pursuit, nowUs);
  if (!last) return now;
  const part = Math.min(1, Math.max(0, nowUs - last.atUs) / STEP_US);
  const was = Math.max(usualUs(before, pursuit.reader), missingUs(pursuit, last.from, last.atUs));
  return interpolateNumber(was, now)(easeSinInOut(part));
}
