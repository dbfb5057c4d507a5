import type { LocalEventKind } from '../../../analysis/history/messages/message.ts';

const EVENT_LABELS: Readonly<Record<LocalEventKind, string>> = {
  persist: 'disk write',
  gap: 'gap',
  fill: 'gap filled',
  coalesce: 'coalesce',
  collect: 'garbage collection',
  truncate: 'log truncated',
  'new epoch': 'new epoch',
  replay: 'redo applied',
  close: 'MTR closed',
  queue: 'commit queued',
  durable: 'VDL advanced',
  return: 'commit returned',
  apply: 'redo applied',
  skip: 'redo skipped',
  'read view': 'read view',
  'read held': 'read delayed',
  'page in': 'page read',
  stall: 'stalled',
  recover: 'recovery',
  open: 'volume open',
  fenced: 'fenced',
  failover: 'failover',
  member: 'membership change',
  'bad block': 'corrupt page',
  down: 'down',
  up: 'up',
};

export const eventKindLabel = (kind: LocalEventKind): string => EVENT_LABELS[kind];
