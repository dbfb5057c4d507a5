import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import { buildClusterView, type World } from '../../../sim/aurora/view/cluster-view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  availabilityOf,
  initialVolumeStatus,
  volumeStatusAfterEvent,
} from '../../history/track/standing.ts';
import { type CommitWait, commitDeadlineUs, type RuleOutcome, Stopwatch } from './outcome.ts';

/** Plays a run on Aurora's storage and counts what its clients had of it in the stretch from 0. */
export function auroraOutcome(run: Run, untilUs: Micros): RuleOutcome {
  const world = createWorld(run);
  const { config } = run.scenario;
  const clients = new Clients(untilUs);
  const writable = new Stopwatch(untilUs);
  const readable = new Stopwatch(untilUs);
  let status = initialVolumeStatus(config);
  for (let nextUs = world.nextUs(); nextUs !== null; nextUs = world.nextUs()) {
    if (nextUs > untilUs && (clients.isContent || nextUs > commitDeadlineUs(untilUs))) break;
    const event = world.step();
    if (event === null) break;
    clients.read(event);
    const after = volumeStatusAfterEvent(status, event, config);
    if (after === status) continue;
    status = after;
    const { writes } = availabilityOf(status, config);
    writable.set(writes === 'yes', event.timeUs);
    readable.set(writes !== 'lost', event.timeUs);
  }
  return {
    commits: clients.commits(),
    writableUs: writable.total(),
    stoppedUs: writable.stoppedUs,
    readableUs: readable.total(),
    lost: clients.lost(world),
  };
}

/** A commit that a client waits for. */
interface Waiting {
  readonly queuedUs: Micros;
  readonly writer: ActorId;
}

/** What clients asked for and were told. */
class Clients {
  readonly #untilUs: Micros;
  readonly #groups = new Map<Lsn, GroupId>();
  readonly #waiting = new Map<Lsn, Waiting>();
  readonly #commits: CommitWait[] = [];
  /** Commits that a client was told of. */
  #ackedLsns: Lsn[] = [];
  /** Of them, those that a recovery did not find. */
  #annulled = 0;

  constructor(untilUs: Micros) {
    this.#untilUs = untilUs;
  }

  /** Everybody who asked within the stretch has an answer. */
  get isContent(): boolean {
    const [oldest] = this.#waiting.values();
    return oldest === undefined || oldest.queuedUs > this.#untilUs;
  }

  read({ timeUs, envelope, notes }: AuroraEvent): void {
    for (const note of notes) {
      switch (note.type) {
        case 'mtr-closed': {
          const last = note.records.at(-1);
          if (last) this.#groups.set(last.lsn, last.group);
          break;
        }
        case 'commit-queued':
          this.#waiting.set(note.lsn, { queuedUs: timeUs, writer: envelope.to });
          break;
        case 'commit-returned':
          this.#onCommitReturned(note.lsn, timeUs);
          break;
        case 'recovery-points': {
          const found = this.#ackedLsns.filter((lsn) => lsn <= note.vdl);
          this.#annulled += this.#ackedLsns.length - found.length;
          this.#ackedLsns = found;
          break;
        }
        case 'fenced':
          this.#letGo(note.instance);
          break;
        case 'instance':
          if (note.state === 'down') this.#letGo(note.instance);
      }
    }
  }

  /** Whoever waited for this writer has lost the connection: that is no wait for the storage. */
  #letGo(instance: ActorId): void {
    for (const [lsn, { writer }] of this.#waiting)
      if (writer === instance) this.#waiting.delete(lsn);
  }

  #onCommitReturned(lsn: Lsn, atUs: Micros): void {
    const queuedUs = this.#waiting.get(lsn)?.queuedUs;
    this.#ackedLsns.push(lsn);
    if (queuedUs === undefined) return;
    this.#waiting.delete(lsn);
    if (queuedUs <= this.#untilUs) this.#commits.push({ queuedUs, waitedUs: atUs - queuedUs });
  }

  commits(): readonly CommitWait[] {
    const open = [...this.#waiting.values()].filter(({ queuedUs }) => queuedUs <= this.#untilUs);
    return [...this.#commits, ...open.map(({ queuedUs }) => ({ queuedUs, waitedUs: null }))];
  }

  lost(world: World): number {
    const complete = buildClusterView(world).groups.map(({ segments }) =>
      Math.max(...segments.map(({ scl }) => scl)),
    );
    const missing = this.#ackedLsns.filter((lsn) => {
      const group = this.#groups.get(lsn);
      return group !== undefined && lsn > (complete[group] ?? 0);
    });
    return this.#annulled + missing.length;
  }
}
