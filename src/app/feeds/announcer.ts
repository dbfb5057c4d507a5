import { groupStatusText } from '../../analysis/wording/group-status.ts';
import { describeWrites } from '../../lessons/captions/cluster/condition-caption.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';
import type { Diagnosis } from '../../status/cluster/condition.ts';
import { knownVdl } from '../../status/components/durable-lsn.ts';
import { isNodeEmpty } from '../../status/components/empty-nodes.ts';
import { findLeastHealthyGroup } from '../../status/components/groups.ts';
import type { NodeOrInstanceView } from '../../status/components/nodes.ts';
import {
  isActiveWriter,
  isDownOrDestroyed,
  isReplicaCutOff,
  runningReplicas,
} from '../../status/components/nodes.ts';
import { zoneStatus } from '../../status/components/zones.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { nameInRole } from '../../text/instance-name.ts';
import { formatSpan, formatSpokenClockTime } from '../../text/time.ts';
import type { PlayerState } from '../run/run-player.ts';
import type { AnnouncementVerbosity } from '../store/app-store.ts';

/** The minimum interval between announcements during playback. */
const PLAYING_INTERVAL_MS = 4_000;
/**
 * In some screen readers, an announcement interrupts the previous one if it follows within this
 * interval.
 */
const MIN_GAP_MS = 1_500;

export interface AnnouncerInput {
  readonly nowMs: number;
  readonly state: PlayerState;
  readonly count: number;
  readonly view: ClusterView;
  /** The description of the most recent event, or an empty string if there is none. */
  readonly sentence: string;
  readonly isKeyEvent: boolean;
}

export interface AnnouncerState {
  readonly lastAnnouncedMs: number;
  readonly commits: number;
  readonly health: string;
  readonly count: number;
  readonly state: PlayerState;
}

const segmentAvailabilityText = ({ id, healthy, copies }: GroupView): string =>
  `Group ${id} has ${healthy} of ${copies} copies available`;

const groupHealthText = (view: ClusterView, group: GroupView): string =>
  `${segmentAvailabilityText(group)}: ${groupStatusText(view, group)}`;

/** Describes the running replica that is worst off. Returns nothing if none is running. */
function describeReplicaLag(view: ClusterView): readonly string[] {
  const replicas = runningReplicas(view);
  const cutOff = replicas.find((replica) => isReplicaCutOff(view, replica));
  if (cutOff) return [`${nameInRole('Replica', cutOff.id)} receives no redo`];
  const [slowest] = replicas.toSorted((a, b) => b.lagUs - a.lagUs);
  return slowest ? [`Replica lag on ${slowest.id} is ${formatSpan(slowest.lagUs)}`] : [];
}

/**
 * Returns the names of all components that are down. A failed Availability Zone is listed once, in
 * place of its instances and nodes.
 */
export function downComponentNames(view: ClusterView): readonly string[] {
  const zones = view.zones
    .filter((zone) => zoneStatus(view, zone).name === 'down')
    .map(({ az }) => az);
  const isDownIndividually = (nodeOrInstance: NodeOrInstanceView): boolean =>
    isDownOrDestroyed(nodeOrInstance) && !zones.includes(nodeOrInstance.az);
  return [
    ...zones.map((az) => `Availability Zone ${az}`),
    ...view.instances
      .filter(isDownIndividually)
      .map(({ id, role }) => (role === 'writer' ? 'the writer' : id)),
    ...view.hosts.filter(isDownIndividually).map(({ id }) => id),
  ];
}

/** Summarizes cluster health as a string. A change in this string triggers an announcement. */
function healthSummary(view: ClusterView): string {
  const group = findLeastHealthyGroup(view);
  const down = downComponentNames(view);
  return [group && groupHealthText(view, group), ...down].join('; ');
}

export const initialAnnouncerState = ({
  nowMs,
  state,
  count,
  view,
}: AnnouncerInput): AnnouncerState => ({
  lastAnnouncedMs: nowMs - PLAYING_INTERVAL_MS,
  commits: view.counters.commits,
  health: healthSummary(view),
  count,
  state,
});

/**
 * Summarizes the commits and health changes since the last announcement. Returns null if there were
 * none.
 */
function playbackAnnouncement(previous: AnnouncerState, { view }: AnnouncerInput): string | null {
  const commits = view.counters.commits - previous.commits;
  const changed = healthSummary(view) !== previous.health;
  if (commits <= 0 && !changed) return null;
  const group = findLeastHealthyGroup(view);
  // The consequence for writes is added only if health has changed and writes cannot proceed.
  const hasStatus = changed && !(group?.writesOk && view.instances.some(isActiveWriter));
  return [
    ...(commits > 0 ? [formatCount(commits, 'commit')] : []),
    ...(group ? [hasStatus ? groupHealthText(view, group) : segmentAvailabilityText(group)] : []),
    ...describeReplicaLag(view),
  ].join('. ');
}

/**
 * Returns the description of the event that the user stepped to, or null if the position is
 * unchanged or the verbosity excludes the event.
 */
function stepAnnouncement(
  previous: AnnouncerState,
  { count, sentence, isKeyEvent }: AnnouncerInput,
  verbosity: AnnouncementVerbosity,
): string | null {
  const moved = count !== previous.count;
  if (!moved || sentence === '') return null;
  return isKeyEvent || verbosity === 'every step' ? sentence : null;
}

/**
 * Returns the message to announce, if any, and the next announcer state. The function is pure: the
 * wall-clock time is part of `input`.
 */
export function nextAnnouncement(
  previous: AnnouncerState,
  input: AnnouncerInput,
  verbosity: AnnouncementVerbosity,
): { readonly nextState: AnnouncerState; readonly message: string | null } {
  const { nowMs, state, count } = input;
  // Wait until a step or seek has finished before announcing it.
  const isMoving = state === 'stepping' || state === 'seeking';
  const playing = state === 'playing';
  const minGapMs = playing ? PLAYING_INTERVAL_MS : previous.state === 'playing' ? MIN_GAP_MS : 0;
  if (isMoving || nowMs - previous.lastAnnouncedMs < minGapMs)
    return { nextState: { ...previous, state }, message: null };
  const sentence = playing
    ? playbackAnnouncement(previous, input)
    : stepAnnouncement(previous, input, verbosity);
  if (sentence === null) {
    // After a backward seek, count commits from the new position.
    const commits = Math.min(previous.commits, input.view.counters.commits);
    return { nextState: { ...previous, state, count, commits }, message: null };
  }
  const updated: AnnouncerState = { ...initialAnnouncerState(input), lastAnnouncedMs: nowMs };
  return {
    nextState: updated,
    message: verbosity === 'off' ? null : `Simulation: ${withPeriod(sentence)}`,
  };
}

const withPeriod = (sentence: string): string =>
  sentence.endsWith('.') ? sentence : `${sentence}.`;

export interface PlaybackStatus {
  readonly shownUs: number;
  readonly state: PlayerState;
  readonly workload: WorkloadConfig;
}

/**
 * Returns the full status for screen readers: time, workload, durable LSN, health, failed
 * components, replica lag, and waiting commits.
 */
export function statusAnnouncement(
  view: ClusterView,
  { shownUs, state, workload }: PlaybackStatus,
  diagnosis?: Diagnosis,
): string {
  const writes = diagnosis && describeWrites({ view, diagnosis });
  const group = findLeastHealthyGroup(view);
  const down = downComponentNames(view);
  const empty = view.hosts.flatMap((host) => (isNodeEmpty(view, host) ? host.id : []));
  const vdl = knownVdl(view);
  const waiting = view.instances.reduce((sum, i) => sum + i.waitingCommits.length, 0);
  const stalled = view.instances.flatMap((i) => (i.stalled ? [i.stalled] : []));
  return [
    `${formatSpokenClockTime(shownUs)}, ${state}`,
    workload.on
      ? `Workload: ${formatCount(workload.perSecond, 'transaction')} per second`
      : 'Workload off',
    ...(view.application ? [view.application.problem ?? 'The application is running'] : []),
    vdl === null ? 'The VDL is unknown until recovery computes it' : `Durable up to LSN ${vdl}`,
    ...(group ? [groupHealthText(view, group)] : []),
    ...(writes ? [writes] : []),
    down.length > 0 ? `Down: ${formatList(down)}` : 'Nothing is down',
    ...(empty.length > 0 ? [`Up, but empty: ${formatList(empty)}`] : []),
    ...describeReplicaLag(view),
    ...(waiting > 0 ? [`${formatCount(waiting, 'commit is', 'commits are')} waiting`] : []),
    ...stalled,
  ]
    .map(withPeriod)
    .join(' ');
}
