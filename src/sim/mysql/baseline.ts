import { openDatabase } from '../database/database.ts';
import type { PageNo } from '../database/ids.ts';
import { CATALOG_PAGE, undoPageOf } from '../database/pages/layout.ts';
import { emptyPage, type Page } from '../database/pages/page.ts';
import { clientOfSession, sessionOfClient } from '../database/statements/connections.ts';
import { bootstrapVolume, type InitialVolume } from '../database/volume.ts';
import type { ActorId } from '../engine/effect.ts';
import type {
  ActorSpec,
  ExternalMessage,
  InterventionResult,
  SystemModel,
} from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import type { BaselineAct } from './act.ts';
import type { Baseline } from './baseline-happening.ts';
import { type BlockVolumeInput, blockVolumeMachine } from './block-volume.ts';
import { emptyStore } from './blocks.ts';
import { clientMachine, newClient } from './client.ts';
import type { BaselineConfig } from './config.ts';
import { type Load, loadMachine } from './load.ts';
import type { Burst, ReadOnce, SetWorkload, Submit } from './messages.ts';
import { type BaselineNetwork, type Cast, transmit, workUs } from './network.ts';
import {
  INSTANCES,
  LOAD,
  MIRRORS,
  membersOf,
  peerOf,
  placeOf,
  VOLUMES,
  type Zone,
} from './places.ts';
import { type Mysql, NO_COUNTERS, newMemory } from './server/mysql.ts';
import { activeMachine, standbyMachine } from './server/mysql-chart.ts';

/** Mirrored MySQL over EBS (SIGMOD'17 §3.1), as a model for the same engine. */
export function baselineModel(config: BaselineConfig): SystemModel<Baseline> {
  const { groups, pagesPerGroup, volume, workload, comparing } = config;
  const boot = bootstrapVolume(volume, { groups, pagesPerGroup }, comparing);
  const cast: Cast = { config, boot };
  const begin: SetWorkload = { type: 'SET_WORKLOAD', workload };
  return {
    network: { cast, slow: [] },
    initialMessages: [
      { to: LOAD, message: begin },
      { to: INSTANCES.A, message: signal('BEAT') },
    ],
    actorSpec: (id) => birthOf(cast, id),
    transmit,
    sampleLatency: (table, actor, now, random) => workUs(now, table, actor, random),
    applyIntervention: (now, { act }) => reactTo(now, act),
  };
}

/** The machine of an actor and what its first context is made from. */
export function birthOf({ config, boot }: Cast, id: ActorId): ActorSpec {
  const { zone, role } = placeOf(id);
  if (zone !== null && role === 'volume')
    return { machine: blockVolumeMachine, input: volumeInput(config, boot, zone, id) };
  if (zone !== null) {
    const machine = id === INSTANCES.A ? activeMachine : standbyMachine;
    return { machine, input: instanceInput(config, boot, zone) };
  }
  if (id === LOAD) return { machine: loadMachine, input: loadInput(config) };
  return { machine: clientMachine, input: newClient(id, sessionOfClient(id)) };
}

function volumeInput(
  { iops, bytesPerSecond }: BaselineConfig,
  boot: InitialVolume,
  zone: Zone,
  id: ActorId,
): BlockVolumeInput {
  const pages = new Map(boot.pages.map((page) => [page.no, page]));
  const primary = id === VOLUMES[zone];
  return {
    id,
    owner: primary ? INSTANCES[zone] : VOLUMES[zone],
    mirror: primary ? MIRRORS[zone] : null,
    iops,
    bytesPerSecond,
    initial: pages,
    store: emptyStore(boot.nextLsn - 1),
  };
}

function instanceInput(config: BaselineConfig, boot: InitialVolume, zone: Zone): Mysql {
  const { groups, pagesPerGroup, cachePages, undoEntries, undoLimit, byManual } = config;
  const { logRecords, flushEveryUs, flushPages, takeOverUs, giveUpUs } = config;
  const id = INSTANCES[zone];
  const lsn = boot.nextLsn - 1;
  const options = {
    groups,
    pagesPerGroup,
    cacheCapacityPages: cachePages,
    undoEntries,
    undoLimit,
    byManual,
  };
  const pages = warmPages(config, boot.pages);
  const db = openDatabase(options, { nextTxn: boot.nextTxn, vdl: lsn, pages });
  return {
    ...newMemory(db, lsn),
    setup: {
      id,
      peer: peerOf(id),
      volume: VOLUMES[zone],
      groups,
      pagesPerGroup,
      cachePages,
      undoEntries,
      undoLimit,
      byManual,
      logRecords,
      flushEveryUs,
      flushPages,
      takeOverUs,
      giveUpUs,
      binlog: config.source === 'sql',
      firstDatabase: config.volume.databases[0]?.name ?? null,
    },
    role: zone === 'A' ? 'active' : 'standby',
    term: 1,
    standby: 'in sync',
    unconfirmed: [],
    nextIo: 1,
    counters: NO_COUNTERS,
  };
}

/** What the cache holds at the start: the catalogue, undo and inner pages, then leaves, as on the other side. */
function warmPages(config: BaselineConfig, written: readonly Page[]): readonly Page[] {
  const pagesByNo = new Map(written.map((page) => [page.no, page]));
  const fixed: PageNo[] = [CATALOG_PAGE];
  for (let group = 0; group < Math.min(config.groups, config.cachePages); group++)
    fixed.push(undoPageOf(config, group, 0));
  const ofKind = (kind: Page['body']['kind']) => written.filter(({ body }) => body.kind === kind);
  const first = fixed.map((no) => pagesByNo.get(no) ?? emptyPage(no));
  return [...first, ...ofKind('branch'), ...ofKind('leaf')].slice(0, config.cachePages);
}

function loadInput({ workload, source, connections }: BaselineConfig): Load {
  return {
    workload: { ...workload, on: false },
    source,
    connections: Math.max(1, connections),
    count: 0,
  };
}

/** What an act does at once. */
function reactTo(network: BaselineNetwork, act: BaselineAct): InterventionResult<Baseline> {
  switch (act.op) {
    case 'crash':
      return posted(network, [{ to: act.target, message: signal('CRASH') }]);
    case 'restore':
      return posted(healed(network, [act.target]), [
        { to: act.target, message: signal('RESTORE') },
      ]);
    case 'crash-zone':
    case 'restore-zone':
      return zone(network, act.az, act.op === 'crash-zone');
    case 'slow': {
      const others = network.slow.filter((id) => id !== act.target);
      const slow = act.on ? [...others, act.target] : others;
      const message = signal(act.on ? 'SLOW' : 'NORMAL');
      return posted({ cast: network.cast, slow }, [{ to: act.target, message }]);
    }
    case 'sql': {
      const { session, statements, text } = act;
      const submit: Submit = { type: 'SUBMIT', statements, text };
      return posted(network, [{ to: clientOfSession(session), message: submit }]);
    }
    case 'write': {
      const burst: Burst = { type: 'BURST', count: act.count };
      return posted(network, [{ to: LOAD, message: burst }]);
    }
    case 'read': {
      const read: ReadOnce = { type: 'READ_ONCE' };
      return posted(network, [{ to: LOAD, message: read }]);
    }
    case 'workload': {
      const set: SetWorkload = { type: 'SET_WORKLOAD', workload: act.workload };
      return posted(network, [{ to: LOAD, message: set }]);
    }
  }
}

/** What is brought back comes back at its own speed. */
const healed = ({ cast, slow }: BaselineNetwork, back: readonly ActorId[]): BaselineNetwork => ({
  cast,
  slow: slow.filter((id) => !back.includes(id)),
});

const posted = (
  network: BaselineNetwork,
  messages: readonly ExternalMessage[],
): InterventionResult<Baseline> => ({
  network,
  messages,
  notes: [],
});

/** A whole zone: instance, volume and mirror. Volumes come back before who reads them. */
function zone(network: BaselineNetwork, az: Zone, down: boolean): InterventionResult<Baseline> {
  const members = membersOf(az);
  const message = signal(down ? 'CRASH' : 'RESTORE');
  const order = down ? members : members.toReversed();
  return {
    network: down ? network : healed(network, members),
    messages: order.map((to) => ({ to, message })),
    notes: [{ type: 'zone', az, state: down ? 'down' : 'restored' }],
  };
}
