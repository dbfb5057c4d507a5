import type { AuroraEnvelope, AuroraEvent } from '../sim/aurora/aurora-happening.ts';
import type { AuroraNote, NoteOf } from '../sim/aurora/notes/notes.ts';
import type { World } from '../sim/aurora/view/view-actors.ts';
import {
  INITIAL_WRITER_ID,
  LOAD_GENERATOR_ID,
  RESTORED_INSTANCE_ID,
} from '../sim/aurora/volume/topology.ts';
import type { ActorId } from '../sim/engine/effect.ts';
import type { StallError } from '../sim/engine/stall.ts';
import { ClientHistory } from './client-history/client-history.ts';
import { HISTORY_RULES } from './client-history/rules.ts';
import { INVARIANTS } from './invariants/catalogue.ts';
import type { Breach, Checks, Invariant, Violation } from './invariants/invariant.ts';
import { AFTER_HEALING, type Liveness } from './invariants/liveness.ts';
import { LedgerUpdater } from './ledger/bookkeeper.ts';
import { Ledger } from './ledger/books.ts';
import type { SegmentDisk } from './ledger/copies.ts';
import type { Issue, Truncation } from './ledger/entries.ts';
import { STALL, stallViolation } from './stall-violation.ts';

const NONE: readonly Violation[] = [];

/** Costly checks are made once in so many events. */
const SELDOM = 1_024;

type Check<S> = readonly [
  invariant: Invariant,
  check: (subject: S, ledger: Ledger) => Breach | null,
];
type Table<S> = ReadonlyMap<string, readonly Check<S>[]>;

/**
 * Holds a run to every invariant after each event. It looks only at what the event touched, keeps books
 * of its own, and never changes anything. Call `see` after every event of the run, from its first one.
 */
export class Checker {
  readonly #ledger: Ledger;
  readonly #keeper: LedgerUpdater;
  readonly #history: ClientHistory;
  readonly #found = new Map<string, Violation>();
  #events = 0;

  constructor(world: World) {
    this.#ledger = new Ledger(world);
    this.#history = new ClientHistory(world.network.cluster.config.volume, INITIAL_WRITER_ID);
    this.#keeper = new LedgerUpdater(this.#ledger, {
      issued: (issue) => this.#each(ISSUED, issue),
      truncated: (truncation) => this.#each(TRUNCATED, truncation),
      opened: (writer) => this.#each(OPENED, writer),
    });
  }

  /** The first violation of each invariant, in the order they were found. */
  get violations(): readonly Violation[] {
    return this.#found.size === 0 ? NONE : [...this.#found.values()];
  }

  /** How many invariants are watched. */
  readonly rules: number = INVARIANTS.length;

  /** What happened, and the world as it is after it. */
  see(event: AuroraEvent, world: World): void {
    const ledger = this.#ledger;
    ledger.turnTo(event, world);
    const { envelope, accepted } = event;
    this.#keeper.before(event);
    for (const note of event.notes) {
      this.#all(NOTES.get(note.type), note);
      this.#keeper.noted(note);
    }
    if (accepted) this.#all(ARRIVED.get(envelope.type), envelope);
    this.#actor(envelope, accepted);
    for (const sent of event.sent) this.#all(SENT.get(sent.type), sent);
    this.#keeper.after(event);
    this.#clients(event);
    this.#events++;
    if (this.#events % SELDOM === 0) this.finish();
  }

  /** Makes the costly checks now, as at the end of a run. */
  finish(): void {
    this.#memberships();
    for (const [invariant, check] of SELDOM_CHECKS) this.#report(invariant, check(this.#ledger));
  }

  /** Members of groups that were not seen before. */
  #memberships(): void {
    for (const configuration of this.#ledger.newMemberships())
      this.#each(MEMBERSHIPS, configuration);
  }

  /** Promises of progress that are not kept yet: for a run that was healed some time ago. */
  open(promises: readonly Liveness[] = AFTER_HEALING): readonly Violation[] {
    return promises.flatMap((promise) => {
      const found = promise.open(this.#ledger);
      return found === null ? [] : [this.#violation(promise, found)];
    });
  }

  /** The engine has found the simulation to contradict itself. */
  contradicted(says: string): void {
    const evidence = {};
    const title = 'An internal assertion failed';
    this.#found.set('engine', this.#violation({ id: 'engine', title }, { says, evidence }));
  }

  /** The kernel cannot get past the next event. */
  stalled(error: StallError): void {
    this.#found.set(STALL, stallViolation(error, this.#ledger.world.count));
  }

  /** Says so of every promise that is not kept. */
  demand(promises: readonly Liveness[] = AFTER_HEALING): void {
    for (const violation of this.open(promises)) this.#found.set(violation.invariant, violation);
  }

  /** Passes on what clients can observe of an event, and nothing else. A restored volume has a history of its own. */
  #clients({ envelope, accepted, sent }: AuroraEvent): void {
    if (accepted && envelope.type === 'REPLY') {
      const anomaly = this.#history.reply(envelope.to, envelope.from, envelope.message);
      if (anomaly) {
        const { rule: id, says } = anomaly;
        this.#report({ id, ...HISTORY_RULES[id], checks: {} }, { says, evidence: {} });
      }
    }
    for (const each of sent) {
      if (each.type === 'ENDPOINT' && each.to === LOAD_GENERATOR_ID)
        this.#history.endpointMoved(each.message.writer);
      // An instance sends itself the queries that it held during a patch.
      else if (each.type === 'QUERY' && each.from !== each.to && each.to !== RESTORED_INSTANCE_ID)
        this.#history.request(each.from, each.to, each.message);
    }
  }

  /** The actor that the event happened to. What its chart did not accept has not changed it. */
  #actor({ to }: AuroraEnvelope, accepted: boolean): void {
    const disk = this.#ledger.currentDisk;
    if (disk !== null) this.#segment(disk);
    else if (accepted) this.#instance(to);
  }

  #segment(disk: SegmentDisk): void {
    const ledger = this.#ledger;
    const segment = ledger.segmentIn(disk.id);
    if (segment === null) return;
    for (const [invariant, check] of SEGMENTS)
      this.#report(invariant, check(segment, disk, ledger));
  }

  #instance(id: ActorId): void {
    const ledger = this.#ledger;
    const writer = ledger.writerIn(id);
    const incarnation = writer && ledger.isOpen(id) ? ledger.writing(id) : undefined;
    if (writer && incarnation)
      for (const [invariant, check] of WRITERS)
        this.#report(invariant, check(writer, incarnation, ledger));
    const replica = ledger.replicaIn(id);
    // What one that is not attached remembers is of the time before.
    if (replica !== null && ledger.isFollowing(id))
      for (const [invariant, check] of FOLLOWERS) this.#report(invariant, check(replica, ledger));
  }

  #each<S>(checks: readonly Check<S>[], subject: S): void {
    for (const [invariant, check] of checks) this.#report(invariant, check(subject, this.#ledger));
  }

  #all<S>(checks: readonly Check<S>[] | undefined, subject: S): void {
    if (checks !== undefined) this.#each(checks, subject);
  }

  #report(invariant: Invariant, found: Breach | null): void {
    if (found === null || this.#found.has(invariant.id)) return;
    this.#found.set(invariant.id, this.#violation(invariant, found));
  }

  #violation(
    { id, title }: { readonly id: string; readonly title: string },
    found: Breach,
  ): Violation {
    const { timeUs, n } = this.#ledger.world.position;
    return { ...found, invariant: id, title, at: { timeUs, n }, count: this.#ledger.world.count };
  }
}

/** The checks of one kind, with the invariants they belong to. */
function those<K extends keyof Checks>(
  kind: K,
): readonly (readonly [Invariant, NonNullable<Checks[K]>])[] {
  return INVARIANTS.flatMap((invariant) => {
    const check = invariant.checks[kind];
    return check === undefined ? [] : [[invariant, check] as const];
  });
}

const ISSUED: readonly Check<Issue>[] = those('issued');
const OPENED = those('opened');
const TRUNCATED: readonly Check<Truncation>[] = those('truncated');
const MEMBERSHIPS = those('membership');
const SEGMENTS = those('segment');
const WRITERS = those('writer');
const FOLLOWERS = those('replica');
const SELDOM_CHECKS = those('seldom');

/** Checks by the name of what they look at. */
function byName<S>(kind: 'notes' | 'arrived' | 'sent'): Table<S> {
  const table = new Map<string, Check<S>[]>();
  for (const invariant of INVARIANTS)
    for (const [name, check] of Object.entries(invariant.checks[kind] ?? {})) {
      const list = table.get(name) ?? [];
      list.push([invariant, check as Check<S>[1]]);
      table.set(name, list);
    }
  return table;
}

const NOTES = byName<NoteOf<AuroraNote['type']>>('notes');
const ARRIVED = byName<AuroraEnvelope>('arrived');
const SENT = byName<AuroraEnvelope>('sent');
