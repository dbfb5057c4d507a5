/** Says what an action did to the cluster, apart from what writes experienced. */
import { sum } from 'd3-array';
import type { ActOf, CommandOp, DropOp } from '../../../scenario/acts/act-families.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { formatCount, spellNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import { shorten } from '../../../text/word.ts';
import { isPlainCount } from '../../wording/counts.ts';
import type { EntryClause } from '../account.ts';
import type { ClusterHistory } from '../cluster/cluster-history.ts';
import { type ClusterState, countCopies, isBlocked } from '../cluster/cluster-state.ts';
import type { SqlResult } from '../cluster/console-session.ts';
import type { MilestoneKind } from '../cluster/milestones.ts';
import { findNewInstance } from '../cluster/progress.ts';
import { countClause } from './causes.ts';
import { type Clause, isBefore, stating } from './facts.ts';

/** An action that the run has reached. Of a folded action, `act` is the latest act. */
export interface PastAction {
  readonly act: Act;
  readonly actIndex: number;
  readonly machine: string;
  /** The positions of its first act, of `act`, and of the next action. */
  readonly from: Position;
  readonly at: Position;
  readonly to: Position;
  readonly before: ClusterState;
  readonly after: ClusterState;
}

export const spanBetween = (from: Position, to: Position): string =>
  formatSpan(to.timeUs - from.timeUs);

const REFUSED = 'Aurora did not carry it out';
const MAX_PROBLEM_LENGTH = 70;

function describeSqlResult(result: SqlResult | undefined, sent: Position): string {
  if (!result) return 'no answer yet';
  const took = spanBetween(sent, result.at);
  return {
    committed: `committed, and answered in ${took}`,
    open: 'its transaction stayed open',
    rows: `returned ${formatCount(result.rows.length, 'row')} in ${took}`,
    done: `answered in ${took}`,
    unknown: 'no answer: its outcome is unknown',
    error: `error: “${shorten(result.problem ?? '', MAX_PROBLEM_LENGTH)}”`,
  }[result.outcome];
}

export const NO_REPLICA = stating('no replica left to promote', 'no-replica');

const describeReplica = (state: ClusterState): Clause =>
  state.reads === 'no-instance'
    ? NO_REPLICA
    : stating('commits do not wait for a replica', 'replica');

/** Returns how many more copies the writer reaches after the action, over all groups. */
export const copiesGained = ({ before, after }: PastAction): number =>
  sum(after.groups, ({ left }) => left) - sum(before.groups, ({ left }) => left);

function describeMachine(action: PastAction): Clause | null {
  const { act, machine, before, after } = action;
  if (before.spares.includes(machine)) return stating('a spare holds no data', 'spare');
  if (machine === after.writer) return null;
  if (isInstanceId(machine)) return describeReplica(after);
  if (act.op !== 'slow')
    return countClause(after, machine, copiesGained(action) > 0 ? 'up' : 'left');
  const count = countCopies(after, machine);
  if (!act.on || !count || isBlocked(after) || findCondition(after, 'slow-quorum')) return null;
  return stating(
    isPlainCount(count)
      ? `the ${spellNumber(count.writeQuorum)} fastest acks are enough`
      : 'the faster nodes make a quorum',
    'fast-quorum',
  );
}

function describeNewInstance(az: string, { at }: PastAction, history: ClusterHistory): string {
  const id = findNewInstance(az, at, history);
  if (!id) return 'it has not started';
  return `${id} ${history.endOfStart(id, at) ? 'was' : 'is'} ${describeStart(id, at, history).text}`;
}

/** Words how far a machine got that began to start at `at`. */
export function describeStart(machine: string, at: Position, history: ClusterHistory): EntryClause {
  const end = history.endOfStart(machine, at);
  if (!end) return stating('still starting', 'starting');
  if (end.kind === 'down') return stating('down before it could serve', 'down-again');
  const [span, isInstance] = [spanBetween(at, end.at), isInstanceId(machine)];
  const role = end.kind === 'opened' ? ', as the writer' : ', as a replica';
  return stating(`up after ${span}${isInstance ? role : ''}`, end.kind, span, isInstance);
}

/** Words the progress of a request that the cluster finishes later. */
function describeTask(
  { act, machine, at, to }: PastAction,
  history: ClusterHistory,
): string | null {
  const progress = (
    kind: MilestoneKind,
    subject: string,
    done: string,
    pending: string,
  ): string => {
    const [end, refusal] = [history.next(kind, subject, at), history.next('refused', subject, at)];
    if (refusal && isBefore(refusal.at, end?.at ?? to)) return REFUSED;
    return end ? `${done} after ${spanBetween(at, end.at)}` : pending;
  };
  switch (act.op) {
    case 'corrupt':
      return progress(
        'page-repaired',
        `${act.target} ${act.page}`,
        'repaired from a peer',
        'no repair so far',
      );
    case 'patch':
      return progress('patched', isInstanceId(machine) ? machine : '', 'done', 'not finished');
    case 'grow':
      return progress('grown', '', 'ready', 'not ready');
    case 'restore-volume':
      return progress('restored', '', 'a new volume was ready', 'the new volume is not ready');
    case 'extended-loss':
      return progress(
        act.on ? 'zone-excluded' : 'zone-included',
        act.az,
        `the quorum became ${act.on ? '3 of 4' : '4 of 6'}`,
        'the quorum has not changed',
      );
    default:
      return null;
  }
}

/** Words how the cluster responded before the next action. */
function describeResponse(action: PastAction, history: ClusterHistory): string | null {
  const { act, machine, at, to } = action;
  const happened = (kind: MilestoneKind, subject = machine): boolean =>
    isBefore(history.next(kind, subject, at)?.at ?? to, to);
  switch (act.op) {
    case 'drop-next':
    case 'drop-redo':
      return happened('gossip') ? 'gossip filled the gap' : null;
    case 'replace':
      return happened('no-spare') ? 'its zone had no spare node' : null;
    case 'add-instance':
      return happened('refused', act.az) ? REFUSED : describeNewInstance(act.az, action, history);
    case 'remove-instance':
      return happened('refused') ? REFUSED : 'the data stays in storage';
    default:
      return null;
  }
}

/** Returns a clause, or null if the title says it all. */
export function describeEffect(action: PastAction, history: ClusterHistory): Clause | null {
  const { act, at } = action;
  switch (act.op) {
    case 'crash':
    case 'lose':
    case 'isolate':
    case 'slow':
    case 'crash-zone':
    case 'isolate-zone':
      return describeMachine(action);
    case 'partition':
      return copiesGained(action) === 0 ? null : describeMachine(action);
    case 'control':
      return act.on ? null : 'no failover or repair without it';
    case 'duplicate':
      return act.ppm > 0 ? 'storage ignores duplicates' : null;
    case 'sql':
      return describeSqlResult(history.sqlResults.get(action.actIndex), at);
    case 'read':
      return 'a read needs no quorum';
    default:
      act satisfies ActOf<CommandOp | DropOp | 'loss' | 'corrupt'>;
      return describeResponse(action, history) ?? describeTask(action, history);
  }
}
