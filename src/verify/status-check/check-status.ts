/**
 * Compares the status that users see with the replies that the workload gets, once a schedule's last
 * fault is in place. The caller supplies the status, because `verify` may not import it.
 * Reads and an application's stalls are ignored.
 */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import { buildClusterView, type World } from '../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import {
  isApplicationClient,
  isConsoleSession,
} from '../../sim/database/statements/connections.ts';
import { type Micros, millis } from '../../sim/engine/time.ts';
import { createWorld } from '../fuzz/run-schedule.ts';
import type { FuzzSchedule } from '../fuzz/schedule.ts';
import type { Violation } from '../invariants/invariant.ts';

export const STATUS_VIOLATION_ID = 'status';

/** Returns the cluster's status, or null if it has nothing to report. */
export type DescribeStatus = (
  view: ClusterView,
  network: World['network'],
) => { readonly headline: string; readonly blocksWrites: boolean } | null;

const SAMPLE_EVERY_US = millis(100);
/** The status must report a workload that has not committed anything for this long. */
const MAX_UNREPORTED_US = millis(1_000);

/** True if the writer ran a write, but the user had deleted its row or dropped its table. */
const hadNothingToWrite = ({ result, problem }: QueryReply): boolean =>
  result?.kind === 'done' ? result.says.startsWith('0 rows') : /does not exist/.test(problem ?? '');

class StatusMonitor {
  readonly #readStatus: () => ReturnType<DescribeStatus>;
  #status: ReturnType<DescribeStatus> = null;
  #sampleAtUs = 0;
  /**
   * The time of the workload's first write after the last commit or the last report of blocked
   * writes.
   */
  #unreportedSinceUs: Micros | null = null;
  /** The LSNs of the commits that were requested since the status began to say “blocked”. */
  readonly #blockedCommits = new Set<number>();

  constructor(readStatus: () => ReturnType<DescribeStatus>) {
    this.#readStatus = readStatus;
  }

  /** Returns how the status contradicts the run up to this event, or null if it does not. */
  observe({ timeUs, notes, envelope: { message, to } }: AuroraEvent): string | null {
    const isWrite =
      message.type === 'SUBMIT' &&
      isApplicationClient(to) &&
      message.statements.some(({ kind }) => kind !== 'select');
    if (isWrite || message.type === 'RAW') this.#unreportedSinceUs ??= timeUs;
    if (message.type === 'REPLY' && hadNothingToWrite(message)) this.#unreportedSinceUs = null;
    if (notes.some((note) => this.#commitsWhileBlocked(note)))
      return `A new write committed, but the status says “${this.#status?.headline}”`;
    if (timeUs < this.#sampleAtUs) return null;
    this.#sampleAtUs = timeUs + SAMPLE_EVERY_US;
    this.#sample();
    if (timeUs - (this.#unreportedSinceUs ?? timeUs) <= MAX_UNREPORTED_US) return null;
    return `No write committed for a second, but the status ${this.#status ? `says “${this.#status.headline}”` : 'reports no problem.'}`;
  }

  /** Tracks the workload's commits. True if one was requested and confirmed under one blocked status. */
  #commitsWhileBlocked(note: AuroraEvent['notes'][number]): boolean {
    if (note.type !== 'commit-queued' && note.type !== 'commit-returned') return false;
    if (note.session !== null && isConsoleSession(note.session)) return false;
    if (note.type === 'commit-queued') {
      if (this.#status?.blocksWrites) this.#blockedCommits.add(note.lsn);
      return false;
    }
    this.#unreportedSinceUs = null;
    if (this.#status?.blocksWrites) this.#sample();
    return this.#blockedCommits.has(note.lsn);
  }

  #sample(): void {
    const before = this.#status;
    this.#status = this.#readStatus();
    if (this.#status?.blocksWrites) this.#unreportedSinceUs = null;
    // Writes may have been possible between two different reasons for blocking them.
    if (!this.#status?.blocksWrites || this.#status.headline !== before?.headline)
      this.#blockedCommits.clear();
  }
}

/** Runs a schedule, and returns the first contradiction between its status and its commits, if any. */
export function findStatusViolations(
  schedule: FuzzSchedule,
  describeStatus: DescribeStatus,
): readonly Violation[] {
  const { interventions, endUs } = schedule;
  const world = createWorld(schedule);
  const monitor = new StatusMonitor(() => describeStatus(buildClusterView(world), world.network));
  const fromUs = interventions.at(-1)?.at.timeUs ?? 0;
  for (const event of world.runUntil(endUs)) {
    const says = event.timeUs > fromUs ? monitor.observe(event) : null;
    if (says === null) continue;
    const title = 'The status matches what clients experience';
    const { position: at, count } = world;
    return [{ invariant: STATUS_VIOLATION_ID, title, says, evidence: {}, at, count }];
  }
  return [];
}
