/** Simulates both databases ahead of playback, in slices, and keeps the results for the latest run. */
import type {
  AuroraRecording,
  FailoverResult,
  MysqlRecording,
} from '../../../analysis/failover/model.ts';
import { recordAurora } from '../../../analysis/failover/record-aurora.ts';
import { recordMysql } from '../../../analysis/failover/record-mysql.ts';
import { createMemo } from '../../../graphics/scene/drawing/memo.ts';
import { createComparedTimeline } from '../../../scenario/compare/fair-faults.ts';
import { createTimeline } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import { memoize } from '../../../sim/engine/memoize.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { isChoosing, triedSizesMb } from './log-sizes.ts';
import { END_US, LARGE_LOG_MB, logMbOf, SMALL_LOG_MB, withLogSize, withoutBurst } from './run.ts';

/** The size of MySQL's log in megabytes, or a server that crashes without a burst. */
type Server = number | 'idle';

interface Recordings {
  /** Aurora ignores the size of MySQL's log, so one recording serves for all sizes. */
  aurora: AuroraRecording | null;
  /** It is the longest task, so all callers share it. It sets `aurora`. */
  readonly auroraTask: Generator<void, void, void>;
  readonly mysql: Map<Server, MysqlRecording>;
}

const latestRecordings = createMemo<Recordings>();

function createRecordings(run: Run): Recordings {
  function* auroraTask() {
    recordings.aurora = yield* recordAurora(createTimeline(run), END_US);
  }
  const recordings: Recordings = { aurora: null, auroraTask: auroraTask(), mysql: new Map() };
  return recordings;
}

const recordingsOf = memoize((run: Run) =>
  latestRecordings([JSON.stringify(withLogSize(run, LARGE_LOG_MB))], () => createRecordings(run)),
);

function* record(recordings: Recordings, run: Run, servers: readonly Server[]) {
  yield* recordings.auroraTask;
  for (const server of servers) {
    if (recordings.mysql.has(server)) continue;
    const variant = server === 'idle' ? withoutBurst(run) : withLogSize(run, server);
    recordings.mysql.set(server, yield* recordMysql(createComparedTimeline(variant), END_US));
  }
}

/** Records all that the steps need, so that none of them opens on an empty picture. */
export const recordInAdvance = (run: Run) =>
  record(recordingsOf(run), run, [logMbOf(run), 'idle', SMALL_LOG_MB]);

/** Returns what has been recorded so far, and starts on whatever else the moment needs. */
export function recordingsAt(moment: QuestionMoment): Readonly<Recordings> {
  const { run } = moment;
  const recordings = recordingsOf(run);
  const servers: Server[] = isChoosing(moment) ? ['idle', ...triedSizesMb(moment)] : [logMbOf(run)];
  moment.computeInBackground(() => record(recordings, run, servers), [recordings, servers.join()]);
  return recordings;
}

export interface Results {
  readonly aurora: FailoverResult;
  readonly mysql: FailoverResult;
}

/** Returns how the run's own failovers end, or null while they are being simulated. */
export function resultsAt(moment: QuestionMoment): Results | null {
  const recordings = recordingsAt(moment);
  const aurora = recordings.aurora?.result;
  const mysql = recordings.mysql.get(logMbOf(moment.run))?.result;
  return aurora && mysql ? { aurora, mysql } : null;
}
