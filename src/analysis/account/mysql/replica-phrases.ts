/** Words what an action meant for MySQL's read replica. Each clause follows “MySQL:”. */

import { pairedReplicaOf } from '../../../scenario/compare/fair-faults.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { endOfInstant, type Micros, millis } from '../../../sim/engine/time.ts';
import type { BaselineAct } from '../../../sim/mysql/act.ts';
import { copyDurationUs } from '../../../sim/mysql/replica/copy.ts';
import { isReplicaActor, REPLICA_IDS } from '../../../sim/mysql/topology.ts';
import { formatCount } from '../../../text/format.ts';
import { formatSpan } from '../../../text/time.ts';
import type { TimeRange } from '../../events/period.ts';
import type { Series } from '../clients/series.ts';
import { valueAt } from '../clients/series.ts';
import { firstLacked, type ReplicaHistory, type ReplicaStatus } from './replica-recorder.ts';

export interface ReplicaFacts {
  readonly replica: ReplicaHistory;
  /** The LSNs of the primary's commits. */
  readonly committed: Series<Lsn>;
  readonly untilUs: Micros;
}

/** A copy that goes on advances several times within this time. */
const PAUSE_US = millis(500);

const gigabytes = (bytes: number): number => Math.floor(bytes / 1e9);
const sizeOf = ({ totalBytes }: ReplicaStatus): string => `${gigabytes(totalBytes)}\u00a0GB`;

const findStatus = (
  { statuses }: ReplicaHistory,
  fromUs: Micros,
  test: (status: ReplicaStatus) => boolean,
) =>
  statuses
    .slice(statuses.firstIndex(({ timeUs }) => timeUs >= fromUs))
    .find(({ value }) => test(value));

/** Follows “gets no replica”, for an act that added one only to Aurora. */
export function whyNoReplica(run: Run, { act, at }: Intervention): string {
  const { groups, deployment } = run.scenario.config;
  if (pairedReplicaOf(run, at)) return 'as we simulate only one';
  if (groups > 1 || deployment)
    return `as we simulate one only ${deployment ? 'without a deployment' : 'at 10\u00a0GB'}`;
  if (act.op === 'add-instance' && act.az !== 'C') return 'as we simulate one only in zone C';
  const isRefused = act.op === 'add-instance' && act.mysqlReplica;
  return isRefused ? 'as Aurora could not start one' : 'as this action added one only to Aurora';
}

/** Says how far the copy has got, or what it took. */
export function describeCopy(facts: ReplicaFacts | null, addedUs: Micros): string {
  const last = facts?.replica.statuses.last;
  if (!last) return 'its replica is still starting';
  const { replica, untilUs } = facts;
  const [begun, copied, opened] = (['copying', 'recovering', 'open'] as const).map(
    (name) => findStatus(replica, addedUs, ({ state }) => state === name)?.timeUs,
  );
  const { state, copiedBytes, totalBytes } = last.value;
  const size = sizeOf(last.value);
  if (begun === undefined)
    return `its replica ${state === 'down' ? 'is down' : 'is still starting'}, and has ${size} to copy`;
  if (copied === undefined) {
    const isPaused = state !== 'copying' || untilUs - last.timeUs > PAUSE_US;
    return `its replica has copied ${gigabytes(copiedBytes)} of ${size}${isPaused ? ', and cannot go on for now' : ''}`;
  }
  const copyUs = copyDurationUs(totalBytes);
  const pausedUs = copied - begun - copyUs;
  const pause = pausedUs > PAUSE_US ? ` (plus ${formatSpan(pausedUs)} of waiting)` : '';
  const copy = `its replica copied ${size} in a calculated ${formatSpan(copyUs)}${pause}`;
  return opened === undefined ? copy : `${copy}, and opened after ${formatSpan(opened - addedUs)}`;
}

/** Says when the replica had a commit, or what it must do first. */
export function describeArrival({ replica, committed }: ReplicaFacts, lsn: Lsn): string {
  const { applied, statuses } = replica;
  const arrival = applied.at(applied.firstIndex(({ value }) => value.lsn >= lsn))?.value;
  if (arrival)
    return arrival.lsn === lsn
      ? `its replica had it ${formatSpan(arrival.lagUs)} after the commit`
      : 'its replica got it with the copy';
  const { state, isBlocked } = statuses.last?.value ?? {};
  if (state !== 'open') return `its replica ${state === 'down' ? 'is down' : 'is not open yet'}`;
  if (isBlocked) return 'its replica cannot apply it without its disks';
  const ahead = committed.firstIndex(({ value }) => value >= lsn) - firstLacked(replica, committed);
  if (ahead < 0) return 'its replica got it with the copy';
  return ahead > 0
    ? `its replica has ${formatCount(ahead, 'write')} to do first`
    : 'its replica does it next';
}

/** Returns when the replica had applied all that was committed by `us`, if it lacked any and now has. */
function caughtUpUs(
  { replica: { applied, statuses }, committed }: ReplicaFacts,
  us: Micros,
): Micros | undefined {
  const lsn = valueAt(committed, endOfInstant(us)) ?? 0;
  const status = valueAt(statuses, endOfInstant(us));
  if (lsn <= (status?.copyLsn ?? 0)) return us;
  const doneUs = applied.at(applied.firstIndex(({ value }) => value.lsn >= lsn))?.timeUs;
  return doneUs === undefined ? undefined : Math.max(us, doneUs);
}

/** Returns the time in which a new replica applied the writes that came during its copy. */
export function findCatchUp(facts: ReplicaFacts): TimeRange | null {
  const fromUs = findStatus(facts.replica, 0, ({ state }) => state === 'open')?.timeUs;
  return fromUs === undefined ? null : { fromUs, toUs: caughtUpUs(facts, fromUs) ?? facts.untilUs };
}

function describeReturn(facts: ReplicaFacts, fromUs: Micros): string {
  const { replica } = facts;
  const hasStarted = ({ state }: ReplicaStatus) => state !== 'launching' && state !== 'recovering';
  const end = findStatus(replica, fromUs + 1, hasStarted);
  const now = valueAt(replica.statuses, endOfInstant(fromUs));
  if (now?.state === 'down') return 'its replica stayed down';
  if (now?.isBlocked) return 'its replica still lacks a disk';
  const open =
    now?.state === 'open' || now?.state === 'copying' ? { timeUs: fromUs, value: now } : end;
  if (!open) return 'its replica is still starting';
  if (open.value.state === 'down') return 'its replica went down before it opened';
  if (open.value.state === 'copying') return 'its replica went on with its copy';
  const doneUs = caughtUpUs(facts, open.timeUs);
  if (doneUs === undefined) return 'its replica has not caught up yet';
  if (doneUs === fromUs) return 'its replica had missed nothing';
  return `its replica had caught up after ${formatSpan(doneUs - fromUs)}`;
}

function describeDiskLoss({ replica }: ReplicaFacts, fromUs: Micros): string {
  const end = findStatus(replica, fromUs + 1, ({ isBlocked }) => !isBlocked);
  if (!end) return 'its replica lacks a disk, so it cannot apply writes';
  const span = formatSpan(end.timeUs - fromUs);
  if (!end.value.isRecopy || end.value.copyLsn > 0) return `its replica lacked a disk for ${span}`;
  const open = findStatus(replica, end.timeUs, ({ state }) => state === 'open');
  const copy = open
    ? `copied ${sizeOf(open.value)} anew, and opened after ${formatSpan(open.timeUs - fromUs)}`
    : `and must copy ${sizeOf(end.value)} anew`;
  return `its replica got two empty disks after ${span}, ${copy}`;
}

const targetOf = (act: BaselineAct) =>
  'az' in act ? act.az === 'C' && REPLICA_IDS.instance : 'target' in act && act.target;

/** Returns null unless the act is on the replica, its disks or their zone. */
export function describeReplicaFault(
  facts: ReplicaFacts,
  act: BaselineAct,
  atUs: Micros,
): string | null {
  const target = targetOf(act);
  if (!target || !isReplicaActor(target)) return null;
  const isInstance = target === REPLICA_IDS.instance;
  if (act.op === 'slow')
    return `its replica${isInstance ? '' : '’s disk'} is ${act.on ? 'slow' : 'back to normal'}`;
  if (act.op === 'restore' || act.op === 'restore-zone') return describeReturn(facts, atUs);
  return isInstance ? 'lost its read replica' : describeDiskLoss(facts, atUs);
}
