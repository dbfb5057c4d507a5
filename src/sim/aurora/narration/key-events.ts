import type { AuroraEvent } from '../aurora-event.ts';
import type { NoteType } from '../notes/notes.ts';

/**
 * The level of detail in the event list: key events only (`'beat'`), all protocol events
 * (`'event'`), or every message as well (`'trace'`).
 */
export type NarrationLevel = 'beat' | 'event' | 'trace';

/**
 * Maps each note type to its kind of key event (an event that playback can stop at). Null marks an
 * ordinary protocol event, and `'trace'` marks a note shown only at the most detailed level. The
 * table is exhaustive, so every new note type must be classified.
 */
const KEY_EVENT_BY_NOTE = {
  request: null,
  connection: null,
  dns: 'failover',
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
  'read-targets': null,
  'read-failed': 'statement-failed',
  'read-retried': null,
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
  'instance-not-removed': null,
  'tier-set': null,
  'drop-armed': null,
  'message-dropped': null,
  'loss-rate': null,
  'duplicate-rate': null,
  'simulated-fault': null,
  partition: 'node',
  control: 'instance',
  workload: null,
} as const satisfies { readonly [T in NoteType]: string | null };

/** The kinds of key event: those derived from notes, plus `'lost'` for a dropped message. */
export type KeyEventKind = Exclude<(typeof KEY_EVENT_BY_NOTE)[NoteType], 'trace' | null> | 'lost';

/** Returns the key event kind for a note type, or null if the note is not a key event. */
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
 * Returns the key event kind of an event, or null if it has none. Stepping by key event stops at
 * these events. If several notes qualify, the last one wins: an ack that completes a commit counts
 * as the commit.
 */
export function keyEventKindOf({ envelope, notes }: AuroraEvent): KeyEventKind | null {
  let kind: KeyEventKind | null = envelope.lost === null ? null : 'lost';
  for (const note of notes) kind = keyEventKindOfNote(note.type) ?? kind;
  return kind;
}

/**
 * The key events that change the cluster's status, as opposed to routine log traffic. They are rare
 * even in a long run.
 */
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

const CLUSTER_STATUS_NOTES: ReadonlySet<NoteType> = new Set(
  (Object.keys(KEY_EVENT_BY_NOTE) as NoteType[]).filter((type) =>
    CLUSTER_STATUS_KINDS.includes(keyEventKindOfNote(type)),
  ),
);

export const changesClusterStatus = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => CLUSTER_STATUS_NOTES.has(type));

/**
 * True if the event acknowledged a commit to a client. Stepping by commit stops at these events.
 */
export const isCommitEvent = ({ notes }: AuroraEvent): boolean =>
  notes.some(({ type }) => type === 'commit-returned');
