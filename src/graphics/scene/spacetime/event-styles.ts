import type { LocalEventKind } from '../../../analysis/spacetime/messages/message.ts';
import type { MessageGlyphStyle } from '../drawing/glyphs.ts';

interface EventStyle {
  readonly label: string;
  /** The routine events of every write have no shape, and are drawn as faint ticks. */
  readonly shape?: 'dot' | 'ring' | 'tick' | 'bar' | 'cross' | 'notch' | 'diamond' | 'square';
  readonly color?: MessageGlyphStyle['color'];
  /** Only events with a priority are labeled in the diagram, highest first. */
  readonly priority?: number;
}

export const EVENT_STYLES: Readonly<Record<LocalEventKind, EventStyle>> = {
  persist: { label: 'disk write' },
  gap: { label: 'gap', shape: 'notch', color: 'fail', priority: 6 },
  fill: { label: 'gap filled', shape: 'diamond', color: 'gossip', priority: 5 },
  coalesce: { label: 'coalesce' },
  collect: { label: 'garbage collection' },
  truncate: { label: 'log truncated', shape: 'bar', color: 'fail', priority: 6 },
  'new epoch': { label: 'new epoch', shape: 'tick', color: 'plain', priority: 1 },
  replay: { label: 'redo applied', shape: 'dot', color: 'page', priority: 1 },
  close: { label: 'MTR closed' },
  queue: { label: 'commit queued' },
  durable: { label: 'VDL advanced' },
  return: { label: 'commit returned' },
  apply: { label: 'redo applied' },
  skip: { label: 'redo skipped' },
  'read view': { label: 'read view' },
  'read held': { label: 'read delayed', shape: 'bar', color: 'page', priority: 8 },
  'page in': { label: 'page read', shape: 'square', color: 'page', priority: 3 },
  stall: { label: 'stalled', shape: 'cross', color: 'fail', priority: 9 },
  recover: { label: 'recovery', shape: 'ring', color: 'plain', priority: 6 },
  open: { label: 'ready as the writer', shape: 'bar', color: 'ack', priority: 10 },
  fenced: { label: 'fenced', shape: 'cross', color: 'fail', priority: 10 },
  failover: { label: 'failover', shape: 'ring', color: 'plain', priority: 9 },
  member: { label: 'membership change', shape: 'ring', color: 'gossip', priority: 4 },
  'bad block': { label: 'corrupt page', shape: 'cross', color: 'fail', priority: 8 },
  down: { label: 'down', shape: 'cross', color: 'fail', priority: 10 },
  starting: { label: 'starting', shape: 'ring', color: 'plain', priority: 10 },
  up: { label: 'up', shape: 'ring', color: 'ack', priority: 5 },
};

export const eventKindLabel = (kind: LocalEventKind): string => EVENT_STYLES[kind].label;
