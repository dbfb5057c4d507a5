/**
 * Runtime verification of the simulated Aurora protocol.
 *
 * `InvariantChecker` observes each event, updates an independent record of the run (`ledger/`), and
 * checks the rules in `invariants/` against it. `client-history/` checks the replies that clients
 * receive, and `oracle/` computes expected pages and query results. `fuzz/` generates random fault
 * schedules, and `commit-stalls/` measures how long faults delay commits.
 */

import type { AuroraEnvelope, AuroraEvent } from '../sim/aurora/aurora-event.ts';
import type { QueryMessage, QueryReply } from '../sim/aurora/messages/messages.ts';
import type { AuroraNote, NoteOf } from '../sim/aurora/notes/notes.ts';
import { engineHasRule } from '../sim/aurora/settings/engine-version.ts';
import { initialVolumeSpec } from '../sim/aurora/settings/instance-settings.ts';
import type { World } from '../sim/aurora/view/view-actors.ts';
import {
  INITIAL_WRITER_ID,
  LOAD_GENERATOR_ID,
  RESTORED_INSTANCE_ID,
} from '../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../sim/database/statements/connections.ts';
import type { ActorId } from '../sim/engine/effect.ts';
import type { Envelope } from '../sim/engine/sim-event.ts';
import type { StallError } from '../sim/engine/stall.ts';
import { ClientHistory } from './client-history/client-history.ts';
import { NewConnections } from './client-history/new-connections.ts';
import { HISTORY_RULES, type HistoryAnomaly } from './client-history/rules.ts';
import { INVARIANTS } from './invariants/catalog.ts';
import {
  type Breach,
  createBreach,
  type Invariant,
  type InvariantChecks,
  type LivenessProperty,
  type Rule,
  type Violation,
} from './invariants/invariant.ts';
import { LIVENESS_AFTER_HEALING } from './invariants/liveness.ts';
import { isQuit } from './ledger/application-tracker.ts';
import type { IssuedRecord, LogTruncation } from './ledger/entries.ts';
import { Ledger } from './ledger/ledger.ts';
import { LedgerUpdater } from './ledger/ledger-updater.ts';
import type { ShadowSegmentDisk } from './ledger/shadow-disk.ts';
import { STALL_VIOLATION_ID, stallToViolation } from './stall-violation.ts';

const NO_VIOLATIONS: readonly Violation[] = [];

/** The number of events between runs of the expensive checks. */
const PERIODIC_CHECK_INTERVAL = 1_024;

type Check<S> = readonly [
  invariant: Invariant,
  check: (subject: S, ledger: Ledger) => Breach | null,
];
type ChecksByType<S> = ReadonlyMap<string, readonly Check<S>[]>;

/**
 * Checks the invariants after each event of a run. It inspects only the state that the event
 * touched, keeps its own ledger of the run, and never modifies the simulation. Call `observe` after
 * every event, starting with the first.
 */
export class InvariantChecker {
  readonly #ledger: Ledger;
  readonly #ledgerUpdater: LedgerUpdater;
  readonly #history: ClientHistory;
  readonly #newConnections = new NewConnections();
  #violationsById = new Map<string, Violation>();
  #eventCount = 0;

  constructor(world: World) {
    this.#ledger = new Ledger(world);
    const { config } = world.network.cluster;
    const collatesKeys = engineHasRule(config.engine, 'text keys follow the collation');
    this.#history = new ClientHistory(initialVolumeSpec(config), INITIAL_WRITER_ID, collatesKeys);
    this.#ledgerUpdater = new LedgerUpdater(this.#ledger, {
      onIssue: (issue) => this.#runChecks(ISSUE_CHECKS, issue),
      onTruncation: (truncation) => this.#runChecks(TRUNCATION_CHECKS, truncation),
      onWriterOpened: (writer) => this.#runChecks(OPEN_CHECKS, writer),
    });
  }

  /** The first violation of each invariant, in the order they were found. */
  get violations(): readonly Violation[] {
    return this.#violationsById.size === 0 ? NO_VIOLATIONS : [...this.#violationsById.values()];
  }

  readonly invariantCount: number = INVARIANTS.length;

  /** Checks one event. `world` is the simulation state after the event. */
  observe(event: AuroraEvent, world: World): void {
    const ledger = this.#ledger;
    ledger.beginEvent(event, world);
    const { envelope, accepted } = event;
    this.#ledgerUpdater.beforeChecks(event);
    for (const note of event.notes) {
      this.#runChecks(NOTE_CHECKS.get(note.type), note);
      this.#ledgerUpdater.recordNote(note);
    }
    if (accepted) this.#runChecks(ARRIVAL_CHECKS.get(envelope.type), envelope);
    this.#checkActor(envelope, accepted);
    for (const sent of event.sent) this.#runChecks(SEND_CHECKS.get(sent.type), sent);
    this.#ledgerUpdater.afterChecks(event);
    this.#checkClientHistory(event);
    this.#reportAnomaly(
      this.#newConnections.observe(event, ledger.cluster.config.detection.endpointUs),
    );
    this.#eventCount++;
    if (this.#eventCount % PERIODIC_CHECK_INTERVAL === 0) this.runPeriodicChecks();
  }

  /** Runs the expensive checks immediately, for example at the end of a run. */
  runPeriodicChecks(): void {
    for (const change of this.#ledger.takeMembershipChanges())
      this.#runChecks(MEMBERSHIP_CHECKS, change);
    for (const [invariant, check] of PERIODIC_CHECKS) this.#report(invariant, check(this.#ledger));
  }

  /** Returns the violations as if the run ended here. It does not affect later results. */
  violationsIfEnded(): readonly Violation[] {
    const [found, restoreLedger] = [this.#violationsById, this.#ledger.markPeriodicState()];
    this.#violationsById = new Map(found);
    this.runPeriodicChecks();
    const { violations } = this;
    this.#violationsById = found;
    restoreLedger();
    return violations;
  }

  /**
   * Returns the liveness properties that are not satisfied yet. Meaningful only some time after all
   * faults have been healed.
   */
  unmetLiveness(
    properties: readonly LivenessProperty[] = LIVENESS_AFTER_HEALING,
  ): readonly Violation[] {
    return properties.flatMap((property) => {
      const breach = property.check(this.#ledger);
      return breach === null ? [] : [this.#toViolation(property, breach)];
    });
  }

  reportAssertionFailure(says: string): void {
    const rule = { id: 'engine', title: 'An internal assertion failed' };
    this.#violationsById.set(rule.id, this.#toViolation(rule, createBreach(says)));
  }

  /** Records a violation because the kernel cannot get past the next event. */
  reportStall(error: StallError): void {
    this.#violationsById.set(STALL_VIOLATION_ID, stallToViolation(error, this.#ledger.world.count));
  }

  requireLiveness(properties: readonly LivenessProperty[] = LIVENESS_AFTER_HEALING): void {
    for (const violation of this.unmetLiveness(properties))
      this.#violationsById.set(violation.invariant, violation);
  }

  /**
   * Passes only the client-visible messages of an event to the history checker. Queries to a
   * restored volume are excluded, because that volume has a separate history.
   */
  #checkClientHistory({ envelope, accepted, sent }: AuroraEvent): void {
    if (accepted && envelope.type === 'REPLY') {
      const { from, to, message } = envelope;
      this.#reportAnomaly(this.#history.onReply(historyClient(to, message), from, message));
    }
    for (const each of sent) {
      if (each.type === 'ENDPOINT' && each.to === LOAD_GENERATOR_ID)
        this.#history.onEndpointMoved(each.message.writer);
      // Skip the queries that an instance sends to itself. They replay client queries that were
      // held while the instance was being patched.
      else if (each.type === 'QUERY' && each.from !== each.to && each.to !== RESTORED_INSTANCE_ID)
        this.#onClientQuery(each);
    }
  }

  #reportAnomaly(anomaly: HistoryAnomaly | null): void {
    if (anomaly === null) return;
    const { rule: id, says } = anomaly;
    this.#report({ id, ...HISTORY_RULES[id] }, createBreach(says));
  }

  #onClientQuery({ from, to, message }: Envelope<QueryMessage>): void {
    const client = historyClient(from, message);
    if (isQuit(message.statement)) this.#history.onClosed(client);
    else this.#history.onRequest(client, to, message);
  }

  /**
   * Checks the state of the actor that received the event. An instance is skipped if its state
   * machine ignored the event, because its state is then unchanged.
   */
  #checkActor({ to }: AuroraEnvelope, accepted: boolean): void {
    const disk = this.#ledger.currentDisk;
    if (disk !== null) this.#checkSegment(disk);
    else if (accepted) this.#checkInstance(to);
  }

  #checkSegment(disk: ShadowSegmentDisk): void {
    const ledger = this.#ledger;
    const segment = ledger.segmentState(disk.id);
    if (segment === null) return;
    for (const [invariant, check] of SEGMENT_CHECKS)
      this.#report(invariant, check(segment, disk, ledger));
  }

  #checkInstance(id: ActorId): void {
    const ledger = this.#ledger;
    const writer = ledger.writerState(id);
    const incarnation = writer && ledger.isOpen(id) ? ledger.activeIncarnation(id) : undefined;
    if (writer && incarnation)
      for (const [invariant, check] of WRITER_CHECKS)
        this.#report(invariant, check(writer, incarnation, ledger));
    const replica = ledger.replicaState(id);
    // Skip a replica that is not attached to the writer, because its state is stale.
    if (replica !== null && ledger.isFollowing(id)) this.#runChecks(REPLICA_CHECKS, replica);
  }

  #runChecks<S>(checks: readonly Check<S>[] | undefined, subject: S): void {
    if (checks === undefined) return;
    for (const [invariant, check] of checks) this.#report(invariant, check(subject, this.#ledger));
  }

  #report(invariant: Rule, breach: Breach | null): void {
    if (breach === null || this.#violationsById.has(invariant.id)) return;
    this.#violationsById.set(invariant.id, this.#toViolation(invariant, breach));
  }

  #toViolation({ id, title }: Pick<Rule, 'id' | 'title'>, breach: Breach): Violation {
    const { timeUs, n } = this.#ledger.world.position;
    return { ...breach, invariant: id, title, at: { timeUs, n }, count: this.#ledger.world.count };
  }
}

/** Each of the application's sessions is a client of its own, with one statement at a time. */
const historyClient = (actor: ActorId, { session }: QueryMessage | QueryReply): string =>
  actor === APPLICATION_ID ? `${actor} ${session}` : actor;

function checksOfKind<K extends keyof InvariantChecks>(
  kind: K,
): readonly (readonly [Invariant, NonNullable<InvariantChecks[K]>])[] {
  return INVARIANTS.flatMap((invariant) => {
    const check = invariant.checks[kind];
    return check === undefined ? [] : [[invariant, check] as const];
  });
}

const ISSUE_CHECKS: readonly Check<IssuedRecord>[] = checksOfKind('issued');
const OPEN_CHECKS = checksOfKind('opened');
const TRUNCATION_CHECKS: readonly Check<LogTruncation>[] = checksOfKind('truncated');
const MEMBERSHIP_CHECKS = checksOfKind('membership');
const SEGMENT_CHECKS = checksOfKind('segment');
const WRITER_CHECKS = checksOfKind('writer');
const REPLICA_CHECKS = checksOfKind('replica');
const PERIODIC_CHECKS = checksOfKind('periodic');

/** Indexes the checks of one kind by the note type or message type that they inspect. */
function checksByType<S>(kind: 'notes' | 'arrived' | 'sent'): ChecksByType<S> {
  const table = new Map<string, Check<S>[]>();
  for (const invariant of INVARIANTS)
    for (const [name, check] of Object.entries(invariant.checks[kind] ?? {}))
      table.set(name, [...(table.get(name) ?? []), [invariant, check as Check<S>[1]]]);
  return table;
}

const NOTE_CHECKS = checksByType<NoteOf<AuroraNote['type']>>('notes');
const ARRIVAL_CHECKS = checksByType<AuroraEnvelope>('arrived');
const SEND_CHECKS = checksByType<AuroraEnvelope>('sent');
