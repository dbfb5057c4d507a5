import { breach, type Invariant } from './invariant.ts';

/** I37. That the rows are those of the read view, with the session's open changes, is I21's to say. */
export const CONSISTENCY_INVARIANT: Invariant = {
  id: 'I37',
  title: 'Reads wait as their consistency level requires',
  says: 'At session consistency, a read view includes every commit acknowledged to that session. At global consistency, it includes every commit that the replica’s writer had acknowledged when the read began.',
  checks: {
    sent: {
      REPLY({ from, message: { session, result } }, ledger) {
        const promised = ledger.sessions.at(from, session);
        if (!promised || session === null || result === null) return null;
        const { level, own, anybodys } = promised;
        const view = ledger.pendingSelects(from).get(session)?.lsn;
        if (view === undefined || level === '' || level === 'eventual') return null;
        const line = ledger.lineOf(from);
        // A writer that was replaced and has not heard of it cannot tell of its successor's commits.
        const isOwed = level === 'global' && line.record(anybodys) !== undefined;
        const due = Math.max(own, isOwed ? anybodys : 0);
        if (view >= due) return null;
        return breach(
          `${from} answered session ${session} as of LSN ${view}, but ${level} consistency requires the commit at LSN ${due}.`,
          { instances: [from], lsns: [view, due] },
        );
      },
    },
  },
};
