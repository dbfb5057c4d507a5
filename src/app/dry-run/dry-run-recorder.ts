import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { NoteType } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Quorum } from '../../sim/aurora/volume/quorum.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { Micros } from '../../sim/engine/time.ts';
import {
  isComingOnline,
  isNodeReachable,
  type NodeOrInstanceView,
  runningReplicas,
} from '../../status/components/nodes.ts';
import { laggingSegments } from '../../status/components/segment-lag.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import type { RunFork } from '../run/run-timeline.ts';

/** The health of one protection group at the time of a sample. */
export interface GroupHealthSample {
  readonly id: GroupId;
  readonly healthy: number;
  readonly copies: number;
  readonly writesOk: boolean;
  readonly readsOk: boolean;
  /** The write quorum as display text, such as "4/6 of abcdef". */
  readonly writeText: string;
  /** The write quorum without its member names, used to compare the structure of two quorums. */
  readonly writeShape: string;
  /** The IDs of the member segments, separated by spaces. */
  readonly members: string;
}

/** A snapshot of cluster health at one point in a dry run. */
export interface DryRunSample {
  /** The simulated time since the start of the dry run. */
  readonly afterUs: Micros;
  readonly groups: readonly GroupHealthSample[];
  /** The ID of the reachable writer, or null if there is none. */
  readonly writer: string | null;
  /**
   * The repair in progress, or null if there is none. `count` is the number of replacement
   * segments, and `doneAfterUs` is when the last one should be hydrated, or null if that is
   * unknown.
   */
  readonly repair: { readonly count: number; readonly doneAfterUs: Micros | null } | null;
  /**
   * True if an operation such as a failover or restart is in progress. Segment repair is tracked
   * separately, because its end time can be predicted.
   */
  readonly busy: boolean;
  /** The number of replicas that can serve reads. */
  readonly openReplicaCount: number;
  /** The number of storage nodes that are down, slow, or partitioned. */
  readonly impairedHosts: number;
  readonly impairedInstances: number;
  readonly controlUp: boolean;
  readonly restored: boolean;
}

/**
 * The note types that can indicate a change in cluster health. The recorder takes a sample after
 * each event that emits one.
 */
const STATUS_CHANGE_NOTES: ReadonlySet<string> = new Set<NoteType>([
  ...(['node', 'instance', 'zone', 'partition', 'control', 'segment-state', 'patch'] as const),
  'writer-patch',
  ...(['failover', 'endpoint', 'volume-opened', 'fenced', 'recovery', 'reconnect'] as const),
  ...(['suspected', 'host-chosen', 'membership', 'membership-adopted', 'hydrated'] as const),
  ...([
    'geometry',
    'group-founded',
    'geometry-learnt',
    'restore-begun',
    'volume-restored',
  ] as const),
  ...(['write-quorum-lost', 'write-quorum-regained'] as const),
  ...(['read-quorum-lost', 'read-quorum-regained'] as const),
]);

/** Simulates a fork of the run and records its health samples and commits. */
export class DryRunRecorder {
  readonly samples: DryRunSample[] = [];
  /** The time at which each commit returned, and how long it waited to become durable. */
  readonly commits: { readonly afterUs: Micros; readonly waitedUs: Micros }[] = [];
  readonly #fork: RunFork;
  readonly #fromUs: Micros;
  eventCount = 0;

  constructor(fork: RunFork) {
    this.#fork = fork;
    this.#fromUs = fork.position.timeUs;
    this.takeSample();
  }

  get afterUs(): Micros {
    return this.#fork.position.timeUs - this.#fromUs;
  }

  /**
   * Returns the time of the next event relative to the start of the dry run, or null if no events
   * are pending.
   */
  nextAfterUs(): Micros | null {
    const next = this.#fork.nextUs();
    return next === null ? null : next - this.#fromUs;
  }

  get last(): DryRunSample {
    const last = this.samples.at(-1);
    if (last === undefined) throw new Error('the recorder must observe the run before it advances');
    return last;
  }

  step(): void {
    const event = this.#fork.step();
    if (event === null) return;
    this.eventCount++;
    if (this.#observe(event)) this.takeSample();
  }

  #observe({ notes }: AuroraEvent): boolean {
    let statusChanged = false;
    for (const note of notes) {
      if (note.type === 'commit-returned')
        this.commits.push({ afterUs: this.afterUs, waitedUs: note.waitedUs });
      statusChanged ||= STATUS_CHANGE_NOTES.has(note.type);
    }
    return statusChanged;
  }

  takeSample(): void {
    this.samples.push(sampleCluster(this.#fork.view(), this.afterUs));
  }
}

function quorumShape(quorum: Quorum): string {
  if ('k' in quorum) return `${quorum.k}/${quorum.of.length}`;
  return 'and' in quorum
    ? `and(${quorum.and.map(quorumShape)})`
    : `or(${quorum.or.map(quorumShape)})`;
}

function sampleCluster(view: ClusterView, afterUs: Micros): DryRunSample {
  const { instances, hosts, groups, restored } = view;
  return {
    afterUs,
    groups: groups.map(({ id, healthy, copies, writesOk, readsOk, write, writeText, places }) => ({
      id,
      healthy,
      copies,
      writesOk,
      readsOk,
      writeText,
      writeShape: quorumShape(write),
      members: places.map(({ segment }) => segment).join(' '),
    })),
    writer: reachableWriter(view),
    repair: repairProgress(view, afterUs),
    busy: hasOperationInProgress(view),
    openReplicaCount: runningReplicas(view).length,
    impairedHosts: hosts.filter(isImpaired).length,
    impairedInstances: instances.filter(isImpaired).length,
    controlUp: isControlPlaneUp(view),
    restored: restored?.state === 'open',
  };
}

/** True if the node or instance is unreachable, partitioned from any peer, or slow. */
const isImpaired = (nodeOrInstance: NodeOrInstanceView): boolean =>
  !isNodeReachable(nodeOrInstance) ||
  nodeOrInstance.cutFrom.length > 0 ||
  ('slow' in nodeOrInstance && nodeOrInstance.slow);

/** Returns the ID of the running, reachable writer, or null if there is none. */
const reachableWriter = ({ instances }: ClusterView): string | null =>
  instances.find((each) => each.role === 'writer' && isNodeReachable(each))?.id ?? null;

function repairProgress(view: ClusterView, afterUs: Micros): DryRunSample['repair'] {
  const replacements = view.groups.flatMap(({ places }) =>
    places.flatMap(({ replacement }) => replacement ?? []),
  );
  if (replacements.length === 0) return null;
  const fromUs = view.timeUs - afterUs;
  const finishTimesUs = replacements.flatMap(({ hydrated, doneAtUs }) =>
    hydrated ? [view.timeUs] : (doneAtUs ?? []),
  );
  const doneAfterUs =
    finishTimesUs.length < replacements.length ? null : Math.max(...finishTimesUs) - fromUs;
  return { count: replacements.length, doneAfterUs };
}

const hasOperationInProgress = ({
  instances,
  hosts,
  groups,
  control,
  endpoint,
  restored,
}: ClusterView): boolean =>
  endpoint.moving ||
  // Once only client reconnection remains, the failover counts as complete.
  (control.failover !== null && control.failover.phase !== 'reconnecting') ||
  control.growing !== null ||
  control.patching.length > 0 ||
  (restored !== null && restored.state !== 'open') ||
  instances.some((each) => isComingOnline(each) || each.patch?.phase === 'waiting') ||
  hosts.some((host) => isComingOnline(host) || host.patching) ||
  groups.some((group) => laggingSegments(group).length > 0);
