import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { CloudWatchCollector } from './cloudwatch.ts';
import { RdsEventLog } from './rds-events.ts';
import type { ConsoleReply, FailoverRecord, OperationsRecord, RequestRecord } from './record.ts';

/** Simulates a run and records what an operator could observe. It can work in short slices. */
export class OperationsRecorder {
  readonly world: World;
  readonly #requests: RequestRecord[] = [];
  readonly #failovers: FailoverRecord[] = [];
  readonly #consoleReplies: ConsoleReply[] = [];
  readonly #rdsEvents: RdsEventLog;
  readonly #cloudWatch: CloudWatchCollector;
  readonly #onEvent: ((event: AuroraEvent) => void) | undefined;

  /** `onEvent` receives every event, for measurements that the record does not include. */
  constructor(run: Run, onEvent?: (event: AuroraEvent) => void) {
    this.world = createWorld(run);
    this.#rdsEvents = new RdsEventLog(this.world);
    this.#cloudWatch = new CloudWatchCollector(this.world);
    this.#onEvent = onEvent;
  }

  /** Simulates up to `toUs`, but at most `maxEvents` events. Returns true if it reached `toUs`. */
  advance(toUs: Micros, maxEvents = Infinity): boolean {
    const { world } = this;
    const end = endOfInstant(toUs);
    for (let count = 0; world.hasEventBy(end); count++) {
      if (count >= maxEvents) return false;
      this.#sampleBefore(world.nextUs() ?? 0);
      const event = world.step();
      if (event === null) continue;
      this.#observe(event);
      this.#rdsEvents.observe(event);
      this.#cloudWatch.observe(event);
      this.#onEvent?.(event);
    }
    this.#sampleBefore(toUs + 1);
    world.advanceClock(toUs);
    return true;
  }

  /** Returns a snapshot of everything recorded so far. */
  record(): OperationsRecord {
    return {
      untilUs: this.world.position.timeUs,
      requests: [...this.#requests],
      failovers: [...this.#failovers],
      consoleReplies: [...this.#consoleReplies],
      rdsEvents: this.#rdsEvents.events(),
      metrics: this.#cloudWatch.series(),
    };
  }

  /** Samples the metrics of every second that ends before `timeUs`. */
  #sampleBefore(timeUs: Micros): void {
    while (this.#cloudWatch.nextSampleUs < timeUs) this.#cloudWatch.sample();
  }

  #observe({ notes, envelope, timeUs }: AuroraEvent): void {
    for (const note of notes) {
      if (note.type === 'request') this.#observeRequest(note, timeUs);
      else if (note.type === 'failover') this.#observeFailover(note, timeUs);
    }
    if (envelope.type !== 'REPLY') return;
    const { session, result, problem } = envelope.message;
    if (session !== null && isConsoleSession(session))
      this.#consoleReplies.push({ atUs: timeUs, session, result, problem });
  }

  #observeRequest({ request: id, state, error, instance }: NoteOf<'request'>, atUs: Micros): void {
    const { startUs, retries } = this.#requests[id] ?? { startUs: atUs, retries: 0 };
    const retriedError = this.#requests[id]?.retriedError ?? (state === 'retrying' ? error : null);
    const isPending = state === 'started' || state === 'retrying';
    this.#requests[id] = {
      id,
      startUs,
      endUs: isPending ? null : atUs,
      outcome: isPending ? 'pending' : state,
      error,
      instance,
      retries: retries + Number(state === 'retrying'),
      ...(retriedError === null ? {} : { retriedError }),
    };
  }

  #observeFailover({ step, from, to }: NoteOf<'failover'>, atUs: Micros): void {
    if (to === null) return;
    if (step === 'promoting' || step === 'launching')
      this.#failovers.push({ from, to, startUs: atUs, openedUs: null });
    const index = this.#failovers.findLastIndex((each) => each.to === to);
    const failover = this.#failovers[index];
    if (step === 'reconnecting' && failover?.openedUs === null)
      this.#failovers[index] = { ...failover, openedUs: atUs };
  }
}

/** Simulates a run up to `toUs` in one go, and returns its record. */
export function recordRun(run: Run, toUs: Micros = run.scenario.lengthUs): OperationsRecord {
  const recorder = new OperationsRecorder(run);
  recorder.advance(toUs);
  return recorder.record();
}
