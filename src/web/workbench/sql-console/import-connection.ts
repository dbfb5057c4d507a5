import type { AppServices } from '../../../app/app.ts';
import { TimeSlice, yieldToPage } from '../../../app/clock/sliced-task.ts';
import { SqlOutcomeTracker } from '../../../app/feeds/sql-outcome-tracker.ts';
import { interventionLimitMessage } from '../../../app/run/run-history.ts';
import type { ResultTable } from '../../../app/store/app-store.ts';
import { MAX_INTERVENTIONS } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { getCurrentWriter, type World } from '../../../sim/aurora/view/view-actors.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { err } from '../../../sim/engine/result.ts';
import { type Position, seconds } from '../../../sim/engine/time.ts';

/** How long to wait for a script, in simulated time, before assuming that it is blocked. */
const REPLY_TIMEOUT_US = seconds(2);
/** How long to wait for purge. An open read view can block it indefinitely. */
const PURGE_TIMEOUT_US = seconds(1);

interface ImportFailure {
  readonly ok: false;
  readonly problem: string;
  /** True if the database gave no answer, so sending other statements is pointless. */
  readonly isBlocked?: boolean;
  readonly isVolumeFull?: boolean;
}

export type ImportReply =
  { readonly ok: true; readonly value: readonly ResultTable[] } | ImportFailure;

const blocked = (problem: string): ImportFailure => ({ ok: false, problem, isBlocked: true });

/**
 * A SQL connection to a private fork of the run. The run itself stays unchanged until the caller
 * adds `interventions` to it, so canceling needs no cleanup. This also keeps the time linear: after
 * each change to the real run, the views reread its events and the link is encoded again.
 */
export class ImportConnection {
  readonly #world: World;
  readonly #session: SessionId;
  readonly #signal: AbortSignal;
  readonly #slice: TimeSlice;
  readonly #tracker = new SqlOutcomeTracker();
  /** The run's interventions up to the fork. */
  readonly #earlier: readonly Intervention[];
  #added: readonly Intervention[] = [];
  #isPurgeBlocked = false;

  constructor(
    { player, frames }: Pick<AppServices, 'player' | 'frames'>,
    session: SessionId,
    signal: AbortSignal,
  ) {
    this.#world = player.inspect((world) => world.fork([]));
    this.#earlier = player.run().interventions.slice(0, this.#world.applied);
    this.#session = session;
    this.#signal = signal;
    this.#slice = new TimeSlice(() => frames.now());
  }

  /** The scripts that have succeeded. */
  get interventions(): readonly Intervention[] {
    return this.#added;
  }

  /** The position that the fork has reached. */
  get position(): Position {
    return this.#world.position;
  }

  readonly yieldToPage = (): Promise<void> => yieldToPage(this.#slice, this.#signal);

  /**
   * Runs a script. If it fails, the fork is rewound, so a script takes effect entirely or not at
   * all. The console's history lists the script unless `text` is empty.
   */
  send(statements: readonly Statement[], text: string): Promise<ImportReply> {
    return this.#run(statements, text, true);
  }

  /** Runs a script for its results only, and rewinds the fork. */
  probe(statements: readonly Statement[]): Promise<ImportReply> {
    return this.#run(statements, '', false);
  }

  /** Returns a function that rewinds the fork to its current state. */
  checkpoint(): () => void {
    const [saved, added] = [this.#world.save(), this.#added];
    return () => {
      this.#added = added;
      this.#world.reschedule([...this.#earlier, ...added]);
      this.#world.restore(saved);
    };
  }

  /** Waits until purge has freed the pages of dropped tables, so that new rows can use them. */
  async waitForPurge(): Promise<void> {
    if (this.#isPurgeBlocked) return;
    const world = this.#world;
    const deadlineUs = world.position.timeUs + PURGE_TIMEOUT_US;
    const isPurging = () => getCurrentWriter(world).context.db.dropped.length > 0;
    while (isPurging() && world.position.timeUs < deadlineUs && world.step() !== null)
      if (this.#slice.isExpired()) await this.yieldToPage();
    this.#isPurgeBlocked = isPurging();
  }

  async #run(statements: readonly Statement[], text: string, keep: boolean): Promise<ImportReply> {
    const world = this.#world;
    if (world.applied >= MAX_INTERVENTIONS) return blocked(interventionLimitMessage());
    const rewind = this.checkpoint();
    const session = this.#session;
    const act: Act = { op: 'sql', session, endpoint: CLUSTER_ENDPOINT, statements, text };
    this.#added = [...this.#added, { at: world.position, act }];
    world.reschedule([...this.#earlier, ...this.#added]);
    const reply = await this.#awaitReply(act);
    if (!reply.ok || !keep) rewind();
    return reply;
  }

  async #awaitReply(act: Act): Promise<ImportReply> {
    const deadlineUs = this.#world.position.timeUs + REPLY_TIMEOUT_US;
    await this.yieldToPage();
    for (
      let event = this.#world.step();
      event && event.timeUs <= deadlineUs;
      event = this.#world.step()
    ) {
      this.#tracker.read(event);
      const outcome = this.#tracker.outcome(act);
      if (outcome?.kind === 'result') return { ok: true, value: outcome.tables };
      if (outcome?.kind === 'problem')
        return { ...err(outcome.message), isVolumeFull: outcome.code === 'volume-full' };
      if (this.#slice.isExpired()) await this.yieldToPage();
    }
    return blocked(
      'The database did not respond. An import needs a running writer and a write quorum.',
    );
  }
}
