/**
 * The guarantees that the database gives its clients. Each rule is checked from requests and
 * replies alone.
 */
export const HISTORY_RULES = {
  H1: {
    title: 'A successful COMMIT has committed',
    says: 'The success reply for a transaction that changed rows carries a commit LSN, and no earlier reply in the transaction does.',
  },
  H2: {
    title: 'Acknowledged transactions are visible',
    says: 'A read on the writer sees every transaction that this writer, or one before it, had acknowledged when the read began.',
  },
  H3: {
    title: 'Clients read only committed rows',
    says: 'No read returns a change that was rolled back, has failed, or is still uncommitted in another session.',
  },
  H4: {
    title: 'Reads see whole transactions',
    says: 'The rows of a read match one point in the commit order. On a read replica, that point may be in the past.',
  },
  H5: {
    title: 'An unknown outcome is all or nothing',
    says: 'If the connection was lost during a commit, reads see all of that transaction or none of it, and once it is visible on an instance, it stays visible there.',
  },
  H6: {
    title: 'Reads are repeatable',
    says: 'At REPEATABLE READ, all reads of a transaction see the same snapshot.',
  },
  H7: {
    title: 'A transaction reads its own writes',
    says: 'A read sees the earlier changes of its transaction, except with write forwarding at eventual consistency.',
  },
  H8: {
    title: 'Write forwarding keeps its consistency level',
    says: 'At session consistency a read sees the session’s own commits. At global consistency it also sees those that the replica’s writer had acknowledged.',
  },
  H9: {
    title: 'A new connection reaches the current writer',
    says: 'Once cached addresses have expired after a failover, a replaced writer serves no new connection to the cluster endpoint.',
  },
} as const;

export type HistoryRuleId = keyof typeof HISTORY_RULES;

/** The rules that cannot hold once storage has lost acknowledged commits. */
export const RULES_REQUIRING_DURABILITY: readonly HistoryRuleId[] = [
  'H2',
  'H3',
  'H4',
  'H5',
  'H6',
  'H8',
];

export interface HistoryAnomaly {
  readonly rule: HistoryRuleId;
  readonly says: string;
}
