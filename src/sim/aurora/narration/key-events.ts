import type { AuroraEvent } from '../aurora-event.ts';
import type { NoteType } from '../notes/notes.ts';

/** How much somebody wants to hear: beats only, every event of the protocol, or every message too. */
export type NarrationLevel = 'beat' | 'event' | 'trace';

/**
 * Which kinds of note are worth stopping at; null is told among the events, 'trace' only to those who
 * want everything. A table, so that a new kind of note has to decide.
 */
const KEY_EVENT_BY_NOTE = {
  statement: 'statement',
  'transaction-begun': 'txn-begun',
  'lock-wait': 'lock-wait',
  deadlock: 'rolled-back',
  'rolled-back': 'rolled-back',
  'statement-failed': 'statement-failed',
  replied: null,
  'mtr-closed': 'mtr-closed',
  'allocation-stalled': 'stalled',
  'allocation-resumed': 'stalled',
  'batch-sent': 'sent',
  acked: 'ack',
  pgcl: 'group-durable',
  vcl: null,
  vdl: 'volume-durable',
  'commit-queued': null,
  'commit-returned': 'commit-returned',
  'stream-sent': null,
  purged: null,
  'pages-freed': null,
  received: null,
  persisted: 'persisted',
  'gap-found': 'gap-found',
  'gossip-asked': 'trace',
  'gossip-filled': 'gossip-filled',
  coalesced: 'coalesced',
  collected: 'collected',
  'segment-state': null,
  refused: 'refused',
  'epoch-adopted': null,
  truncated: 'truncated',
  'epoch-raised': 'epoch',
  'claim-refused': 'epoch',
  'range-recorded': null,
  recovery: 'recovery',
  'recovery-answered': null,
  'recovery-points': 'recovery',
  'volume-opened': 'recovery',
  fenced: 'fenced',
  failover: 'failover',
  endpoint: 'failover',
  reconnect: null,
  staged: 'trace',
  'backed-up': null,
  'block-damaged': 'block-bad',
  'block-bad': 'block-bad',
  'block-repaired': 'block-repaired',
  scrubbed: null,
  'background-deferred': null,
  throttled: 'throttled',
  'write-quorum-lost': 'quorum',
  'write-quorum-regained': 'quorum',
  'read-quorum-lost': 'quorum',
  'read-quorum-regained': 'quorum',
  'growth-asked': 'growth',
  'growth-placed': null,
  'growth-refused': 'growth',
  'group-founded': 'growth',
  'geometry-learnt': null,
  'restore-begun': 'restore',
  'group-restored': null,
  'volume-restored': 'restore',
  'page-requested': 'page-requested',
  'page-base': 'page-rebuilt',
  'record-applied': null,
  'page-answered': null,
  'page-refused': 'page-refused',
  'page-admitted': 'page-returned',
  evicted: null,
  'stream-received': 'stream-received',
  'replica-applied': 'replica-applied',
  'replica-skipped': 'replica-skipped',
  'stream-resumed': 'stream-received',
  'cache-kept': 'stream-received',
  'fallen-behind': 'instance',
  'ddl-disconnect': 'rolled-back',
  'commit-noticed': null,
  'read-view': 'read-view',
  forwarded: 'statement',
  'forward-answered': null,
  'forward-cancelled': 'rolled-back',
  'read-held': 'statement',
  'read-admitted': 'statement',
  suspected: 'membership',
  'host-chosen': null,
  'no-host': 'membership',
  membership: 'membership',
  'membership-recorded': null,
  'membership-adopted': 'trace',
  copied: null,
  hydrated: 'membership',
  geometry: 'membership',
  patch: 'node',
  'writer-patch': 'recovery',
  node: 'node',
  instance: 'instance',
  zone: 'zone',
  'instance-not-started': null,
  'drop-armed': null,
  'loss-rate': null,
  'duplicate-rate': null,
  'simulated-fault': null,
  partition: 'node',
  control: 'instance',
  workload: null,
} as const satisfies { readonly [T in NoteType]: string | null };

/** The moments worth stopping at: those of notes, and a message that is lost. */
export type KeyEventKind = Exclude<(typeof KEY_EVENT_BY_NOTE)[NoteType], 'trace' | null> | 'lost';

/** The beat a kind of note makes, if any. */
export function keyEventKindOfNote(type: NoteType): KeyEventKind | null {
  const kind = KEY_EVENT_BY_NOTE[type];
  return kind === 'trace' ? null : kind;
}

export function narrationLevelOfNote(type: NoteType): NarrationLevel {
  const kind = KEY_EVENT_BY_NOTE[type];
  if (kind === null) return 'event';
  return kind === 'trace' ? 'trace' : 'beat';
}

/**
 * The beat an event makes, or null: what the step grain "beat" stops at. Where one event makes several,
 * it is the furthest in the chain: an acknowledgement that returns a commit is that commit.
 */
export function keyEventKindOf({ envelope, notes }: AuroraEvent): KeyEventKind | null {
  let kind: KeyEventKind | null = envelope.lost === null ? null : 'lost';
  for (const note of notes) kind = keyEventKindOfNote(note.type) ?? kind;
  return kind;
}

/** Beats that say how the cluster stands, not what it does with its log: few of them, however long a run is. */
const CLUSTER_STATUS_KINDS: readonly (KeyEventKind | null)[] = [
  'node',
  'instance',
  'zone',
  'quorum',
  'epoch',
  'recovery',
  'failover',
  'membership',
  'growth',
  'restore',
];

export const changesClusterStatus = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => CLUSTER_STATUS_KINDS.includes(keyEventKindOfNote(type)));

/** Whether a client had a commit answered in this event: what the step grain "commit" stops at. */
export const isCommitEvent = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'commit-returned');
