import { formatList, plural } from './format.ts';

/**
 * The one thing that a step is about. A caption carries its subject, so the screen, a video, the
 * transcript and a screen reader all point at the same parts of the picture.
 */
export interface Subject {
  /** These parts keep their strong color. The label stands at the first one, or at its group. */
  readonly parts: readonly PartId[];
  /** A few words that name it, such as "pages on disk: still old", unless the picture does. */
  readonly label?: string | undefined;
  /** The words of the headline or the detail that name the subject. The caption marks them. */
  readonly phrase?: string;
}

/** The parts of which a machine has one. */
export type MachinePartKind =
  /** The whole card of an instance, or the whole row of a storage node. */
  | 'machine'
  /** The icon that kills or restarts it. */
  | 'power'
  /** The followed row's page: in an instance's memory, or on a storage node's disk. */
  | 'page'
  /** A storage node's whole redo log. */
  | 'log'
  /** The records that this log lacks, or that gossip has just copied into it. */
  | 'gap'
  /** The followed write's records in that log, or the gap where they are missing. */
  | 'record'
  /** The wire that leads to it from the writer. */
  | 'wire';

/**
 * `stream` is redo for a replica, and `read` is a request for a page or its reply. `gossip` is all that
 * storage nodes send each other, including a repair's copies.
 */
export type MessagePartKind = 'redo' | 'ack' | 'stream' | 'read' | 'gossip' | 'recovery';

export type PartId =
  | `${MachinePartKind}:${string}`
  /** That part of every storage node of the followed protection group. */
  | 'nodes'
  | 'pages'
  | 'logs'
  | 'records'
  | 'wires'
  | 'client'
  /** The writer's hexagon. */
  | 'count'
  | `zone:${string}`
  | `segment:${string}`
  /** Among tiles, a protection group by which the volume grows. */
  | `new-group:${number}`
  | `service:${string}`
  /** A line through the logs, by the ID of its `LogMarker`. */
  | `marker:${string}`
  /** The messages of one kind that are in flight, with their wires. */
  | `messages:${MessagePartKind}`
  /** One message in flight, by its ID. */
  | `message:${number}`
  /** A part of the opened machine. */
  | `inside:${'queue' | 'log' | 'cache' | 'stored page' | 'built page'}`
  /** A box of a picture other than the cluster, by its key in that picture's `boxes`. */
  | `figure:${string}`;

/** Returns one kind of part for each machine, such as `page:A1` and `page:A2`. */
export const partsOf = (kind: MachinePartKind, ids: readonly string[]): readonly PartId[] =>
  ids.map((id) => `${kind}:${id}` as const);

/** Returns a part's kind, and the ID after it. The ID is empty for a part such as `client`. */
export function splitPart(part: PartId): readonly [kind: string, id: string] {
  const [kind = '', id = ''] = part.split(/:(.*)/);
  return [kind, id];
}

/** True if the subject names the machine `id`, or one of its parts. */
export const isAbout = (subject: Subject | undefined, id: string): boolean =>
  subject?.parts.some((part) => splitPart(part)[1] === id) ?? false;

/** True if the subject is gossip or a repair. Those go on beside the clients' requests, which then recede. */
export const isBetweenNodes = (subject: Subject | undefined): boolean =>
  !!subject?.parts.includes('messages:gossip') && !subject.parts.includes('messages:redo');

const MOVING_PARTS: readonly PartId[] = [
  'logs',
  'count',
  ...(['redo', 'ack', 'stream', 'read', 'gossip', 'recovery'] as const).map(
    (kind) => `messages:${kind}` as const,
  ),
];

/**
 * Returns the subject to draw on the way to the next step. Its label would no longer be true, and
 * what moves has its full color, unless it is unrelated.
 */
export const inTransit = (subject: Subject | undefined): Subject | undefined =>
  subject && {
    parts: isBetweenNodes(subject) ? subject.parts : [...subject.parts, ...MOVING_PARTS],
    label: '',
  };

const PART_NAMES: Readonly<Partial<Record<PartId, string>>> = {
  nodes: 'the storage nodes',
  pages: 'the pages on disk',
  logs: 'the redo logs',
  records: 'the redo records',
  wires: 'the connections to storage',
  client: 'the client',
  count: 'the quorum count',
  'messages:redo': 'redo records in flight',
  'messages:ack': 'acknowledgments in flight',
  'messages:stream': 'redo records sent to replicas',
  'messages:read': 'a page read',
  'messages:gossip': 'messages between storage nodes',
  'messages:recovery': 'recovery messages',
  'inside:queue': 'the queue',
  'inside:log': 'the redo log',
  'inside:cache': 'the cache',
  'inside:stored page': 'the page on disk',
  'inside:built page': 'the reconstructed page',
};

/** Names the first part, and any others of the same kind. Readers see only the IDs of machines and zones. */
function nameParts(first: PartId, parts: readonly PartId[]): string | undefined {
  const [kind] = splitPart(first);
  const ids = parts.map(splitPart).flatMap(([each, id]) => (each === kind ? id : []));
  const [count, list] = [ids.length, formatList(ids)];
  const byKind: Readonly<Record<string, string>> = {
    machine: list,
    zone: `${plural(count, 'zone')} ${list}`,
    power: `the ${plural(count, 'power button')} of ${list}`,
    page: `the page on ${list}`,
    log: `the redo log on ${list}`,
    gap: `the redo log on ${list}`,
    record: `the redo record on ${list}`,
    wire: `the ${plural(count, 'connection')} to ${list}`,
    marker: 'a position in the log',
  };
  return PART_NAMES[first] ?? byKind[kind];
}

/** Returns a sentence for screen readers and exports. The label alone stands for a part without a name. */
export function describeSubject(subject: Subject | undefined): string {
  const [first] = subject?.parts ?? [];
  if (!first || !subject?.label) return '';
  const name = nameParts(first, subject.parts);
  return `Highlighted${name ? ` (${name})` : ''}: ${subject.label.replace(/[^.?!]$/, '$&.')}`;
}
