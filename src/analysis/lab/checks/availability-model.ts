import { HOP_DELAYS } from './latency-model.ts';

/**
 * The parameters of a Monte Carlo model of write availability. The model only counts reachable
 * segments: it has no messages, epochs or timers, and uses its own random number generator. It
 * replaces a missing segment as soon as three conditions hold: the failure has been detected, the
 * group has a read quorum, and the zone has a free node.
 */
export interface AvailabilityModelParams {
  readonly rule: keyof typeof QUORUM_RULES;
  readonly groups: number;
  readonly hostsPerZone: number;
  /** Returns the zero-based index, in its zone, of the node that first holds a group's slot. */
  readonly hostIndexOf: (group: number, slot: number) => number;
  /** True if a node that is down is detected without a write. */
  readonly checksNodes?: boolean;
  readonly durationMs: number;
  /**
   * The mean time between failures of each node. Zero means that nodes never fail; the same applies
   * to `zoneMtbfMs`.
   */
  readonly nodeMtbfMs: number;
  readonly zoneMtbfMs: number;
  readonly losesDisk: boolean;
  readonly writesPerSecond: number;
}

/**
 * Slots 0 and 1 are in the first zone, 2 and 3 in the second, and so on. Under `'full-tail'`, the
 * even slots hold the full segments.
 */
const ALL_SLOTS = [0, 1, 2, 3, 4, 5];
const QUORUM_RULES = {
  '4/6': { slots: ALL_SLOTS, write: 4 },
  '3/4': { slots: [0, 1, 2, 3], write: 3 },
  '2/3': { slots: [0, 2, 4], write: 2 },
  '6/6': { slots: ALL_SLOTS, write: 6 },
  'full-tail': { slots: ALL_SLOTS, write: 4 },
  mysql: { slots: [0, 1, 2, 3], write: 4 },
} as const;

const DOWN_MS = 500;
const RESTART_MS = 50;
const DETECTION_MS = 10;
/**
 * The time to replace a segment: 8 ms of data transfer plus 19 round trips (one for each of 16
 * chunks, and one each for the repair request, the log and the membership change).
 */
const SEGMENT_COPY_MS = 8 + (19 * HOP_DELAYS.crossZoneRtt.meanUs) / 1_000;
const NEVER = Number.POSITIVE_INFINITY;

/** Returns a random number strictly between 0 and 1. */
type Rng = () => number;

interface StorageNode {
  readonly zone: number;
  upAtMs: number;
}

interface Segment {
  readonly slot: number;
  node: StorageNode;
  isDestroyed: boolean;
  detectedMs: number | null;
  repair: { readonly node: StorageNode; readonly doneMs: number } | null;
}

class AvailabilityModel {
  readonly #params: AvailabilityModelParams;
  readonly #rng: Rng;
  readonly #nodes: readonly StorageNode[];
  readonly #groups: readonly (readonly Segment[])[];
  #nowMs = 0;

  constructor(params: AvailabilityModelParams, rng: Rng) {
    const { rule, groups, hostsPerZone: each } = params;
    this.#params = params;
    this.#rng = rng;
    this.#nodes = Array.from({ length: 3 * each }, (_, i) => ({
      zone: Math.floor(i / each),
      upAtMs: 0,
    }));
    this.#groups = Array.from({ length: rule === 'mysql' ? 1 : groups }, (_, group) =>
      QUORUM_RULES[rule].slots.flatMap((slot) => {
        const node = this.#nodes[(slot >> 1) * each + params.hostIndexOf(group, slot)];
        return node ? { slot, node, isDestroyed: false, detectedMs: null, repair: null } : [];
      }),
    );
  }

  writableFraction(): number {
    const { durationMs, nodeMtbfMs, zoneMtbfMs, losesDisk, rule } = this.#params;
    const inZone = (zone: number) => this.#nodes.filter((node) => node.zone === zone);
    const causes = [
      ...this.#nodes.map((node) => ({ nodes: [node], mtbfMs: nodeMtbfMs, destroys: losesDisk })),
      ...[0, 1, 2].map((zone) => ({ nodes: inZone(zone), mtbfMs: zoneMtbfMs, destroys: false })),
    ].map((cause) => ({ cause, atMs: this.#sampleNextMs(cause.mtbfMs) }));
    const segments = this.#groups.flat();
    let stoppedMs = 0;
    while (this.#nowMs < durationMs) {
      for (const due of causes.filter(({ atMs }) => atMs <= this.#nowMs)) {
        this.#fail(due.cause.nodes, due.cause.destroys && rule !== 'mysql' ? segments : []);
        due.atMs = DOWN_MS + this.#sampleNextMs(due.cause.mtbfMs);
      }
      if (rule !== 'mysql') this.#repairAll();
      const nextMs = [
        ...causes.map(({ atMs }) => atMs),
        ...this.#nodes.map(({ upAtMs }) => upAtMs),
        ...segments.map(({ repair }) => repair?.doneMs ?? NEVER),
      ].reduce((first, atMs) => (atMs > this.#nowMs && atMs < first ? atMs : first), durationMs);
      if (!this.#groups.every((group) => this.#quorums(group).write))
        stoppedMs += nextMs - this.#nowMs;
      this.#nowMs = nextMs;
    }
    return 1 - stoppedMs / durationMs;
  }

  #sampleNextMs(meanMs: number): number {
    return meanMs === 0 ? NEVER : this.#nowMs - meanMs * Math.log(this.#rng());
  }

  #fail(nodes: readonly StorageNode[], atRisk: readonly Segment[]): void {
    const restartMs = this.#params.rule === 'mysql' ? 0 : RESTART_MS;
    for (const node of nodes) node.upAtMs = this.#nowMs + DOWN_MS + restartMs;
    for (const segment of atRisk) segment.isDestroyed ||= nodes.includes(segment.node);
  }

  #isReachable({ node, isDestroyed }: Segment): boolean {
    return !isDestroyed && node.upAtMs <= this.#nowMs;
  }

  #quorums(group: readonly Segment[]) {
    const { rule } = this.#params;
    const reachable = group.filter((segment) => this.#isReachable(segment));
    const write = reachable.length >= QUORUM_RULES[rule].write;
    const read = reachable.length > group.length - QUORUM_RULES[rule].write;
    if (rule !== 'full-tail') return { write, read };
    const full = reachable.filter(({ slot }) => slot % 2 === 0).length;
    return { write: write || full === 3, read: read && full > 0 };
  }

  #repairAll(): void {
    for (const group of this.#groups) {
      for (const segment of group)
        if (segment.repair && segment.repair.doneMs <= this.#nowMs) {
          segment.node = segment.repair.node;
          segment.isDestroyed = false;
        }
      for (const segment of group) this.#repair(segment, group);
    }
  }

  #repair(segment: Segment, group: readonly Segment[]): void {
    if (this.#isReachable(segment)) {
      segment.detectedMs = null;
      segment.repair = null;
      return;
    }
    // A destroyed node is reported immediately. A node that is merely down is detected on the next
    // write to its group, unless all nodes are checked.
    const idleMs = (1_000 * this.#params.groups) / this.#params.writesPerSecond;
    const isNoticed = segment.isDestroyed || this.#params.checksNodes;
    segment.detectedMs ??= DETECTION_MS + (isNoticed ? this.#nowMs : this.#sampleNextMs(idleMs));
    const { read } = this.#quorums(group);
    if (read && segment.repair && segment.repair.node.upAtMs <= this.#nowMs) return;
    const free = this.#nodes.filter(
      (node) =>
        node.zone === segment.node.zone &&
        node.upAtMs <= this.#nowMs &&
        !group.some((other) => other.node === node || other.repair?.node === node),
    );
    const node = free[Math.floor(this.#rng() * free.length)];
    const doneMs = Math.max(this.#nowMs, segment.detectedMs) + SEGMENT_COPY_MS;
    segment.repair = read && node ? { node, doneMs } : null;
  }
}

/**
 * Returns the mean and the standard deviation, over `runs` runs, of the fraction of time in which
 * writes are possible.
 */
export function estimateWriteAvailability(params: AvailabilityModelParams, runs: number) {
  let state = 20_170_514;
  const rng: Rng = () => {
    state = (state * 48_271) % 0x7fff_ffff;
    return state / 0x7fff_ffff;
  };
  const fractions = Array.from({ length: runs }, () =>
    new AvailabilityModel(params, rng).writableFraction(),
  );
  const mean = fractions.reduce((sum, fraction) => sum + fraction, 0) / runs;
  const squares = fractions.reduce((sum, fraction) => sum + (fraction - mean) ** 2, 0);
  return { mean, deviation: Math.sqrt(squares / runs), runs };
}
