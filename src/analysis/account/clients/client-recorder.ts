/** Records what the clients of a run experience. `experienceOf` reads it as of any earlier moment. */

import type { Application } from '../../../sim/aurora/application/application.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { LoadGenerator } from '../../../sim/aurora/client/load-generator.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import {
  getActorState,
  getClient,
  getCurrentWriter,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { instanceHealthView } from '../../../sim/aurora/view/view-instances.ts';
import { LOAD_GENERATOR_ID } from '../../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import {
  APPLICATION_ID,
  clientOfSession,
  isConsoleSession,
} from '../../../sim/database/statements/connections.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { type Micros, START_POSITION } from '../../../sim/engine/time.ts';
import type { VolumeAvailability } from '../../../status/cluster/availability.ts';
import { keepsOldWriter } from '../../../status/cluster/classify.ts';
import { AvailabilitySampler } from '../../healing/availability-history.ts';
import { isOwnWrite } from '../../writes/indexed-write.ts';
import type { WriteIndex } from '../../writes/write-index.ts';
import { WRITE_STATEMENT_KINDS } from '../../writes/write-record.ts';
import { CommitCheck } from './commit-check.ts';
import type { Commit } from './experience.ts';
import { findHeadGroup, lacksAcks } from './log-head.ts';
import { RequestLog } from './request-log.ts';
import { withChange, withSample } from './series.ts';
import { type ApplicationState, followApplication } from './sources/application.ts';
import { type ConnectionState, followConnection } from './sources/connection.ts';
import { followRawWrites, type RawWrites } from './sources/raw-writes.ts';

/** Availability counts only the newest writer, but clients may still commit at the old one. */
function isBlockedBy(writes: VolumeAvailability['writes'], world: World): boolean {
  if (writes === 'available') return false;
  // The whole cluster's view is costly, and there is seldom a zombie.
  const hasZombie = instanceIds(world).some(
    (id) => instanceHealthView(world, id).role === 'zombie',
  );
  return !(hasZombie && keepsOldWriter(buildClusterView(world)));
}

/**
 * Returns the commit that a reply confirms. The workload's transaction counts from its last change of a
 * row, like the picture's. The user may pause within a transaction, so a typed one counts from its COMMIT.
 */
function confirmedCommit(event: AuroraEvent, writes: WriteIndex): Commit | undefined {
  const { envelope, timeUs, n } = event;
  const commit = envelope.type === 'REPLY' ? envelope.message.commit : null;
  const write = commit && writes.changed.find(({ commitLsn }) => commitLsn === commit.lsn);
  if (!write) return undefined;
  const value = write.waitedUs;
  const attempt = write.attempts
    .slice(0)
    .findLast(
      ({ query }) => isOwnWrite(write) || WRITE_STATEMENT_KINDS.includes(query.statement.kind),
    );
  const kind = attempt?.query.statement.kind;
  const hasSteps = kind && (kind === 'commit' || WRITE_STATEMENT_KINDS.includes(kind));
  const sentUs = attempt?.sentUs ?? envelope.sentUs - value;
  const arrivalCount = hasSteps ? attempt.count : null;
  const { txn, lsn } = commit;
  return { timeUs, n, value, sentUs, arrivalCount, txn, lsn, beganUs: sentUs };
}

export class ClientRecorder {
  log = new RequestLog();
  commitCheck = new CommitCheck();
  #connections = new Map<ActorId, ConnectionState>();
  #application: ApplicationState | undefined;
  #rawWrites: RawWrites = AppendLog.empty();
  #locked = new Set<SessionId>();
  /** When the cluster's availability may last have changed, or null if it was sampled since. */
  #changedUs: Micros | null = null;
  /** Set while writes depend on which group they reach. It has the log's head at the last sample. */
  #watched: { readonly head: number | undefined } | null = null;
  /** A copy starts with a new one, whose first sample reads every group. */
  readonly #sampler = new AvailabilitySampler();

  copy(): ClientRecorder {
    const copy = new ClientRecorder();
    copy.log = this.log.copy();
    copy.commitCheck = this.commitCheck.copy();
    copy.#connections = new Map(this.#connections);
    copy.#application = this.#application;
    copy.#rawWrites = this.#rawWrites;
    copy.#locked = new Set(this.#locked);
    copy.#changedUs = this.#changedUs;
    copy.#watched = this.#watched;
    return copy;
  }

  /** Takes the run's events in order, with the world and the index just after it. */
  read(event: AuroraEvent, world: World, writes: WriteIndex): void {
    const affectsAvailability = this.#sampler.observe(event, world);
    this.sampleIfDue(event, world);
    if (event.envelope.type === 'INTERVENTION') this.log.waits.startSection();
    for (const note of event.notes) this.#readNote(note, event, world, writes);
    this.#readDelivery(event, world, writes);
    this.log.unanswered.read(event, world, writes);
    if (affectsAvailability) this.#changedUs = event.timeUs;
    if (event.notes.length > 0) this.commitCheck.read(event, world, writes.lostCommits);
  }

  sampleIfDue(event: AuroraEvent, world: World): void {
    if (event.count === 1) this.#start(world);
    this.#sampleAvailability(event, world);
  }

  #start(world: World): void {
    this.log = new RequestLog(world.network.cluster.config);
    const load = getActorState(world, LOAD_GENERATOR_ID).context as LoadGenerator;
    const { series } = this.log;
    if (load.followsReplicas)
      series.readTargets = withSample(series.readTargets, START_POSITION, load.routing.targets);
  }

  /** A zone fails in many events of one microsecond, so the sample waits for a later one. */
  #sampleAvailability(event: AuroraEvent, world: World): void {
    const { log } = this;
    const changedUs = this.#changedUs;
    if (changedUs === event.timeUs || !log.writes.isActive) return;
    let isBlocked = false;
    if (changedUs !== null) {
      this.#changedUs = null;
      const { writes, stallReason } = this.#sampler.sample(world);
      isBlocked = isBlockedBy(writes, world);
      const mayCommit =
        isBlocked &&
        stallReason !== 'no writer' &&
        getCurrentWriter(world).context.groups.length > 1;
      this.#watched = mayCommit ? { head: undefined } : null;
    } else if (!this.#watched || this.#watched.head === findHeadGroup(world)) return;
    if (this.#watched) {
      const head = findHeadGroup(world);
      this.#watched = { head };
      isBlocked = head !== undefined && lacksAcks(world, head);
    }
    const sinceUs = changedUs ?? event.timeUs;
    log.writes.setBlockage(event, isBlocked ? { sinceUs, graceUs: log.graceUs } : null);
  }

  #readNote(note: AuroraNote, event: AuroraEvent, world: World, writes: WriteIndex): void {
    const { series } = this.log;
    switch (note.type) {
      case 'read-failed':
        series.failedReads = withSample(series.failedReads, event, note.instance);
        break;
      case 'read-targets':
        series.readTargets = withSample(series.readTargets, event, note.replicas);
        break;
      case 'lock-wait':
        this.#locked.add(note.session);
        this.#follow(clientOfSession(note.session), event, world, writes);
        break;
      case 'mtr-closed':
        if (
          note.session !== null &&
          (this.#locked.delete(note.session) || isConsoleSession(note.session))
        )
          this.#follow(clientOfSession(note.session), event, world, writes);
        break;
      case 'connection':
        this.#locked.delete(note.session);
        break;
      case 'volume-opened':
        this.#follow(LOAD_GENERATOR_ID, event, world, writes);
    }
  }

  #readDelivery(event: AuroraEvent, world: World, writes: WriteIndex): void {
    const { message, to, type } = event.envelope;
    if (type === 'REPLY') {
      const { session } = message;
      if (!event.accepted) return;
      if (session !== null) this.#locked.delete(session);
      this.#follow(to, event, world, writes, confirmedCommit(event, writes));
    } else if (type === 'RAW') this.#follow(LOAD_GENERATOR_ID, event, world, writes);
    else if (type === 'SUBMIT' || to === APPLICATION_ID) this.#follow(to, event, world, writes);
  }

  #follow(
    id: ActorId,
    event: AuroraEvent,
    world: World,
    writes: WriteIndex,
    commit?: Commit,
  ): void {
    const { log } = this;
    const context = { event, log, world, writes, locked: this.#locked, commit };
    log.series.waitsForLock = withChange(log.series.waitsForLock, event, this.#locked.size > 0);
    if (id === LOAD_GENERATOR_ID) this.#rawWrites = followRawWrites(context, this.#rawWrites);
    else if (id === APPLICATION_ID) {
      const app = getActorState(world, id).context as Application;
      this.#application = followApplication(context, this.#application, app);
    } else {
      const client = getClient(world, id).context;
      this.#connections.set(id, followConnection(context, this.#connections.get(id), client));
    }
  }
}
