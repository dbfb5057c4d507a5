import { formatLsnRange } from '../../../sim/aurora/narration/format.ts';
import { SEGMENT_STATE_LABELS } from '../../../sim/aurora/narration/topics/storage.ts';
import type { AuroraNote, NoteOf, NoteType } from '../../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { parseSegmentId } from '../../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { isUp } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { formatDuration } from '../../../text/time.ts';
import type { ActorLocalEvent, LocalEventKind } from './message.ts';

type LocalEventDescription = Pick<ActorLocalEvent, 'action' | 'text'> &
  Partial<Pick<ActorLocalEvent, 'actor' | 'lsn' | 'page' | 'waitedUs' | 'step'>>;

const RECOVERY_STEPS: Readonly<Record<NoteOf<'recovery'>['phase'], string>> = {
  claiming: 'raising the epoch',
  polling: 'finding the log’s end',
  truncating: 'truncating the log',
  completing: 'filling gaps',
  opening: 'opening the volume',
};

const FAILOVER_STEPS: Readonly<Record<NoteOf<'failover'>['step'], string>> = {
  detecting: 'heartbeat missed',
  electing: 'choosing a writer',
  promoting: 'promoting',
  launching: 'creating an instance',
  blocked: 'blocked',
  reconnecting: 'clients reconnecting',
  done: 'done',
  cancelled: 'canceled',
};

const unavailableKind = (state: string) =>
  ['restarting', 'recovering', 'attaching'].includes(state) ? 'starting' : 'down';

const NODE_STATES: Readonly<Record<NoteOf<'node'>['state'], string>> = {
  down: 'down',
  restarting: 'restarting',
  up: 'up',
  slow: 'slow',
  'normal speed': 'back to normal speed',
  isolated: 'partitioned',
  connected: 'reconnected',
  patching: 'being patched',
  lost: 'destroyed',
};

const HEALTHY_NODE_STATES: readonly string[] = ['up', 'normal speed', 'connected'];

const atLsn = (lsn: Lsn, action: LocalEventKind, text: string) => ({ action, lsn, text });

const onPage = (
  { lsn, page }: Pick<LogRecord, 'lsn' | 'page'>,
  action: LocalEventKind,
  text: string,
) => ({ action, lsn, page, text });

type Describer<Note> = (note: Note) => LocalEventDescription | null;

const DESCRIBERS: { readonly [Type in NoteType]?: Describer<NoteOf<Type>> } = {
  persisted: ({ first, last }) => atLsn(last, 'persist', `persists ${formatLsnRange(first, last)}`),
  'gap-found': ({ after, before }) =>
    atLsn(before, 'gap', `finds a gap between LSNs ${after} and ${before}`),
  'gossip-filled': ({ peer, first, last, byBlocks }) => {
    const payload = byBlocks ? `pages as of LSN ${last}` : formatLsnRange(first, last);
    const text = `receives ${payload} from copy ${parseSegmentId(peer).member.toUpperCase()} by gossip`;
    return atLsn(last, 'fill', text);
  },
  coalesced: ({ page, to, records }) => {
    const text = `coalesces ${formatCount(records, 'redo record')} into page ${page}, up to LSN ${to}`;
    return { action: 'coalesce', lsn: to, page, text };
  },
  collected: ({ floor }) => atLsn(floor, 'collect', `garbage-collects its log up to LSN ${floor}`),
  truncated: ({ above, dropped }) => {
    const text = `truncates its log after LSN ${above}, discarding ${formatCount(dropped, 'record')}`;
    return atLsn(above, 'truncate', text);
  },
  'epoch-adopted': ({ to }) => ({ action: 'new epoch', text: `adopts volume epoch ${to}` }),
  'block-bad': (note) => onPage(note, 'bad block', `finds page ${note.page} corrupted`),

  'mtr-closed': ({ records }) => {
    const [first, last] = [records[0]?.lsn ?? 0, records.at(-1)?.lsn ?? 0];
    return atLsn(last, 'close', `logs a mini-transaction, ${formatLsnRange(first, last)}`);
  },
  'commit-queued': ({ lsn }) => atLsn(lsn, 'queue', `queues the commit at LSN ${lsn}`),
  vdl: ({ to }) => atLsn(to, 'durable', `advances the VDL to ${to}`),
  'commit-returned': ({ lsn }) => atLsn(lsn, 'return', `acknowledges the commit at LSN ${lsn}`),
  'allocation-stalled': ({ limit }) =>
    atLsn(limit, 'stall', `stalls at the LSN allocation limit, ${limit}`),

  'record-applied': (note) =>
    onPage(note, 'replay', `applies LSN ${note.lsn} to page ${note.page}`),
  'replica-applied': (note) =>
    onPage(note, 'apply', `applies LSN ${note.lsn} to its cached page ${note.page}`),
  'replica-skipped': (note) =>
    onPage(note, 'skip', `skips LSN ${note.lsn}: page ${note.page} is not cached`),
  'read-view': ({ to }) => atLsn(to, 'read view', `reads as of LSN ${to}`),
  'read-admitted': ({ waitedUs, vdl: lsn }) => {
    const text = `delayed a read by ${formatDuration(waitedUs)}`;
    return waitedUs > 0 ? { action: 'read held', lsn, waitedUs, text } : null;
  },
  'page-admitted': (note) =>
    onPage(note, 'page in', `caches page ${note.page} as of LSN ${note.lsn}`),

  recovery: ({ phase }) => {
    const step = RECOVERY_STEPS[phase];
    return { action: 'recover', step, text: `is recovering: ${step}` };
  },
  'recovery-points': ({ vdl, annulled }) => {
    const text = `finds the VDL at ${vdl} and truncates ${formatCount(annulled, 'record')}`;
    return { action: 'recover', lsn: vdl, step: `durable to LSN ${vdl}`, text };
  },
  'volume-opened': ({ epoch }) => ({ action: 'open', text: `opens the volume in epoch ${epoch}` }),
  fenced: ({ known }) => ({ action: 'fenced', text: `is fenced by epoch ${known}` }),
  failover: (note) => {
    const to = note.to === null ? '' : ` to ${note.to}`;
    const step = FAILOVER_STEPS[note.step];
    return { action: 'failover', step, text: `fails over from ${note.from}${to}: ${step}` };
  },
  endpoint: ({ writer }) => ({
    action: 'failover',
    step: 'endpoint',
    text: `points the cluster endpoint at ${writer}`,
  }),
  membership: ({ group, write }) => ({
    action: 'member',
    text: `changes the write quorum of group ${group} to ${write}`,
  }),

  node: ({ state, host }) => ({
    action: HEALTHY_NODE_STATES.includes(state) ? 'up' : unavailableKind(state),
    actor: host,
    text: `is ${NODE_STATES[state]}`,
  }),
  instance: (note) => ({
    action: isUp(note) ? 'up' : unavailableKind(note.state),
    actor: note.instance,
    text: `is ${note.state}`,
  }),
  'segment-state': ({ state, segment }) => {
    if (state !== 'hydrating' && state !== 'retired') return null;
    const step = SEGMENT_STATE_LABELS[state];
    return { action: 'member', actor: segment, step, text: `is ${step}` };
  },
  hydrated: ({ segment, scl }) => {
    const text = 'is repaired, and counts toward the read quorum';
    return { action: 'member', actor: segment, lsn: scl, step: 'repaired', text };
  },
  control: ({ state }) => ({ action: state, text: `is ${state}` }),
};

/**
 * Describes a note as an event local to one actor, by default the one that emitted the note.
 * Returns null if the note is already visible as a message, or is not worth showing.
 */
export const describeNoteAsLocalEvent: Describer<AuroraNote> = (note) =>
  (DESCRIBERS[note.type] as Describer<AuroraNote> | undefined)?.(note) ?? null;
