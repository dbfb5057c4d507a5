import { createBreach, type Invariant } from './invariant.ts';

/**
 * I37: a read view is recent enough for the session's consistency level. I21 separately checks that
 * the returned rows match the read view and the session's own changes.
 */
export const CONSISTENCY_INVARIANT: Invariant = {
  id: 'I37',
  title: 'Reads wait as their consistency level requires',
  says: 'At session consistency, a read view includes every commit acknowledged to that session. At global consistency, it includes every commit that the replica’s writer had acknowledged when the read began.',
  checks: {
    sent: {
      REPLY({ from, message: { session, result } }, ledger) {
        const tracked = ledger.sessions.get(from, session);
        if (!tracked || session === null || result === null) return null;
        const { level, ownCommitLsn, globalCommitLsn } = tracked;
        const viewLsn = ledger.pendingSelects(from).get(session)?.lsn;
        if (viewLsn === undefined || level === '' || level === 'eventual') return null;
        const timeline = ledger.timelineOf(from);
        // A replaced writer that has not detected the failover never receives its successor's
        // commits. Require the latest commit only if it is in this instance's own log history (its
        // timeline).
        const needsGlobalCommit =
          level === 'global' && timeline.record(globalCommitLsn) !== undefined;
        const requiredLsn = Math.max(ownCommitLsn, needsGlobalCommit ? globalCommitLsn : 0);
        if (viewLsn >= requiredLsn) return null;
        return createBreach(
          `${from} answered session ${session} as of LSN ${viewLsn}, but ${level} consistency requires the commit at LSN ${requiredLsn}.`,
          { instances: [from], lsns: [viewLsn, requiredLsn] },
        );
      },
    },
  },
};
