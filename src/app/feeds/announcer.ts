import { formatSpokenClockTime } from '../../sim/aurora/narration/clock-text.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';
import { groupStatusText, minHealthyGroup } from '../../status/components/groups.ts';
import { isActiveWriter } from '../../status/components/nodes.ts';
import { formatCount, formatList } from '../../text/format.ts';
import type { PlayerState } from '../run/player-interface.ts';
import {
  describeReplicaLag,
  downComponentNames,
  segmentAvailabilityText,
  slowestReplica,
} from '../selectors/cluster-text.ts';
import type { AnnouncementVerbosity } from '../store/app-store.ts';

/** While playing, at most one announcement in this time. */
const PLAYING_INTERVAL_MS = 4_000;
/** Two announcements closer than this interrupt each other in some screen readers. */
const MIN_GAP_MS = 1_500;

/** What the announcer is told of a moment. */
export interface AnnouncerInput {
  readonly nowMs: number;
  readonly state: PlayerState;
  readonly count: number;
  readonly view: ClusterView;
  /** The sentence of the event that made this position, and whether it is a beat. */
  readonly sentence: string;
  readonly isKeyEvent: boolean;
}

/** What it remembers between moments. */
export interface AnnouncerState {
  readonly lastAnnouncedMs: number;
  readonly commits: number;
  readonly health: string;
  readonly count: number;
  readonly state: PlayerState;
}

export interface AnnouncerResult {
  readonly nextState: AnnouncerState;
  readonly message: string | null;
}

/** The state of the cluster as far as a change of it is worth saying. */
function healthSummary(view: ClusterView): string {
  const group = minHealthyGroup(view);
  const down = downComponentNames(view);
  return [
    ...(group ? [segmentAvailabilityText(group), groupStatusText(view, group)] : []),
    ...(down.length > 0 ? [down.join(', ')] : []),
  ].join('; ');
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

/** Playing: what has changed since the last announcement, in one breath. */
function playbackAnnouncement(previous: AnnouncerState, { view }: AnnouncerInput): string | null {
  const commits = view.counters.commits - previous.commits;
  const changed = healthSummary(view) !== previous.health;
  if (commits <= 0 && !changed) return null;
  const replica = slowestReplica(view);
  return [
    ...(commits > 0 ? [formatCount(commits, 'commit')] : []),
    ...healthSentences(view, changed),
    ...(replica ? [describeReplicaLag(replica)] : []),
  ].join('. ');
}

/** What a group's copies mean is said when it has changed; what all is well means need not be. */
function healthSentences(view: ClusterView, changed: boolean): readonly string[] {
  const group = minHealthyGroup(view);
  if (!group) return [];
  const includeStatus = changed && !(group.writesOk && view.instances.some(isActiveWriter));
  return [
    includeStatus
      ? `${segmentAvailabilityText(group)}: ${groupStatusText(view, group)}`
      : segmentAvailabilityText(group),
  ];
}

/** Paused: a step is answered at once, since the person asked for it. */
function stepAnnouncement(
  previous: AnnouncerState,
  { count, sentence, isKeyEvent }: AnnouncerInput,
  verbosity: AnnouncementVerbosity,
): string | null {
  const moved = count !== previous.count;
  if (!moved || sentence === '') return null;
  return isKeyEvent || verbosity === 'every step' ? sentence : null;
}

/** What to say of a moment, if anything, and what to remember. Pure: the wall clock is in the moment. */
export function nextAnnouncement(
  previous: AnnouncerState,
  input: AnnouncerInput,
  verbosity: AnnouncementVerbosity,
): AnnouncerResult {
  const { nowMs, state, count } = input;
  // The sentence of a step, or of a long way, comes when it has arrived.
  if (state === 'stepping' || state === 'seeking')
    return { nextState: { ...previous, state }, message: null };
  const playing = state === 'playing';
  const minGapMs = playing ? PLAYING_INTERVAL_MS : previous.state === 'playing' ? MIN_GAP_MS : 0;
  if (nowMs - previous.lastAnnouncedMs < minGapMs)
    return { nextState: { ...previous, state }, message: null };
  const sentence = playing
    ? playbackAnnouncement(previous, input)
    : stepAnnouncement(previous, input, verbosity);
  if (sentence === null) {
    // After going back in time commits are counted from there.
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

/** What the status needs beside the cluster itself. */
export interface PlaybackStatus {
  readonly shownUs: number;
  readonly state: PlayerState;
  readonly workload: WorkloadConfig;
}

/** The whole state on demand: time, workload, durability, health, what is down, what is waited for. */
export function statusAnnouncement(
  view: ClusterView,
  { shownUs, state, workload }: PlaybackStatus,
): string {
  const group = minHealthyGroup(view);
  const replica = slowestReplica(view);
  const down = downComponentNames(view);
  const waiting = view.instances.reduce((sum, i) => sum + i.waitingCommits.length, 0);
  const stalled = view.instances.flatMap((i) => (i.stalled ? [i.stalled] : []));
  return [
    `${formatSpokenClockTime(shownUs)}, ${state}`,
    workload.on
      ? `Workload: ${formatCount(workload.perSecond, 'transaction')} per second`
      : 'Workload off',
    `Durable up to LSN ${view.volume.vdl}`,
    ...(group ? [`${segmentAvailabilityText(group)}: ${groupStatusText(view, group)}`] : []),
    down.length > 0 ? `Down: ${formatList(down)}` : 'Nothing is down',
    ...(replica ? [describeReplicaLag(replica)] : []),
    ...(waiting > 0 ? [`${formatCount(waiting, 'commit is', 'commits are')} waiting`] : []),
    ...stalled,
  ]
    .map(withPeriod)
    .join(' ');
}
