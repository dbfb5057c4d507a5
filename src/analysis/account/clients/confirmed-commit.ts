import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isOwnWrite } from '../../writes/indexed-write.ts';
import type { WriteIndex } from '../../writes/write-index.ts';
import { WRITE_STATEMENT_KINDS } from '../../writes/write-record.ts';
import type { Commit } from './experience.ts';

/**
 * Returns the commit that a reply confirms. The workload's transaction counts from its last change of a
 * row, like the picture's. The user may pause within a transaction, so a typed one counts from its COMMIT.
 */
export function confirmedCommit(event: AuroraEvent, writes: WriteIndex): Commit | undefined {
  const { envelope, timeUs, n } = event;
  const commit = envelope.type === 'REPLY' ? envelope.message.commit : null;
  const write = commit && writes.changed.find(({ commitLsn }) => commitLsn === commit.lsn);
  if (!write) return undefined;
  const value = write.waitedUs;
  const attempt = write.attempts
    .slice(0)
    .findLast(
      ({ query }) => isOwnWrite(write) || WRITE_STATEMENT_KINDS.includes(query.statement.kind),
    );
  const kind = attempt?.query.statement.kind;
  const hasSteps = kind && (kind === 'commit' || WRITE_STATEMENT_KINDS.includes(kind));
  const sentUs = attempt?.sentUs ?? envelope.sentUs - value;
  const arrivalCount = hasSteps ? attempt.count : null;
  const { txn, lsn } = commit;
  return { timeUs, n, value, sentUs, arrivalCount, txn, lsn, beganUs: sentUs };
}
