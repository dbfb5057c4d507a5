import { memoize } from '../../../base/memoize.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../../kit/question.ts';

/** How far back the history of commits and replica advances goes. */
const HISTORY_WINDOW_US = 16_000;
/** The typical lag is the median over this many recent read point advances. */
const LAG_SAMPLE_COUNT = 5;
/** A healthy replica's lag stays below this threshold. */
export const HIGH_LAG_US = 3_000;

interface CommitSample {
  readonly lsn: Lsn;
  readonly atUs: Micros;
  readonly waitedUs: Micros;
}

/** One advance of the replica's read point, with the lag that the replica measured at that time. */
interface ReadPointAdvance {
  readonly atUs: Micros;
  readonly lagUs: Micros;
}

/** Recent commits and the replica's recent read point advances, both newest first. */
export interface ReplicaLagHistory {
  readonly replica: InstanceView;
  readonly commits: readonly CommitSample[];
  readonly advances: readonly ReadPointAdvance[];
}

/** The last history of each run. Playback extends it instead of rereading thousands of events. */
const latestHistories = new WeakMap<
  QuestionMoment['run'],
  ReplicaLagHistory & { readonly count: number }
>();

function readLagHistory(moment: QuestionMoment): ReplicaLagHistory | null {
  const replica = moment.view.instances.find((each) => each !== currentWriter(moment.view));
  if (!replica) return null;
  const commits: CommitSample[] = [];
  const advances: ReadPointAdvance[] = [];
  const collect = (note: AuroraNote, atUs: Micros): void => {
    if (note.type === 'commit-returned') {
      commits.push({ lsn: note.lsn, atUs, waitedUs: note.waitedUs });
    } else if (note.type === 'read-view' && note.replica === replica.id) {
      advances.push({ atUs, lagUs: note.lagUs });
    }
  };
  const { run, view } = moment;
  const [newest] = moment.eventsNewestFirst();
  const count = newest?.count ?? 0;
  const sinceUs = view.timeUs - HISTORY_WINDOW_US;
  const latest = latestHistories.get(run);
  const known = latest?.replica.id === replica.id && latest.count < count ? latest : null;
  for (const event of moment.eventsNewestFirst()) {
    if (event.timeUs < sinceUs || event.count === known?.count) break;
    for (const note of event.notes) collect(note, event.timeUs);
  }
  if (known) {
    commits.push(...known.commits.filter(({ atUs }) => atUs >= sinceUs));
    advances.push(...known.advances.filter(({ atUs }) => atUs >= sinceUs));
  }
  const history = { replica, commits, advances, count };
  latestHistories.set(run, history);
  return history;
}

/** Returns the lag history, built from recent events. Returns null if the cluster has no replica. */
export const replicaLagHistory = memoize(readLagHistory);

/** Returns the median, or 0 if there are no samples. */
const medianUs = (samples: readonly Micros[]): Micros =>
  samples.toSorted((a, b) => a - b)[Math.floor(samples.length / 2)] ?? 0;

type Commits = readonly Pick<CommitSample, 'waitedUs'>[];

export const medianWaitUs = (commits: Commits): Micros =>
  medianUs(commits.map(({ waitedUs }) => waitedUs));

/** True if the median commit takes less than 30% longer than that of `baseline`. */
export const isAsFast = (commits: Commits, baseline: Commits): boolean =>
  medianWaitUs(commits) < 1.3 * medianWaitUs(baseline);

/** Returns the typical recent lag or the age of the oldest unapplied commit, whichever is greater. */
export function replicaLagUs({ replica, commits, advances }: ReplicaLagHistory, nowUs: Micros) {
  const samples = advances.slice(0, LAG_SAMPLE_COUNT).map(({ lagUs }) => lagUs);
  const oldest = commits.findLast(({ lsn, atUs }) => lsn > replica.readPoint && atUs <= nowUs);
  const typicalUs = samples.length > 0 ? medianUs(samples) : replica.lagUs;
  return Math.max(typicalUs, oldest ? nowUs - oldest.atUs : 0);
}
