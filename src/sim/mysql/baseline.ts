/**
 * Mirrored MySQL on EBS, the baseline that Aurora is compared with (SIGMOD'17 §3.1, Figure 2). An
 * active instance and a standby run in two Availability Zones, each with a block volume and a
 * mirror. Every block is written in five sequential steps: (1) volume, (2) mirror, (3) transfer to
 * the standby, (4) the standby's volume, (5) the standby's mirror.
 *
 * This file assembles the actors: the instances (`server/`), the volumes (`block-volume.ts`), the
 * clients (`client.ts`), the workload (`load-generator.ts`) and the read replica (`replica/`).
 * `network.ts` supplies latencies,
 * and `view.ts` builds the state shown in the UI.
 */

import { burstMessage, newLoadGenerator } from '../aurora/client/load-generator.ts';
import type { SetWorkloadMessage } from '../aurora/messages/messages.ts';
import { openDatabase } from '../database/database.ts';
import type { PageNo } from '../database/ids.ts';
import { emptyPage } from '../database/pages/page.ts';
import { clientOfSession, sessionOfClient } from '../database/statements/connections.ts';
import { bootstrapVolume, type InitialVolume, selectWarmPages } from '../database/volume.ts';
import type { ActorId } from '../engine/effect.ts';
import {
  type ActorSpec,
  deliverMessage,
  type InterventionResult,
  type SystemModel,
} from '../engine/model.ts';
import { signal } from '../engine/signal.ts';
import type { BaselineAct } from './act.ts';
import type { BaselineSystem } from './baseline-event.ts';
import { type BlockVolumeInput, blockVolumeMachine } from './block-volume.ts';
import { emptyVolumeContents } from './blocks.ts';
import { clientMachine, createMysqlClient } from './client.ts';
import { type BaselineConfig, databaseOptions } from './config.ts';
import { loadGeneratorMachine } from './load-generator.ts';
import type { AppliersMessage, LogSizeMessage } from './messages.ts';
import { onMonitorReport } from './monitor/monitor.ts';
import { withCrashed, withRestored } from './monitor/power.ts';
import { INITIAL_MONITOR, type MonitorReport } from './monitor-reports.ts';
import {
  type BaselineNetwork,
  type BaselineSetup,
  sampleWorkDurationUs,
  transmitMessage,
} from './network.ts';
import { createReplication, type MysqlReplica } from './replica/replica.ts';
import { replicaMachine } from './replica/replica-chart.ts';
import { createInstanceMemory, type MysqlInstance } from './server/mysql.ts';
import { activeInstanceMachine, standbyInstanceMachine } from './server/mysql-chart.ts';
import {
  actorsInZone,
  INSTANCE_IDS,
  isReplicaActor,
  LOAD_GENERATOR_ID,
  locateActor,
  MIRROR_IDS,
  peerInstanceOf,
  REPLICA_IDS,
  VOLUME_IDS,
  type Zone,
} from './topology.ts';

/**
 * Creates the mirrored MySQL model, which runs on the same simulation engine as the Aurora cluster.
 */
export function createBaselineModel(config: BaselineConfig): SystemModel<BaselineSystem> {
  const { groups, pagesPerGroup, volume, workload, comparing } = config;
  const boot = bootstrapVolume(volume, { groups, pagesPerGroup }, comparing);
  const setup: BaselineSetup = { config, boot };
  const startWorkload: SetWorkloadMessage = { type: 'SET_WORKLOAD', workload };
  return {
    network: { setup, slowActors: [], downActors: [], monitor: INITIAL_MONITOR },
    initialMessages: [
      { to: LOAD_GENERATOR_ID, message: startWorkload },
      { to: INSTANCE_IDS.A, message: signal('BEAT') },
    ],
    actorSpec: (id) => baselineActorSpec(setup, id),
    transmit: transmitMessage,
    affect: (network, report) => onMonitorReport(network, report as MonitorReport),
    sampleLatency: (table, actor, now, random) => sampleWorkDurationUs(now, table, actor, random),
    applyIntervention: (now, { act }) => applyAct(now, act),
  };
}

/** Returns an actor's state machine and the input for its initial context. */
function baselineActorSpec({ config, boot }: BaselineSetup, id: ActorId): ActorSpec {
  if (isReplicaActor(id)) return replicaActorSpec(config, boot, id);
  const { zone, role } = locateActor(id);
  if (zone !== null && role === 'volume')
    return { machine: blockVolumeMachine, input: initialVolumeInput(config, boot, zone, id) };
  if (zone !== null) {
    const machine = id === INSTANCE_IDS.A ? activeInstanceMachine : standbyInstanceMachine;
    return { machine, input: initialInstanceState(config, boot, zone) };
  }
  if (id === LOAD_GENERATOR_ID) {
    const rules = { followsReplicas: false, writesPrices: config.writesPrices };
    const input = newLoadGenerator(config, INSTANCE_IDS.A, [], rules);
    return { machine: loadGeneratorMachine, input };
  }
  return { machine: clientMachine, input: createMysqlClient(id, sessionOfClient(id)) };
}

/** The replica's machines start like the standby's. They hold no changes until the copy arrives. */
function replicaActorSpec(config: BaselineConfig, boot: InitialVolume, id: ActorId): ActorSpec {
  const { instance, volume, mirror } = REPLICA_IDS;
  if (id !== instance) {
    const links = id === volume ? { owner: instance, mirror } : { owner: volume, mirror: null };
    const input = { ...initialVolumeInput(config, boot, 'B', id), ...links };
    return { machine: blockVolumeMachine, input };
  }
  const input: MysqlReplica = {
    ...initialInstanceState(config, boot, 'B'),
    setup: { id, peer: 'no standby', volume },
    config: { ...config, keepsBinlog: false, joinsOwnGroup: true },
    role: 'active',
    standby: 'lost',
    replication: createReplication(),
  };
  return { machine: replicaMachine, input };
}

function initialVolumeInput(
  { iops, bytesPerSecond, failoverTimeoutUs }: BaselineConfig,
  boot: InitialVolume,
  zone: Zone,
  id: ActorId,
): BlockVolumeInput {
  const pages = new Map(boot.pages.map((page) => [page.no, page]));
  const isPrimary = id === VOLUME_IDS[zone];
  return {
    id,
    owner: isPrimary ? INSTANCE_IDS[zone] : VOLUME_IDS[zone],
    mirror: isPrimary ? MIRROR_IDS[zone] : null,
    iops,
    bytesPerSecond,
    failoverTimeoutUs,
    initialPages: pages,
    store: emptyVolumeContents(boot.nextLsn - 1),
  };
}

function initialInstanceState(
  config: BaselineConfig,
  boot: InitialVolume,
  zone: Zone,
): MysqlInstance {
  const id = INSTANCE_IDS[zone];
  const lsn = boot.nextLsn - 1;
  const pageAtStart = (no: PageNo) => boot.pages.find((page) => page.no === no) ?? emptyPage(no);
  const pages = selectWarmPages(config, boot.pages, pageAtStart);
  const db = openDatabase(databaseOptions(config), { nextTxn: boot.nextTxn, vdl: lsn, pages });
  return {
    ...createInstanceMemory(db, lsn),
    setup: { id, peer: peerInstanceOf(id), volume: VOLUME_IDS[zone] },
    config,
    role: zone === 'A' ? 'active' : 'standby',
    term: 1,
    mustStart: false,
    standby: 'in sync',
    unconfirmed: [],
    resyncRound: 0,
    nextIo: 1,
    sinceUs: 0,
  };
}

const deliver = deliverMessage<BaselineNetwork, BaselineSystem['message']>;

/** Returns an act's immediate result: the new network state, and the messages and notes to emit. */
function applyAct(network: BaselineNetwork, act: BaselineAct): InterventionResult<BaselineSystem> {
  switch (act.op) {
    case 'crash':
      return deliver(withCrashed(network, [act.target]), act.target, signal('CRASH'));
    case 'restore':
      return deliver(withRestored(network, [act.target]), act.target, signal('RESTORE'));
    case 'crash-zone':
    case 'restore-zone':
      return crashOrRestoreZone(network, act.az, act.op === 'crash-zone');
    case 'slow': {
      const others = network.slowActors.filter((id) => id !== act.target);
      const slowActors = act.on ? [...others, act.target] : others;
      const message = signal(act.on ? 'SLOW' : 'NORMAL');
      return deliver({ ...network, slowActors }, act.target, message);
    }
    case 'sql': {
      const { session, statements, text, onReplica = false } = act;
      return deliver(network, clientOfSession(session), {
        type: 'SUBMIT',
        statements,
        text,
        onReplica,
      });
    }
    case 'write': {
      const burst = { to: LOAD_GENERATOR_ID, message: burstMessage(act) };
      return { network, messages: [...settingMessages(act), burst], notes: [] };
    }
    case 'add-replica': {
      const { launchUs, bytes } = act;
      return deliver(network, REPLICA_IDS.instance, { type: 'LAUNCH', launchUs, bytes });
    }
    case 'read':
      return deliver(network, LOAD_GENERATOR_ID, { type: 'READ_ONCE', endpoint: INSTANCE_IDS.A });
    case 'reserve-row':
      return deliver(network, LOAD_GENERATOR_ID, { type: 'RESERVE_ROW', id: act.id });
    case 'workload':
      return deliver(network, LOAD_GENERATOR_ID, { type: 'SET_WORKLOAD', workload: act.workload });
  }
}

/** Returns the messages that apply a burst's settings before its first write. */
function settingMessages({
  appliers,
  logMb,
}: Extract<BaselineAct, { op: 'write' }>): InterventionResult<BaselineSystem>['messages'] {
  const messages: { to: ActorId; message: AppliersMessage | LogSizeMessage }[] = [];
  if (appliers !== undefined)
    messages.push({ to: REPLICA_IDS.instance, message: { type: 'SET_APPLIERS', appliers } });
  if (logMb !== undefined)
    for (const to of Object.values(INSTANCE_IDS))
      messages.push({ to, message: { type: 'SET_LOG_SIZE', logMb } });
  return messages;
}

/**
 * Crashes or restores a zone's instance, volume and mirror. The volumes are restored before the
 * instance that reads them.
 */
function crashOrRestoreZone(
  network: BaselineNetwork,
  az: Zone | 'C',
  isCrash: boolean,
): InterventionResult<BaselineSystem> {
  const members = actorsInZone(az);
  const message = signal(isCrash ? 'CRASH' : 'RESTORE');
  const order = isCrash ? members : members.toReversed();
  return {
    network: isCrash ? withCrashed(network, members) : withRestored(network, members),
    messages: order.map((to) => ({ to, message })),
    notes: [{ type: 'zone', az, state: isCrash ? 'down' : 'restored' }],
  };
}
