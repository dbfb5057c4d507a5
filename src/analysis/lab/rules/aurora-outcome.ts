import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { buildHealthView } from '../../../sim/aurora/view/health/health-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  type AvailabilityChange,
  AvailabilityHistory,
} from '../../healing/availability-history.ts';
import { LostCommitCounter } from '../../writes/lost-commit-counter.ts';
import { type CommitLatency, commitDeadlineUs, type RunOutcome, UptimeTracker } from './outcome.ts';

/**
 * Simulates a run on Aurora and measures commit latency, availability and lost commits from time 0
 * to `untilUs`.
 */
export function measureAuroraOutcome(run: Run, untilUs: Micros): RunOutcome {
  const world = createWorld(run);
  const clients = new ClientCommitTracker(untilUs);
  const lostCommits = new LostCommitCounter();
  const writable = new UptimeTracker(untilUs);
  const readable = new UptimeTracker(untilUs);
  const availability = new AvailabilityHistory(world);
  let lacksOnlyWriter = true;
  for (let nextUs = world.nextUs(); nextUs !== null; nextUs = world.nextUs()) {
    if (nextUs > untilUs && (clients.isDrained || nextUs > commitDeadlineUs(untilUs))) break;
    const event = world.step();
    if (event === null) break;
    clients.read(event);
    lostCommits.read(event);
    const known = availability.changes.length;
    availability.observe(event);
    lacksOnlyWriter &&= !isStorageOutage(availability.changes[known], world, untilUs);
  }
  for (const { writes, fromUs } of availability.changes) {
    writable.set(writes === 'available', fromUs);
    readable.set(writes !== 'lost', fromUs);
  }
  return {
    commits: clients.commits(),
    writableUs: writable.totalUs(),
    firstOutageUs: writable.firstOutageUs,
    endsInOutage: writable.endsInOutage,
    lacksOnlyWriter,
    readableUs: readable.totalUs(),
    lost: lostCommits.count(world),
  };
}

/** True if the change, which the world has just made, stops writes for more than the lack of a writer. */
function isStorageOutage(
  change: AvailabilityChange | undefined,
  world: World,
  untilUs: Micros,
): boolean {
  if (!change || change.writes === 'available' || change.fromUs >= untilUs) return false;
  return (
    change.stallReason !== 'no writer' ||
    buildHealthView(world).groups.some(({ writesOk }) => !writesOk)
  );
}

/** A commit that has been queued but not yet acknowledged to the client. */
interface PendingCommit {
  readonly queuedUs: Micros;
  readonly writer: ActorId;
}

class ClientCommitTracker {
  readonly #untilUs: Micros;
  readonly #pending = new Map<Lsn, PendingCommit>();
  readonly #commits: CommitLatency[] = [];

  constructor(untilUs: Micros) {
    this.#untilUs = untilUs;
  }

  /** True if no commit queued by `untilUs` is still pending. */
  get isDrained(): boolean {
    const [oldest] = this.#pending.values();
    return oldest === undefined || oldest.queuedUs > this.#untilUs;
  }

  read({ timeUs, envelope, notes }: AuroraEvent): void {
    for (const note of notes) {
      switch (note.type) {
        case 'commit-queued':
          this.#pending.set(note.lsn, { queuedUs: timeUs, writer: envelope.to });
          break;
        case 'commit-returned':
          this.#onCommitReturned(note.lsn, timeUs);
          break;
        case 'fenced':
          this.#dropPending(note.instance);
          break;
        case 'instance':
          if (note.state === 'down') this.#dropPending(note.instance);
      }
    }
  }

  /**
   * Discards the commits pending on a writer that has crashed or been fenced. Their clients have
   * lost the connection, so they are not waiting for storage.
   */
  #dropPending(instance: ActorId): void {
    for (const [lsn, { writer }] of this.#pending)
      if (writer === instance) this.#pending.delete(lsn);
  }

  #onCommitReturned(lsn: Lsn, atUs: Micros): void {
    const queuedUs = this.#pending.get(lsn)?.queuedUs;
    if (queuedUs === undefined) return;
    this.#pending.delete(lsn);
    if (queuedUs <= this.#untilUs) this.#commits.push({ queuedUs, waitedUs: atUs - queuedUs });
  }

  commits(): readonly CommitLatency[] {
    const pending = [...this.#pending.values()].filter(({ queuedUs }) => queuedUs <= this.#untilUs);
    return [...this.#commits, ...pending.map(({ queuedUs }) => ({ queuedUs, waitedUs: null }))];
  }
}
