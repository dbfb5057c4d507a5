import { readQuorumOf } from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { formatList } from '../../text/format.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { type Breach, createBreach, findFirstBreach, type Invariant } from './invariant.ts';

/** I11 to I15: data that was acknowledged to a client, or read by one, is never lost. */
export const DURABILITY_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I11',
    title: 'Commits are acknowledged only when durable',
    says: 'The writer acknowledges a commit only when its commit record is at or below the VDL, counting only acks from the writer’s own epoch.',
    checks: {
      sent: {
        REPLY: ({ from, message }, ledger) => checkCommitDurable(ledger, from, message.commit?.lsn),
        FORWARDED: ({ from, message: { answer } }, ledger) =>
          answer.kind === 'ran' ? checkCommitDurable(ledger, from, answer.reply.commit?.lsn) : null,
      },
    },
  },
  {
    id: 'I12',
    title: 'Durable records stay readable',
    says: 'Every read quorum holds at least one copy of each redo record at or below the highest VDL ever reached.',
    checks: {
      notes: { vdl: ({ from, to }, ledger) => checkReadQuorumCoverage(ledger, from, to) },
      opened: ({ vdl }, ledger) => checkReadQuorumCoverage(ledger, ledger.cluster.firstLsn, vdl),
      periodic: (ledger) =>
        checkReadQuorumCoverage(ledger, ledger.cluster.firstLsn, ledger.latestIncarnation.vdl),
    },
  },
  {
    id: 'I13',
    title: 'Acknowledged commits survive',
    says: 'Crash recovery finds a VDL at or above every acknowledged commit, so none of them is ever truncated.',
    checks: {
      truncated({ epoch, lastKept }, { maxAckedLsn }) {
        if (lastKept >= maxAckedLsn) return null;
        return createBreach(
          `Recovery in epoch ${epoch} truncated the log after LSN ${lastKept}, but the commit at LSN ${maxAckedLsn} had been acknowledged.`,
          { lsns: [lastKept, maxAckedLsn] },
        );
      },
      sent: {
        REPLY({ from, message }, { timeline, cluster }) {
          const lsn = message.commit?.lsn;
          if (lsn === undefined || lsn <= cluster.firstLsn || timeline.record(lsn) !== undefined)
            return null;
          return createBreach(
            `${from} acknowledged the commit at LSN ${lsn}, which recovery had truncated.`,
            {
              lsns: [lsn],
              instances: [from],
            },
          );
        },
      },
    },
  },
  {
    id: 'I14',
    title: 'Transactions are atomic',
    says: 'A transaction that is rolled back, even by crash recovery, leaves no row versions behind. Only transactions with a commit record are visible.',
    checks: { notes: { 'rolled-back': ({ txn }, ledger) => checkRollbackComplete(ledger, txn) } },
  },
  {
    id: 'I15',
    title: 'Data that a client has read is never lost',
    says: 'Committed data that any client has read survives crash recovery: the recovered VDL is at or above the LSN of that read.',
    checks: {
      truncated({ epoch, above }, { maxReadLsn }) {
        if (above >= maxReadLsn) return null;
        return createBreach(
          `Recovery in epoch ${epoch} truncated the log after LSN ${above}, but a client had already read data as of LSN ${maxReadLsn}.`,
          { lsns: [above, maxReadLsn] },
        );
      },
    },
  },
];

/** Checks that no leaf page still contains a row written by a rolled-back transaction. */
function checkRollbackComplete(ledger: Ledger, txn: number): Breach | null {
  const timeline = ledger.timelineOf(ledger.event?.envelope.to ?? '');
  const lsns: Lsn[] = [];
  for (const pageNo of timeline.pageNumbers()) {
    const { body, lsn } = timeline.page(pageNo);
    if (body.kind === 'leaf' && body.rows.some((row) => row.txn === txn)) lsns.push(lsn);
  }
  if (lsns.length === 0) return null;
  return createBreach(`Transaction ${txn} was rolled back, but some of its rows remain.`, {
    lsns,
  });
}

function checkCommitDurable(ledger: Ledger, from: string, lsn: Lsn | undefined): Breach | null {
  const vdl = ledger.activeIncarnation(from)?.vdl;
  if (lsn === undefined || vdl === undefined || lsn <= vdl) return null;
  return createBreach(
    `${from} acknowledged the commit at LSN ${lsn} while the VDL was only ${vdl}.`,
    {
      lsns: [lsn, vdl],
      instances: [from],
    },
  );
}

/**
 * Checks that every read quorum holds each untruncated record in (`above`, `upTo`]. The check fails
 * if the segments that lack a record form a read quorum. As a fast path, each group's newest record
 * is checked first: a segment that is complete up to that record also holds all earlier ones.
 */
function checkReadQuorumCoverage(ledger: Ledger, above: Lsn, upTo: Lsn): Breach | null {
  const writer = ledger.writerState(ledger.latestIncarnation.instance);
  if (writer === null) return null;
  return findFirstBreach(writer.groups, (group) => checkGroupCoverage(ledger, group, above, upTo));
}

function checkGroupCoverage(
  ledger: Ledger,
  group: WriterGroup,
  above: Lsn,
  upTo: Lsn,
): Breach | null {
  const chain = ledger.timeline.chain(group.id);
  const first = chain.indexAbove(above);
  let last = chain.indexAbove(upTo) - 1;
  if (last < first) return null;
  const newest = chain.at(last)?.lsn ?? 0;
  if (isInEveryReadQuorum(ledger, group, (segment) => ledger.disk(segment).scl >= newest))
    return null;
  for (; last >= first; last--) {
    const lsn = chain.at(last)?.lsn ?? 0;
    if (isInEveryReadQuorum(ledger, group, (segment) => ledger.disk(segment).holds(lsn))) continue;
    const holders = group.members.filter((segment) => ledger.disk(segment).holds(lsn));
    return createBreach(
      `Redo record ${lsn} counts as durable, but a read quorum could miss it: it is held by ${holders.length > 0 ? `only ${formatList(holders)}` : 'no segment'}.`,
      { lsns: [lsn], segments: holders },
    );
  }
  return null;
}

/**
 * True if every read quorum includes a segment for which `holds` is true. Wiped segments are
 * excluded, because they cannot respond.
 */
const isInEveryReadQuorum = (
  ledger: Ledger,
  group: WriterGroup,
  holds: (segment: SegmentId) => boolean,
): boolean =>
  !satisfiesQuorum(
    readQuorumOf(group.membership),
    (segment) => !ledger.disk(segment).isWiped && !holds(segment),
  );
