/** Records what the clients of mirrored MySQL experience, with the trackers that serve Aurora's. */
import type { Lsn, SessionId } from '../../../sim/database/ids.ts';
import { isApplicationClient } from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { BaselineAct } from '../../../sim/mysql/act.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import type { QueryReply } from '../../../sim/mysql/messages.ts';
import type { BaselineNote, BaselineNoteOf } from '../../../sim/mysql/notes.ts';
import { INSTANCE_IDS } from '../../../sim/mysql/topology.ts';
import { readMysqlPhases, START_MYSQL_PHASES } from '../../failover/mysql-phases.ts';
import type { RecoveryResult } from '../../failover/mysql-verdict.ts';
import type { Success } from '../clients/experience.ts';
import { OutageTracker } from '../clients/outage-tracker.ts';
import { GRACE_WAITS } from '../clients/request-log.ts';
import { type Series, withSample } from '../clients/series.ts';
import { ReplicaRecorder, type ReplicaStatus } from './replica-recorder.ts';
import type { MysqlRoles } from './roles.ts';

/** About the median wait for a commit on a healthy, lightly loaded MySQL. */
export const MYSQL_NOMINAL_WAIT_US = 7_500;

export interface MysqlAnswer {
  readonly statement: Statement;
  readonly outcome: 'committed' | 'answered' | 'failed' | 'unknown';
  readonly session: SessionId;
  readonly sentUs: Micros;
  /** Set if it committed. */
  readonly lsn: Lsn | undefined;
}

/** What an event's messages and notes do not say about the state after it. */
export interface MysqlState {
  readonly isStopped: boolean;
  /** The instance that is open or recovering, if there is one. */
  readonly active: ActorId | undefined;
  readonly down: MysqlRoles['down'];
  /** That instance's binlog. */
  readonly binlog: RecoveryResult['binlog'];
  /** True if it starts a checkpoint with the next ack of a page. */
  readonly isCheckpointDue: boolean;
  readonly replica: ReplicaStatus | null;
}

export const isCrash = (act: BaselineAct | null): boolean =>
  act?.op === 'crash' || act?.op === 'crash-zone';

export class MysqlClientRecorder {
  /** The number of events that have been read. */
  count = 0;
  /**
   * Behind slow disks and a full redo log, a commit can take any time. So a wait is an outage only if
   * MySQL lacks a machine that it needs.
   */
  writes = new OutageTracker(Infinity);
  replica = new ReplicaRecorder();
  phases = START_MYSQL_PHASES;
  series = {
    commits: AppendLog.empty<Success>(),
    /** A crash erases the primary's own record of what it has committed. */
    committedLsns: AppendLog.empty() as Series<number>,
    crashes: AppendLog.empty<Position>(),
    /** The roles that each act found, at its position in the run. */
    roles: AppendLog.empty() as Series<MysqlRoles>,
    /** The crash that stopped writes, and null once MySQL can commit again. */
    blockages: AppendLog.empty() as Series<Position | null>,
    /** The instance that MySQL gave up waiting for. */
    timeouts: AppendLog.empty() as Series<'primary' | 'standby'>,
    /** The machines that MySQL replaced by itself. */
    replacements: AppendLog.empty() as Series<ActorId>,
    recoveries: AppendLog.empty() as Series<RecoveryResult>,
    /** When an act came just before a checkpoint, so that the backlog was at a peak. */
    actsAtPeaks: AppendLog.empty<Micros>(),
    /** When a write had to wait for space in the redo log. */
    logStalls: AppendLog.empty<Micros>(),
    /** How each statement of a console session ended. */
    answers: AppendLog.empty() as Series<MysqlAnswer>,
  };
  #primary: ActorId = INSTANCE_IDS.A;
  #queries = new Map<ActorId, Pick<MysqlAnswer, 'statement' | 'session' | 'sentUs'>>();
  /** The commits whose replies are in flight. */
  #returned = new Map<SessionId | null, BaselineNoteOf<'commit-returned'>>();

  copy(): MysqlClientRecorder {
    const copy = new MysqlClientRecorder();
    copy.count = this.count;
    copy.writes = this.writes.copy();
    copy.replica = this.replica.copy();
    copy.phases = this.phases;
    copy.series = { ...this.series };
    copy.#primary = this.#primary;
    copy.#queries = new Map(this.#queries);
    copy.#returned = new Map(this.#returned);
    return copy;
  }

  /** Takes every event in order. `state` is needed after an act, and whenever it may have changed. */
  read(event: BaselineEvent, state: MysqlState | undefined): void {
    this.count = event.count;
    this.phases = readMysqlPhases(this.phases, event);
    if (state) this.#readState(event, state);
    this.replica.read(event, state?.replica);
    for (const note of event.notes) this.#readNote(note, event);
    if (event.accepted) this.#readDelivery(event);
    for (const { from, message, sentUs } of event.sent) {
      if (message.type !== 'QUERY') continue;
      const { statement, session } = message;
      this.#queries.set(from, { statement, session, sentUs });
      if (statement.kind !== 'select') this.writes.setWaits(event, from, [sentUs]);
    }
  }

  #readNote(note: BaselineNote, event: BaselineEvent): void {
    if (note.type === 'commit-returned') {
      this.#returned.set(note.session, note);
      this.series.committedLsns = withSample(this.series.committedLsns, event, note.lsn);
    }
    if (note.type === 'log-full') this.series.logStalls = this.series.logStalls.push(event.timeUs);
    if (note.type === 'replaced')
      this.series.replacements = withSample(this.series.replacements, event, note.machine);
    // A client that has timed out never reads the reply to its previous statement.
    if (note.type === 'statement') this.#returned.delete(note.session);
  }

  #readState(event: BaselineEvent, state: MysqlState): void {
    const { series } = this;
    const { isStopped, active, down, binlog, isCheckpointDue } = state;
    const { notes, envelope } = event;
    const { message } = envelope;
    const primary = active ?? this.#primary;
    this.#primary = primary;
    if (notes.some(({ type }) => type === 'recovered'))
      series.recoveries = withSample(series.recoveries, event, { notes, binlog });
    if (message.type === 'INTERVENTION') {
      series.roles = withSample(series.roles, message.intervention.at, { primary, down });
      if (isCheckpointDue) series.actsAtPeaks = series.actsAtPeaks.push(event.timeUs);
    } else this.#setStopped(event, isStopped);
  }

  #setStopped(at: Position, isStopped: boolean): void {
    const { series } = this;
    if (isStopped === Boolean(series.blockages.last?.value)) return;
    const cause = isStopped ? (series.crashes.last ?? at) : null;
    series.blockages = withSample(series.blockages, at, cause);
    const graceUs = GRACE_WAITS * MYSQL_NOMINAL_WAIT_US;
    this.writes.setBlockage(at, isStopped ? { sinceUs: at.timeUs, graceUs } : null);
  }

  #readDelivery(event: BaselineEvent): void {
    const { message } = event.envelope;
    const { series } = this;
    switch (message.type) {
      case 'INTERVENTION': {
        const { at, act } = message.intervention;
        if (isCrash(act)) series.crashes = series.crashes.push(at);
        break;
      }
      case 'REPLY':
        this.#endQuery(event, message);
        break;
      case 'TIMEOUT':
        this.#endQuery(event, null);
        break;
      case 'SILENCE':
      case 'TAKE_OVER':
        series.timeouts = withSample(series.timeouts, event, 'primary');
        break;
      case 'GIVE_UP':
        series.timeouts = withSample(series.timeouts, event, 'standby');
    }
  }

  #endQuery(event: BaselineEvent, reply: QueryReply | null): void {
    const { timeUs, n, envelope } = event;
    const query = this.#queries.get(envelope.to);
    if (!query) return;
    const { statement, sentUs } = query;
    const { series, writes } = this;
    const commit = reply?.result ? this.#returned.get(reply.session) : undefined;
    const outcome = commit ? 'committed' : uncommittedOutcome(reply);
    if (commit) {
      series.commits = series.commits.push({ timeUs, n, sentUs, value: commit.waitedUs });
      writes.succeed(event, sentUs);
    } else if (outcome === 'unknown' && statement.kind !== 'select')
      writes.fail(event, sentUs, true);
    writes.setWaits(event, envelope.to, []);
    if (!isApplicationClient(envelope.to) && !reply?.refused)
      series.answers = withSample(series.answers, event, { ...query, outcome, lsn: commit?.lsn });
  }
}

function uncommittedOutcome(reply: QueryReply | null): MysqlAnswer['outcome'] {
  if (!reply || reply.elsewhere) return 'unknown';
  return reply.problem === null ? 'answered' : 'failed';
}
