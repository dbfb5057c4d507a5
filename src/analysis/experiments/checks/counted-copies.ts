import { TAKES } from './delays.ts';

/**
 * How much of the time writes are possible, by counting copies: no messages, epochs or timers, and dice of its own. A
 * missing copy is replaced as soon as it is noticed, its group has a read quorum and its zone a free node.
 */
export interface CountedFleet {
  readonly rule: keyof typeof RULES;
  readonly groups: number;
  readonly hostsPerZone: number;
  readonly ms: number;
  /** Each fails once in so long; 0 for never. */
  readonly nodeMs: number;
  readonly zoneMs: number;
  readonly losesDisk: boolean;
  readonly writesPerSecond: number;
}

/** Places 0 and 1 are in the first zone, and so on. With tails, the even ones are full. */
const SIX = [0, 1, 2, 3, 4, 5];
const RULES = {
  '4/6': { places: SIX, write: 4 },
  '3/4': { places: [0, 1, 2, 3], write: 3 },
  '2/3': { places: [0, 2, 4], write: 2 },
  '6/6': { places: SIX, write: 6 },
  'full-tail': { places: SIX, write: 4 },
  mysql: { places: [0, 1, 2, 3], write: 4 },
} as const;

const DOWN_MS = 500;
const RESTART_MS = 50;
const NOTICE_MS = 10;
/** The bytes, and a trip for each of 16 parts, for the order, for the log and for the new membership. */
const COPY_MS = 8 + (19 * TAKES.farTrip.meanUs) / 1_000;
const NEVER = Number.POSITIVE_INFINITY;

/** Between 0 and 1, without either. */
type Roll = () => number;

interface Node {
  readonly zone: number;
  upAtMs: number;
}

interface Segment {
  readonly place: number;
  node: Node;
  isDestroyed: boolean;
  noticedMs: number | null;
  repair: { readonly node: Node; readonly doneMs: number } | null;
}

/** One run. */
class Count {
  readonly #fleet: CountedFleet;
  readonly #roll: Roll;
  readonly #nodes: readonly Node[];
  readonly #groups: readonly (readonly Segment[])[];
  #nowMs = 0;

  constructor(fleet: CountedFleet, roll: Roll) {
    const { rule, groups, hostsPerZone: each } = fleet;
    this.#fleet = fleet;
    this.#roll = roll;
    this.#nodes = Array.from({ length: 3 * each }, (_, i) => ({
      zone: Math.floor(i / each),
      upAtMs: 0,
    }));
    this.#groups = Array.from({ length: rule === 'mysql' ? 1 : groups }, (_, group) =>
      RULES[rule].places.flatMap((place) => {
        const node = this.#nodes[(place >> 1) * each + ((2 * group + (place % 2)) % each)];
        return node ? { place, node, isDestroyed: false, noticedMs: null, repair: null } : [];
      }),
    );
  }

  writablePart(): number {
    const { ms, nodeMs, zoneMs, losesDisk, rule } = this.#fleet;
    const inZone = (zone: number) => this.#nodes.filter((node) => node.zone === zone);
    const causes = [
      ...this.#nodes.map((node) => ({ nodes: [node], everyMs: nodeMs, destroys: losesDisk })),
      ...[0, 1, 2].map((zone) => ({ nodes: inZone(zone), everyMs: zoneMs, destroys: false })),
    ].map((cause) => ({ cause, atMs: this.#after(cause.everyMs) }));
    const segments = this.#groups.flat();
    let stoppedMs = 0;
    while (this.#nowMs < ms) {
      for (const due of causes.filter(({ atMs }) => atMs <= this.#nowMs)) {
        this.#fail(due.cause.nodes, due.cause.destroys && rule !== 'mysql' ? segments : []);
        due.atMs = DOWN_MS + this.#after(due.cause.everyMs);
      }
      if (rule !== 'mysql') this.#repairAll();
      const nextMs = [
        ...causes.map(({ atMs }) => atMs),
        ...this.#nodes.map(({ upAtMs }) => upAtMs),
        ...segments.map(({ repair }) => repair?.doneMs ?? NEVER),
      ].reduce((first, atMs) => (atMs > this.#nowMs && atMs < first ? atMs : first), ms);
      if (!this.#groups.every((group) => this.#quorums(group).write))
        stoppedMs += nextMs - this.#nowMs;
      this.#nowMs = nextMs;
    }
    return 1 - stoppedMs / ms;
  }

  #after(everyMs: number): number {
    return everyMs === 0 ? NEVER : this.#nowMs - everyMs * Math.log(this.#roll());
  }

  #fail(nodes: readonly Node[], atRisk: readonly Segment[]): void {
    const restartMs = this.#fleet.rule === 'mysql' ? 0 : RESTART_MS;
    for (const node of nodes) node.upAtMs = this.#nowMs + DOWN_MS + restartMs;
    for (const segment of atRisk) segment.isDestroyed ||= nodes.includes(segment.node);
  }

  #isReachable({ node, isDestroyed }: Segment): boolean {
    return !isDestroyed && node.upAtMs <= this.#nowMs;
  }

  #quorums(group: readonly Segment[]) {
    const { rule } = this.#fleet;
    const reachable = group.filter((segment) => this.#isReachable(segment));
    const write = reachable.length >= RULES[rule].write;
    const read = reachable.length > group.length - RULES[rule].write;
    if (rule !== 'full-tail') return { write, read };
    const full = reachable.filter(({ place }) => place % 2 === 0).length;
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
      segment.noticedMs = null;
      segment.repair = null;
      return;
    }
    // A lost machine is reported; one that is only down is missed when its group is written to.
    const idleMs = (1_000 * this.#fleet.groups) / this.#fleet.writesPerSecond;
    segment.noticedMs ??= NOTICE_MS + (segment.isDestroyed ? this.#nowMs : this.#after(idleMs));
    const { read } = this.#quorums(group);
    if (read && segment.repair && segment.repair.node.upAtMs <= this.#nowMs) return;
    const free = this.#nodes.filter(
      (node) =>
        node.zone === segment.node.zone &&
        node.upAtMs <= this.#nowMs &&
        !group.some((other) => other.node === node || other.repair?.node === node),
    );
    const node = free[Math.floor(this.#roll() * free.length)];
    const doneMs = Math.max(this.#nowMs, segment.noticedMs) + COPY_MS;
    segment.repair = read && node ? { node, doneMs } : null;
  }
}

/** The mean of so many runs, and by how much one run usually differs from it. */
export function countWritable(fleet: CountedFleet, runs: number) {
  let state = 20_170_514;
  const roll: Roll = () => {
    state = (state * 48_271) % 0x7fff_ffff;
    return state / 0x7fff_ffff;
  };
  const parts = Array.from({ length: runs }, () => new Count(fleet, roll).writablePart());
  const mean = parts.reduce((sum, part) => sum + part, 0) / runs;
  const squares = parts.reduce((sum, part) => sum + (part - mean) ** 2, 0);
  return { mean, deviation: Math.sqrt(squares / runs), runs };
}
