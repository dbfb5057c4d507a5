import { formatLsnRange } from '../../../sim/aurora/narration/format.ts';
import { SEGMENT_STATE_LABELS } from '../../../sim/aurora/narration/topics/storage.ts';
import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { parseSegmentId } from '../../../sim/aurora/volume/topology.ts';
import { isUp } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { formatDuration } from '../../../text/time.ts';
import type { ActorLocalEvent } from './message.ts';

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

/**
 * Describes a note as an event local to one actor, by default the one that emitted the note.
 * Returns null if the note is already visible as a
 * message, or is not worth showing.
 */
export function describeNoteAsLocalEvent(note: AuroraNote): LocalEventDescription | null {
  return (
    describeStorageNote(note) ??
    describeWriteNote(note) ??
    describeReadNote(note) ??
    describeRecoveryNote(note) ??
    describeFaultNote(note)
  );
}

function describeStorageNote(note: AuroraNote): LocalEventDescription | null {
  switch (note.type) {
    case 'persisted': {
      const { first, last } = note;
      return { action: 'persist', lsn: last, text: `persists ${formatLsnRange(first, last)}` };
    }
    case 'gap-found': {
      const { after, before } = note;
      const text = `finds a gap between LSNs ${after} and ${before}`;
      return { action: 'gap', lsn: before, text };
    }
    case 'gossip-filled': {
      const { peer, first, last, byBlocks } = note;
      const payload = byBlocks ? `pages as of LSN ${last}` : formatLsnRange(first, last);
      const text = `receives ${payload} from copy ${parseSegmentId(peer).member.toUpperCase()} by gossip`;
      return { action: 'fill', lsn: last, text };
    }
    case 'coalesced': {
      const { page, to, records } = note;
      const text = `coalesces ${formatCount(records, 'redo record')} into page ${page}, up to LSN ${to}`;
      return { action: 'coalesce', lsn: to, page, text };
    }
    case 'collected': {
      const { floor } = note;
      return { action: 'collect', lsn: floor, text: `garbage-collects its log up to LSN ${floor}` };
    }
    case 'truncated': {
      const { above, dropped } = note;
      const text = `truncates its log after LSN ${above}, discarding ${formatCount(dropped, 'record')}`;
      return { action: 'truncate', lsn: above, text };
    }
    case 'epoch-adopted':
      return { action: 'new epoch', text: `adopts volume epoch ${note.to}` };
    case 'block-bad': {
      const { page, lsn } = note;
      return { action: 'bad block', page, lsn, text: `finds page ${page} corrupted` };
    }
    default:
      return null;
  }
}

function describeWriteNote(note: AuroraNote): LocalEventDescription | null {
  switch (note.type) {
    case 'mtr-closed': {
      const first = note.records[0]?.lsn ?? 0;
      const lsn = note.records.at(-1)?.lsn ?? 0;
      return {
        action: 'close',
        lsn,
        text: `logs a mini-transaction, ${formatLsnRange(first, lsn)}`,
      };
    }
    case 'commit-queued':
      return { action: 'queue', lsn: note.lsn, text: `queues the commit at LSN ${note.lsn}` };
    case 'vdl':
      return { action: 'durable', lsn: note.to, text: `advances the VDL to ${note.to}` };
    case 'commit-returned':
      return {
        action: 'return',
        lsn: note.lsn,
        text: `acknowledges the commit at LSN ${note.lsn}`,
      };
    case 'allocation-stalled':
      return {
        action: 'stall',
        lsn: note.limit,
        text: `stalls at the LSN allocation limit, ${note.limit}`,
      };
    default:
      return null;
  }
}

function describeReadNote(note: AuroraNote): LocalEventDescription | null {
  switch (note.type) {
    case 'record-applied': {
      const { page, lsn } = note;
      return { action: 'replay', lsn, page, text: `applies LSN ${lsn} to page ${page}` };
    }
    case 'replica-applied': {
      const { page, lsn } = note;
      const text = `applies LSN ${lsn} to its cached page ${page}`;
      return { action: 'apply', lsn, page, text };
    }
    case 'replica-skipped': {
      const { page, lsn } = note;
      return { action: 'skip', lsn, page, text: `skips LSN ${lsn}: page ${page} is not cached` };
    }
    case 'read-view':
      return { action: 'read view', lsn: note.to, text: `reads as of LSN ${note.to}` };
    case 'read-admitted': {
      const { waitedUs, vdl: lsn } = note;
      const text = `delayed a read by ${formatDuration(waitedUs)}`;
      return waitedUs > 0 ? { action: 'read held', lsn, waitedUs, text } : null;
    }
    case 'page-admitted': {
      const { page, lsn } = note;
      return { action: 'page in', lsn, page, text: `caches page ${page} as of LSN ${lsn}` };
    }
    default:
      return null;
  }
}

function describeRecoveryNote(note: AuroraNote): LocalEventDescription | null {
  switch (note.type) {
    case 'recovery': {
      const step = RECOVERY_STEPS[note.phase];
      return { action: 'recover', step, text: `is recovering: ${step}` };
    }
    case 'recovery-points': {
      const { vdl, annulled } = note;
      const text = `finds the VDL at ${vdl} and truncates ${formatCount(annulled, 'record')}`;
      return { action: 'recover', lsn: vdl, step: `durable to LSN ${vdl}`, text };
    }
    case 'volume-opened':
      return { action: 'open', text: `opens the volume in epoch ${note.epoch}` };
    case 'fenced':
      return { action: 'fenced', text: `is fenced by epoch ${note.known}` };
    case 'failover': {
      const to = note.to === null ? '' : ` to ${note.to}`;
      const step = FAILOVER_STEPS[note.step];
      return { action: 'failover', step, text: `fails over from ${note.from}${to}: ${step}` };
    }
    case 'endpoint':
      return {
        action: 'failover',
        step: 'endpoint',
        text: `points the cluster endpoint at ${note.writer}`,
      };
    case 'membership':
      return {
        action: 'member',
        text: `changes the write quorum of group ${note.group} to ${note.write}`,
      };
    default:
      return null;
  }
}

const HEALTHY_NODE_STATES: readonly string[] = ['up', 'normal speed', 'connected'];

function describeFaultNote(note: AuroraNote): LocalEventDescription | null {
  switch (note.type) {
    case 'node':
      return {
        action: HEALTHY_NODE_STATES.includes(note.state) ? 'up' : unavailableKind(note.state),
        actor: note.host,
        text: `is ${NODE_STATES[note.state]}`,
      };
    case 'instance':
      return {
        action: isUp(note) ? 'up' : unavailableKind(note.state),
        actor: note.instance,
        text: `is ${note.state}`,
      };
    case 'segment-state':
      return note.state === 'hydrating' || note.state === 'retired'
        ? {
            action: 'member',
            actor: note.segment,
            step: SEGMENT_STATE_LABELS[note.state],
            text: `is ${SEGMENT_STATE_LABELS[note.state]}`,
          }
        : null;
    case 'hydrated':
      return {
        action: 'member',
        actor: note.segment,
        lsn: note.scl,
        step: 'repaired',
        text: 'is repaired, and counts toward the read quorum',
      };
    case 'control':
      return { action: note.state, text: `is ${note.state}` };
    default:
      return null;
  }
}
