import { disarm, type Effect, type RuleResult } from '../../engine/effect.ts';
import { statusQueryTimerName } from '../access/status-query.ts';
import { failureEffects } from '../notes/statement-effects.ts';
import { abortAllForwarding } from './forwarding-session.ts';
import { cloneReplica, type Replica } from './replica.ts';
import { abortedSessions, type SnapshotLossCause } from './replica-transactions.ts';

export function abortReplicaTransactions(
  replica: Replica,
  problem: string,
  cause?: SnapshotLossCause,
): RuleResult<Replica> {
  const [interrupted, effects] = failRunningStatements(replica, problem);
  const next = cloneReplica(interrupted);
  next.sessions = abortedSessions(interrupted, cause);
  return [
    next,
    next.forwardingSessions.length > 0 ? [...effects, ...abortAllForwarding(next)] : effects,
  ];
}

/** Fails all running statements with `problem`, but leaves transactions open. */
export function failRunningStatements(replica: Replica, problem: string): RuleResult<Replica> {
  const effects: Effect[] = [];
  for (const { id, work } of replica.sessions)
    if (work !== null) effects.push(...failureEffects(replica, id, problem));
  for (const { session } of replica.statusQueries)
    effects.push(
      disarm(statusQueryTimerName(session)),
      ...failureEffects(replica, session, problem),
    );
  const next = cloneReplica(replica);
  next.statusQueries = [];
  next.sessions = replica.sessions.map((session) =>
    session.work === null ? session : { ...session, work: null },
  );
  next.reads = [];
  return [next, effects];
}
