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

/** How one group stands. */
export interface GroupHealthSample {
  readonly id: GroupId;
  readonly healthy: number;
  readonly copies: number;
  readonly writesOk: boolean;
  readonly readsOk: boolean;
  /** Which copies make a write durable, as text. */
  readonly writeText: string;
  /** The same quorum without the names of its members, to compare its shape. */
  readonly writeShape: string;
  /** Who holds its places. */
  readonly members: string;
}

/** What a dry run looks at of one moment. */
export interface DryRunSample {
  /** Since the moment from which it was played. */
  readonly afterUs: Micros;
  readonly groups: readonly GroupHealthSample[];
  /** Who has the volume open for writing and can be reached; null while nobody is. */
  readonly writer: string | null;
  /** Copies that are to take somebody's place, and when the last of them will be filled, as far as is known. */
  readonly repair: { readonly count: number; readonly doneAfterUs: Micros | null } | null;
  /** Something that was begun is not over yet; copying is told apart, for its end can be known before. */
  readonly busy: boolean;
  /** Replicas that serve reads. */
  readonly openReplicaCount: number;
  /** Machines that are gone, slow or cut off. */
  readonly impairedHosts: number;
  readonly impairedInstances: number;
  readonly controlUp: boolean;
  readonly restored: boolean;
}

/** After these, a cluster may stand otherwise than before. */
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

/** A run played on from a moment, and what became of it. */
export class DryRunRecorder {
  readonly samples: DryRunSample[] = [];
  /** When commits were answered, and how long they had waited for durability. */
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

  /** Since the beginning; null when nothing will ever happen again. */
  nextAfterUs(): Micros | null {
    const next = this.#fork.nextUs();
    return next === null ? null : next - this.#fromUs;
  }

  get last(): DryRunSample {
    const last = this.samples.at(-1);
    if (last === undefined) throw new Error('a run is looked at before it is played on');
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

/** It does not run, or not as it should, or is not heard by all. */
const isImpaired = (nodeOrInstance: NodeOrInstanceView): boolean =>
  !isNodeReachable(nodeOrInstance) ||
  nodeOrInstance.cutFrom.length > 0 ||
  ('slow' in nodeOrInstance && nodeOrInstance.slow);

/** Whoever takes writes: it is open, it is heard, and nobody has opened the volume since. */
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
  // Clients that still look for the writer hold nothing up.
  (control.failover !== null && control.failover.phase !== 'reconnecting') ||
  control.growing !== null ||
  control.patching.length > 0 ||
  (restored !== null && restored.state !== 'open') ||
  instances.some((each) => isComingOnline(each) || each.patch?.phase === 'waiting') ||
  hosts.some((host) => isComingOnline(host) || host.patching) ||
  groups.some((group) => laggingSegments(group).length > 0);
