import { formatCount, formatList } from '../../../../text/format.ts';
import { formatDuration } from '../../../../text/time.ts';
import type { NoteOf } from '../../notes/notes.ts';
import type { FaultNote } from '../../notes/notes-faults.ts';
import { formatPpmAsPercent } from '../format.ts';
import type {
  NarrationContext,
  NarrationGlyph,
  NoteDescription,
  NoteNarrators,
} from '../narration-line.ts';
import { PUBLISHED_RULES, type PublishedRule } from '../rules.ts';
import { describeWriterPatch } from './writer-patch.ts';

/** Narrators for injected faults, setting changes and the resulting state changes. */
export const FAULT_NARRATORS: NoteNarrators<FaultNote['type']> = {
  node: describeNodeState,
  instance: describeInstanceState,
  'writer-patch': describeWriterPatch,
  zone: ({ az, state }) => ({
    glyph: state === 'restored' ? 'heal' : 'fail',
    sentence:
      state === 'restored'
        ? `AZ ${az} is back up: its storage nodes catch up from their peers`
        : `AZ ${az} is down: every protection group loses its two copies there`,
    why:
      state === 'restored'
        ? 'Its storage nodes kept their data on disk. Gossip fills in the redo records that they missed.'
        : 'Writes continue if the other four copies are up, but every write now needs all four acks.',
    rule: PUBLISHED_RULES.zoneFails,
  }),
  'instance-not-started': ({ az, reason }) => ({
    glyph: 'fail',
    sentence: `No instance can start in Availability Zone ${az}`,
    why:
      reason === 'limit'
        ? 'A cluster can have at most 15 replicas. Without a deployment, the simulator allows five in each Availability Zone.'
        : 'The Availability Zone is unavailable. Restart or reconnect it, or use another one.',
    rule: PUBLISHED_RULES.injectedFault,
  }),
  'instance-not-removed': ({ instance, reason }, { nameOf }) => ({
    glyph: 'fail',
    sentence: `${nameOf(instance)} is not deleted`,
    why:
      reason === 'failover'
        ? 'It is part of a failover that has not finished. Try again afterward.'
        : 'Deleting the writer starts a failover, and no replica is available to promote.',
    rule: PUBLISHED_RULES.failover,
  }),
  'tier-set': ({ instance, tier }, { nameOf }) => ({
    glyph: 'setting',
    sentence: `${nameOf(instance)} is now in promotion tier ${tier}`,
    why: 'This causes no failover. The next one promotes the replica in the lowest tier, and the largest if several share it.',
    rule: PUBLISHED_RULES.promote,
  }),
  'drop-armed': ({ target }, { nameOf }) => ({
    glyph: 'setting',
    sentence: `Next message to ${nameOf(target)} will be dropped`,
    why: 'This injected fault shows how a gap in the log is detected and filled.',
    rule: PUBLISHED_RULES.injectedFault,
    refs: { hosts: [target] },
  }),
  'message-dropped': ({ kind, host }) => ({
    glyph: 'fail',
    sentence: kind === 'ack' ? `An ack from ${host} is dropped` : `Redo to ${host} is dropped`,
    why:
      kind === 'ack'
        ? 'The records stay on its disk. Its next ack reports them too.'
        : 'Gossip fills the gap. The writer resends records only while they lack a write quorum.',
    rule: PUBLISHED_RULES.injectedFault,
    refs: { hosts: [host] },
  }),
  'loss-rate': ({ ppm }) => ({
    glyph: 'setting',
    sentence:
      ppm === 0
        ? 'Network stops dropping messages'
        : `Network drops ${formatPpmAsPercent(ppm)} of messages`,
    why: 'The rate applies to every link. The seed determines which messages are dropped.',
    rule: PUBLISHED_RULES.injectedFault,
  }),
  'duplicate-rate': ({ ppm }) => ({
    glyph: 'setting',
    sentence:
      ppm === 0
        ? 'Network stops duplicating messages'
        : `Network duplicates ${formatPpmAsPercent(ppm)} of messages`,
    why: 'A duplicate redo record is harmless: storage recognizes it by its LSN.',
    rule: PUBLISHED_RULES.injectedFault,
  }),
  partition: ({ from, to, state }, context) => ({
    glyph: state === 'mended' ? 'heal' : 'fail',
    sentence:
      state === 'mended'
        ? `${formatActorList(from, context)} can reach ${formatActorList(to, context)} again`
        : `Partition: ${formatActorList(from, context)} cannot reach ${formatActorList(to, context)}`,
    why:
      state === 'mended'
        ? 'Messages dropped during the partition are gone. Retries and gossip make up for them.'
        : 'Both sides keep running. Messages in the other direction are not affected.',
    rule: PUBLISHED_RULES.injectedFault,
    refs: { hosts: [...from, ...to] },
  }),
  'simulated-fault': ({ is, state, targets, forUs }) => {
    const [faultName, why] = SIMULATED_FAULT_TEXT[is];
    const targetCount =
      is === 'replica-failure'
        ? formatCount(targets.length, 'replica')
        : formatCount(targets.length, 'copy', 'copies');
    const isOver = state === 'over';
    return {
      glyph: isOver ? 'heal' : 'fail',
      sentence: `Simulated ${faultName} of ${targetCount} ${isOver ? 'ends' : `begins and will last ${formatDuration(forUs)}`}`,
      why: isOver
        ? 'The fault has expired. Copies and replicas that missed redo records now catch up.'
        : why,
      rule: PUBLISHED_RULES.injectedFault,
    };
  },
  control: ({ state }) => ({
    glyph: state === 'up' ? 'heal' : 'fail',
    sentence: state === 'up' ? 'Control plane is back up' : 'Control plane is down',
    why:
      state === 'up'
        ? 'Failover, repair and volume growth are possible again.'
        : 'Reads and writes continue. Only failover, repair and volume growth need the control plane.',
    rule: PUBLISHED_RULES.injectedFault,
  }),
  workload: ({ on, perSecond }) => ({
    glyph: 'setting',
    sentence: on
      ? `Workload runs at ${formatCount(perSecond, 'transaction')} per second`
      : 'Workload stops',
    why: on
      ? 'The load is spread over all application sessions.'
      : 'Sessions finish the transactions that they have started.',
    rule: PUBLISHED_RULES.injectedFault,
  }),
};

const SIMULATED_FAULT_TEXT = {
  'replica-failure': ['failure', 'A fault injection query blocks the redo stream from the writer.'],
  'disk-failure': ['disk failure', 'A fault injection query blocks requests to these copies.'],
  'disk-congestion': ['congestion', 'A fault injection query delays requests to these copies.'],
} as const;

const INSTANCE_STATE_TEXT: Readonly<Record<NoteOf<'instance'>['state'], Omit<StateText, 'rule'>>> =
  {
    down: {
      glyph: 'fail',
      phrase: 'crashed: its buffer cache and sessions are lost',
      why: 'All durable data is in storage. Only the contents of its memory are lost.',
    },
    restarting: {
      glyph: 'heal',
      phrase: 'boots and asks the control plane for its role',
      why: 'Only the control plane knows which instance is the writer now.',
    },
    up: {
      glyph: 'heal',
      phrase: 'is up, with an empty buffer cache',
      why: 'It does not copy the database: it reads pages from the shared volume on demand.',
    },
  };

/**
 * Returns the text for an engine-only restart, in which the buffer cache survives. `pages` is a
 * formatted page count.
 */
const survivingCacheText = (pages: string) => ({
  down: {
    phrase: 'crashed: its sessions are lost, but its buffer cache survives',
    why: `The cache runs in its own process. It keeps the ${pages} whose changes are all durable.`,
  },
  restarting: {
    phrase: `restarts its engine, with ${pages} still in its buffer cache`,
    why: 'It asks the control plane for its role: another instance may be the writer by now.',
  },
  up: {
    phrase: `is up again, with ${pages} still in its buffer cache`,
    why: 'It applied the redo that it missed, and dropped any pages that it could not update.',
  },
});

const MANAGED_RESTART_TEXT: Readonly<Record<NonNullable<NoteOf<'instance'>['cause']>, StateText>> =
  {
    promotion: {
      glyph: 'setting',
      phrase: 'restarts to become the writer: its connections drop',
      why: 'It keeps any pages in its buffer cache, and refuses queries until it has recovered the volume.',
      rule: PUBLISHED_RULES.survivableCache,
    },
    demotion: {
      glyph: 'fail',
      phrase: 'is shut down for the failover: its connections drop',
      why: 'It loses its buffer cache, and later restarts as a read replica.',
      rule: PUBLISHED_RULES.failover,
    },
    removal: {
      glyph: 'setting',
      phrase: 'is deleted: its connections drop',
      why: 'No data is lost, because the data is in the shared volume.',
      rule: PUBLISHED_RULES.instanceFails,
    },
  };

function describeInstanceState(
  note: NoteOf<'instance'>,
  { nameOf }: NarrationContext,
): NoteDescription {
  const { instance: id, state, cachedPages, cause } = note;
  if (cause !== undefined) {
    const { phrase, ...text } = MANAGED_RESTART_TEXT[cause];
    return { ...text, sentence: `${nameOf(id)} ${phrase}` };
  }
  const survives = cachedPages !== undefined;
  const { glyph } = INSTANCE_STATE_TEXT[state];
  const { phrase, why } = (
    survives ? survivingCacheText(formatCount(cachedPages, 'page')) : INSTANCE_STATE_TEXT
  )[state];
  const rule = survives ? PUBLISHED_RULES.survivableCache : PUBLISHED_RULES.instanceFails;
  return { glyph, sentence: `${nameOf(id)} ${phrase}`, why, rule };
}

type NodeState = NoteOf<'node'>['state'];

interface StateText {
  readonly glyph: NarrationGlyph;
  readonly phrase: string;
  readonly why: string;
  readonly rule: PublishedRule;
}

const NODE_STATE_TEXT: Readonly<Record<NodeState, StateText>> = {
  down: {
    glyph: 'fail',
    phrase: 'is down',
    why: 'Its copies stop responding. Records on disk are kept, and records queued in memory are lost.',
    rule: PUBLISHED_RULES.nodeFails,
  },
  restarting: {
    glyph: 'heal',
    phrase: 'is restarting',
    why: 'Its copies return with the data that is on disk.',
    rule: PUBLISHED_RULES.restartedNode,
  },
  up: {
    glyph: 'heal',
    phrase: 'is up: its copies catch up from their peers',
    why: 'Gossip fills in the redo records that were sent while it was down.',
    rule: PUBLISHED_RULES.restartedNode,
  },
  slow: {
    glyph: 'fail',
    phrase: 'is slow',
    why: 'Its copies still acknowledge writes, but later than the others.',
    rule: PUBLISHED_RULES.slowNode,
  },
  'normal speed': {
    glyph: 'heal',
    phrase: 'runs at normal speed again',
    why: 'Its acks are no longer delayed, so they can again help form the write quorum.',
    rule: PUBLISHED_RULES.slowNode,
  },
  isolated: {
    glyph: 'fail',
    phrase: 'is partitioned: it cannot send or receive messages',
    why: 'To the rest of the cluster, it looks the same as a node that is down.',
    rule: PUBLISHED_RULES.nodeFails,
  },
  patching: {
    glyph: 'setting',
    phrase: 'restarts for a patch',
    why: 'It is down only briefly, and keeps all the data on its disk.',
    rule: PUBLISHED_RULES.patching,
  },
  lost: {
    glyph: 'fail',
    phrase: 'is destroyed, along with its disk',
    why: 'Each of its copies must be rebuilt from the remaining copies of its protection group.',
    rule: PUBLISHED_RULES.nodeFails,
  },
  connected: {
    glyph: 'heal',
    phrase: 'is reconnected',
    why: 'Gossip fills in the redo records that it missed.',
    rule: PUBLISHED_RULES.restartedNode,
  },
};

function describeNodeState({ host, state }: NoteOf<'node'>): NoteDescription {
  const { glyph, phrase, why, rule } = NODE_STATE_TEXT[state];
  return { glyph, sentence: `${host} ${phrase}`, why, rule };
}

const formatActorList = (names: readonly string[], { nameOf }: NarrationContext): string =>
  formatList(names.map(nameOf));
