import { CostMeter } from '../../analysis/requests/cost/statement-cost.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Instance } from '../../sim/aurora/instance/instance.ts';
import type { Act, Intervention, SqlAct } from '../../sim/aurora/intervention.ts';
import { getInstance, instanceIds, type World } from '../../sim/aurora/view/view-actors.ts';
import { CONTROL_PLANE_ID, RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import { EVENTS_PER_CLOCK_CHECK } from '../clock/sliced-task.ts';
import { SqlOutcomeTracker } from '../feeds/sql-outcome-tracker.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { SqlOutcome } from '../store/sql-sessions.ts';
import { explainSubmission } from './explain-pages.ts';

const isConsoleSql = ({ act }: Intervention): boolean =>
  act.op === 'sql' && isConsoleSession(act.session);

/**
 * Replays a run's console statements in a private copy of the simulation, because their costs need
 * the state around each event, which the player does not keep. Between statements, it jumps from
 * keyframe to keyframe.
 */
export class StatementReplay {
  readonly #player: RunPlayer;
  readonly #onOutcome: (act: Act, outcome: SqlOutcome, at: Position) => void;
  readonly #tracker = new SqlOutcomeTracker();
  readonly #meters = new Map<Act, CostMeter>();
  /** Each instance's state after the last event that it received. */
  readonly #instances = new Map<ActorId, Instance>();
  #world: World | null = null;

  constructor(player: RunPlayer, onOutcome: (act: Act, outcome: SqlOutcome, at: Position) => void) {
    this.#player = player;
    this.#onOutcome = onOutcome;
  }

  /** True if a change of the run at this position leaves the events replayed so far as they are. */
  isBefore(position: Position): boolean {
    return !this.#world || comparePositions(this.#world.position, position) <= 0;
  }

  /** Replays up to `to`. Returns false if `shouldStop` interrupted it. */
  advanceTo(to: Position, shouldStop: () => boolean): boolean {
    const { interventions } = this.#player.run();
    this.#world?.reschedule(interventions);
    do {
      const isIdle = this.#tracker.running().length === 0;
      const world = isIdle ? this.#skipToNextStatement(interventions, to) : this.#world;
      if (!world || this.#readSomeEvents(world, to)) return true;
    } while (!shouldStop());
    return false;
  }

  /** Returns true once it has reached `to`. */
  #readSomeEvents(world: World, to: Position): boolean {
    for (let left = EVENTS_PER_CLOCK_CHECK; left > 0; left--) {
      const event = world.hasEventBy(to) ? world.step() : null;
      if (!event) return true;
      this.#read(event, world);
    }
    return false;
  }

  /** Returns null if no further statement starts by `to`. */
  #skipToNextStatement(interventions: readonly Intervention[], to: Position): World | null {
    const { applied = 0, count = -1 } = this.#world ?? {};
    const next = interventions.find((each, index) => index >= applied && isConsoleSql(each));
    if (!next || next.at.timeUs > to.timeUs) return null;
    const fork = this.#player.forkBeforeAct(interventions.indexOf(next));
    if (fork.count > count) this.#world = fork;
    return this.#world;
  }

  #read(event: AuroraEvent, world: World): void {
    const { type, to, message } = event.envelope;
    // The tracker would wait for replies to sessions that have no client of their own.
    if (type === 'INTERVENTION' && !isConsoleSql(message.intervention)) return;
    // The first follows a jump, and the second can add an instance.
    if (type === 'INTERVENTION' || to === CONTROL_PLANE_ID)
      for (const id of instanceIds(world)) this.#instances.set(id, getInstance(world, id).context);
    const running = this.#tracker.running();
    const before = this.#instances.get(to);
    if (before) {
      const after = getInstance(world, to).context;
      this.#instances.set(to, after);
      for (const each of running) this.#meterOf(each.act).read(event, each, { before, after });
    }
    this.#tracker.read(event);
    if (type !== 'REPLY') return;
    for (const { act } of running) this.#reportIfDone(act, message.lost, world);
  }

  #meterOf(act: Act): CostMeter {
    const meter = this.#meters.get(act) ?? new CostMeter();
    this.#meters.set(act, meter);
    return meter;
  }

  #reportIfDone(act: SqlAct, isConnectionLost: boolean, world: World): void {
    const outcome = this.#tracker.outcome(act);
    if (!outcome) return;
    const cost = this.#meterOf(act).total(isConnectionLost);
    this.#meters.delete(act);
    // The history does not list an import's statements, which have no text.
    if (act.text === '') return;
    // The restored volume has neither a buffer cache nor storage nodes.
    if (act.endpoint === RESTORED_INSTANCE_ID) this.#onOutcome(act, outcome, world.position);
    else {
      const explanation = outcome.kind === 'result' && explainSubmission(world, act);
      this.#onOutcome(act, { ...outcome, ...explanation, cost }, world.position);
    }
  }
}
