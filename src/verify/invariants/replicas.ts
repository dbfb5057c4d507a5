import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { cachedPages } from '../../sim/database/pages/page-cache.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, type Invariant } from './invariant.ts';

/** I22 to I25: read replicas apply the redo log in order and never advance past the VDL. */
export const REPLICA_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I22',
    title: 'Read replicas apply redo in order, up to the VDL',
    says: 'A read replica applies redo records in LSN order, in whole mini-transactions, and its VDL never exceeds the writer’s.',
    checks: {
      notes: {
        'replica-applied': checkAppliedInOrder,
        'replica-skipped': checkAppliedInOrder,
        'read-view'({ replica, from, to }, ledger) {
          const { vdl, lastRecordLsn } = ledger.replicaProgress(replica);
          if (from === vdl && to === lastRecordLsn) return null;
          return createBreach(
            `${replica} reported advancing from LSN ${from} to ${to}, but it was at LSN ${vdl} and had applied records up to LSN ${lastRecordLsn}.`,
            {
              instances: [replica],
              lsns: [from, to],
            },
          );
        },
      },
      replica({ id, vdl }, ledger) {
        const writer = ledger.incarnationOfTimeline(ledger.timelineOf(id));
        if (writer === undefined || vdl <= writer.vdl) return null;
        return createBreach(
          `${id} has advanced to LSN ${vdl}, but the VDL of ${writer.instance} is only ${writer.vdl}.`,
          {
            instances: [id],
            lsns: [vdl, writer.vdl],
          },
        );
      },
    },
  },
  {
    id: 'I23',
    title: 'Read replicas cache only durable changes',
    says: 'No page in a read replica’s buffer cache has a change above the replica’s VDL, so crash recovery never truncates a cached change.',
    checks: {
      replica({ id, cache, vdl }, ledger) {
        if (ledger.event?.notes.length === 0) return null;
        const ahead = cachedPages(cache).find(({ lsn }) => lsn > vdl);
        if (ahead === undefined) return null;
        return createBreach(
          `${id} has cached page ${ahead.no} at LSN ${ahead.lsn}, but its VDL is only ${vdl}.`,
          {
            instances: [id],
            pages: [ahead.no],
            lsns: [ahead.lsn],
          },
        );
      },
    },
  },
  {
    id: 'I24',
    title: 'Commits do not wait for replicas',
    says: 'Every commit is acknowledged at exactly the same time whether or not the read replicas are partitioned from the writer.',
    checks: {},
  },
  {
    id: 'I25',
    title: 'Read replicas may return stale data',
    says: 'Unless a session requests stronger consistency, a read replica may miss a commit that was just acknowledged. This is allowed, and is never reported as a violation.',
    checks: {},
  },
];

/**
 * Checks that the record that a replica applied or skipped is the next one in its timeline's log.
 */
function checkAppliedInOrder(
  { replica, lsn, page }: NoteOf<'replica-applied' | 'replica-skipped'>,
  ledger: Ledger,
): Breach | null {
  const timeline = ledger.timelineOf(replica);
  const { lastRecordLsn } = ledger.replicaProgress(replica);
  const next = timeline.log.at(timeline.log.indexAbove(lastRecordLsn));
  if (next?.lsn === lsn && next.page === page) return null;
  return createBreach(
    `${replica} processed redo record ${lsn} after LSN ${lastRecordLsn}, but ${next ? `the next record is ${next.lsn}` : 'the log ends there'}.`,
    {
      instances: [replica],
      lsns: [lastRecordLsn, lsn],
    },
  );
}
