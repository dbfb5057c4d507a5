import { setup } from 'xstate';
import { WriteIndex } from '../../analysis/writes/write-index.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import type { Run, Scenario } from '../../scenario/run.ts';
import { createAuroraModel } from '../../sim/aurora/aurora.ts';
import type { AuroraEvent, AuroraSystem } from '../../sim/aurora/aurora-event.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { protocolActions, ruleAction } from '../../sim/engine/charts/rule-action.ts';
import { arm, type Delivery, type RuleResult, send } from '../../sim/engine/effect.ts';
import type { SystemModel } from '../../sim/engine/model.ts';
import { Timeline } from '../../sim/engine/timeline.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { type TimelineFactory, toRunTimeline } from '../run/run-timeline.ts';
import { isUserChosenRate } from './playback.ts';
import { type PlayerDeps, TimelinePlayer } from './player.ts';

/** A frame scheduler whose clock the test advances manually. It counts animation frame requests. */
export class FakeFrames implements FrameScheduler {
  nowMs = 1_000;
  requestCount = 0;
  /** The time that each call to `now` adds to the clock. Set it to simulate a slow engine. */
  costMs = 0;
  #visible = true;
  #nextRequestId = 1;
  #pendingFrames = new Map<number, (nowMs: number) => void>();
  #timers: { readonly atMs: number; readonly callback: () => void }[] = [];
  #listeners: (() => void)[] = [];

  now(): number {
    this.nowMs += this.costMs;
    return this.nowMs;
  }
  request(callback: (nowMs: number) => void): number {
    this.requestCount++;
    this.#pendingFrames.set(this.#nextRequestId, callback);
    return this.#nextRequestId++;
  }
  cancel(request: number): void {
    this.#pendingFrames.delete(request);
  }
  after(ms: number, callback: () => void): () => void {
    const timer = { atMs: this.nowMs + ms, callback };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((t) => t !== timer);
    };
  }
  isVisible(): boolean {
    return this.#visible;
  }
  onVisibilityChange(listener: () => void): () => void {
    this.#listeners.push(listener);
    return () => {
      this.#listeners = this.#listeners.filter((each) => each !== listener);
    };
  }

  get pendingCount(): number {
    return this.#pendingFrames.size + this.#timers.length;
  }
  setVisible(visible: boolean): void {
    this.#visible = visible;
    for (const listener of this.#listeners) listener();
  }
  /**
   * Advances the clock by `ms` in steps of `frameMs`, running due frames and timers after each
   * step.
   */
  advance(ms: number, frameMs = 16): void {
    const end = this.nowMs + ms;
    while (this.nowMs < end) {
      this.nowMs = Math.min(end, this.nowMs + frameMs);
      const due = [...this.#pendingFrames.values()];
      this.#pendingFrames.clear();
      for (const callback of due) callback(this.nowMs);
      const timers = this.#timers.filter((t) => t.atMs <= this.nowMs);
      this.#timers = this.#timers.filter((t) => t.atMs > this.nowMs);
      for (const { callback } of timers) callback();
    }
  }
}

interface TickContext {
  readonly ticks: number;
}

/**
 * Handles a tick, which occurs every 250 µs. Every fourth tick is a key event, and every eighth is
 * a commit.
 */
const onTick = ({ ticks }: TickContext, _: Delivery): RuleResult<TickContext> => {
  const type = ticks % 8 === 7 ? 'commit-returned' : ticks % 4 === 3 ? 'mtr-closed' : 'received';
  return [
    { ticks: ticks + 1 },
    [
      { kind: 'note', note: { type, ticks } as { type: string } },
      arm('tick', 250, { type: 'TICK' }),
      ...(ticks % 2 === 1 ? [send('echo', { type: 'ECHO' })] : []),
    ],
  ];
};
const countMessage = ({ ticks }: TickContext, _: Delivery): RuleResult<TickContext> => [
  { ticks: ticks + 1 },
  [],
];

const metronome = setup({
  types: { context: {} as TickContext, events: {} as Delivery },
  actions: protocolActions,
}).createMachine({
  context: { ticks: 0 },
  on: {
    TICK: { actions: ruleAction(onTick) },
    ECHO: { actions: ruleAction(countMessage) },
    POKE: { actions: ruleAction(countMessage) },
  },
});

const toyModel: SystemModel<AuroraSystem> = {
  network: createAuroraModel(DEFAULT_RUN.scenario.config).network,
  initialMessages: [{ to: 'metronome', message: { type: 'TICK' } }],
  actorSpec: () => ({ machine: metronome, input: undefined }),
  // An echo arrives together with the next tick, which puts two events in the same microsecond.
  transmit: (network) => ({ network, delayUs: 250, lost: null, duplicateUs: null }),
  sampleLatency: () => 1,
  applyIntervention: (network, { act }) => ({
    network,
    messages: [
      { to: 'target' in act ? (act.target ?? 'poked') : 'poked', message: { type: 'POKE' } },
    ],
    notes: [],
  }),
};

export const toyClusterView = (timeUs: number, events: number): ClusterView => ({
  timeUs,
  volume: {
    allocated: 0,
    vcl: 0,
    vdl: 0,
    allocationLimit: 0,
    epoch: 1,
    pgmrpl: 0,
    geometryEpoch: 1,
    model: '4/6',
    ranges: [],
  },
  zones: [],
  instances: [],
  hosts: [],
  groups: [],
  flights: [],
  transactions: [],
  rebuilds: [],
  clients: [],
  endpoint: { writer: 'W', sinceUs: 0, moving: false },
  control: {
    state: 'available',
    chart: 'available',
    failover: null,
    failoverOrder: [],
    recreationZone: 'A',
    suspects: [],
    patching: [],
    withoutZone: null,
    growing: null,
    growthQueue: { groups: 0, nextUs: 0 },
    groupCount: 0,
  },
  store: null,
  restored: null,
  counters: { events, messages: 0, commits: 0, batches: 0, lost: 0 },
});

/** Opens a timeline that runs the toy model. */
export const openToyTimeline: TimelineFactory = (run) => {
  const timeline = new Timeline(toyModel, run.seed, run.interventions);
  return toRunTimeline(timeline, ({ position, count }) => toyClusterView(position.timeUs, count), {
    writes: () => new WriteIndex(),
    lifecycles: () => ({ write: null, page: null, lastAccepted: null }),
    copyBeforeAct: () => openToyTimeline(run),
    copyUntil: () => openToyTimeline(run),
  });
};

const scenario = { id: 'toy', title: 'Toy', says: 'Ticks.', lengthUs: 100_000 } as Scenario;
export const toyRun: Run = { scenario, seed: 7, interventions: [] };

const noteTypes = ({ notes }: AuroraEvent): readonly string[] => notes.map(({ type }) => type);

/** Creates a player that uses the toy model and a manually advanced clock. */
export function createToyPlayer(overrides: Partial<PlayerDeps> = {}): {
  readonly player: TimelinePlayer;
  readonly frames: FakeFrames;
} {
  const frames = new FakeFrames();
  const player = new TimelinePlayer(
    {
      open: openToyTimeline,
      frames,
      eventClassifier: {
        isKeyEvent: (event) => noteTypes(event).some((n) => n !== 'received'),
        isCommit: (event) => noteTypes(event).includes('commit-returned'),
      },
      pausePredicate: () => null,
      reducedMotion: () => false,
      onNothingAhead: () => {},
      skipsIdleTime: () => false,
      keepsRate: isUserChosenRate,
      describeAct: describeActWithTime,
      ...overrides,
    },
    toyRun,
  );
  return { player, frames };
}

export const crashAct = (target: string): Act => ({ op: 'crash', target });

/** Returns a position at `timeUs`. By default, it comes after all events of that microsecond. */
export const positionAt = (timeUs: number, n = Number.MAX_SAFE_INTEGER) => ({ timeUs, n });
