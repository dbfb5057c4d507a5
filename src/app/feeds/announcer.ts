import { formatSpokenClockTime } from '../../sim/aurora/narration/clock-text.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { WorkloadConfig } from '../../sim/database/workload.ts';
import { groupStatusText, leastHealthyGroup } from '../../status/components/groups.ts';
import { isActiveWriter } from '../../status/components/machines.ts';
import { formatCount, formatList } from '../../text/format.ts';
import {
  lagSentence,
  segmentAvailabilityText,
  slowestReplica,
  whatIsDown,
} from '../reading/cluster-words.ts';
import type { PlayerState } from '../run/contract.ts';
import type { Verbosity } from '../store/app-store.ts';

/** While playing, at most one announcement in this time. */
const QUIET_MS = 4_000;
/** Two announcements closer than this interrupt each other in some screen readers. */
const APART_MS = 1_500;

/** What the announcer is told of a moment. */
export interface AnnouncedMoment {
  readonly nowMs: number;
  readonly state: PlayerState;
  readonly count: number;
  readonly view: ClusterView;
  /** The sentence of the event that made this position, and whether it is a beat. */
  readonly sentence: string;
  readonly beat: boolean;
}

/** What it remembers between moments. */
export interface AnnouncerMemory {
  readonly lastAnnouncedMs: number;
  readonly commits: number;
  readonly health: string;
  readonly count: number;
  readonly state: PlayerState;
}

export interface Announcement {
  readonly memory: AnnouncerMemory;
  readonly message: string | null;
}

/** The state of the cluster as far as a change of it is worth saying. */
function healthOf(view: ClusterView): string {
  const group = leastHealthyGroup(view);
  const down = whatIsDown(view);
  return [
    ...(group ? [segmentAvailabilityText(group), groupStatusText(view, group)] : []),
    ...(down.length > 0 ? [down.join(', ')] : []),
  ].join('; ');
}

export const freshMemory = ({ nowMs, state, count, view }: AnnouncedMoment): AnnouncerMemory => ({
  lastAnnouncedMs: nowMs - QUIET_MS,
  commits: view.counters.commits,
  health: healthOf(view),
  count,
  state,
});

/** Playing: what has changed since the last announcement, in one breath. */
function whilePlaying(memory: AnnouncerMemory, { view }: AnnouncedMoment): string | null {
  const commits = view.counters.commits - memory.commits;
  const changed = healthOf(view) !== memory.health;
  if (commits <= 0 && !changed) return null;
  const replica = slowestReplica(view);
  return [
    ...(commits > 0 ? [formatCount(commits, 'commit')] : []),
    ...healthSentences(view, changed),
    ...(replica ? [lagSentence(replica)] : []),
  ].join('. ');
}

/** What a group's copies mean is said when it has changed; what all is well means need not be. */
function healthSentences(view: ClusterView, changed: boolean): readonly string[] {
  const group = leastHealthyGroup(view);
  if (!group) return [];
  const includeStatus = changed && !(group.writesOk && view.instances.some(isActiveWriter));
  return [
    includeStatus
      ? `${segmentAvailabilityText(group)}: ${groupStatusText(view, group)}`
      : segmentAvailabilityText(group),
  ];
}

/** Paused: a step is answered at once, since the person asked for it. */
function whileStepping(
  memory: AnnouncerMemory,
  { count, sentence, beat }: AnnouncedMoment,
  verbosity: Verbosity,
): string | null {
  const moved = count !== memory.count;
  if (!moved || sentence === '') return null;
  return beat || verbosity === 'every step' ? sentence : null;
}

/** What to say of a moment, if anything, and what to remember. Pure: the wall clock is in the moment. */
export function announce(
  memory: AnnouncerMemory,
  moment: AnnouncedMoment,
  verbosity: Verbosity,
): Announcement {
  const { nowMs, state, count } = moment;
  // The sentence of a step, or of a long way, comes when it has arrived.
  if (state === 'stepping' || state === 'seeking')
    return { memory: { ...memory, state }, message: null };
  const playing = state === 'playing';
  const wait = playing ? QUIET_MS : memory.state === 'playing' ? APART_MS : 0;
  if (nowMs - memory.lastAnnouncedMs < wait) return { memory: { ...memory, state }, message: null };
  const sentence = playing
    ? whilePlaying(memory, moment)
    : whileStepping(memory, moment, verbosity);
  if (sentence === null) {
    // After going back in time commits are counted from there.
    const commits = Math.min(memory.commits, moment.view.counters.commits);
    return { memory: { ...memory, state, count, commits }, message: null };
  }
  const updated: AnnouncerMemory = { ...freshMemory(moment), lastAnnouncedMs: nowMs };
  return {
    memory: updated,
    message: verbosity === 'off' ? null : `Simulation: ${ended(sentence)}`,
  };
}

const ended = (sentence: string): string => (sentence.endsWith('.') ? sentence : `${sentence}.`);

/** What the status needs beside the cluster itself. */
export interface AnnouncedPlaying {
  readonly shownUs: number;
  readonly state: PlayerState;
  readonly workload: WorkloadConfig;
}

/** The whole state on demand: time, workload, durability, health, what is down, what is waited for. */
export function statusNow(
  view: ClusterView,
  { shownUs, state, workload }: AnnouncedPlaying,
): string {
  const group = leastHealthyGroup(view);
  const replica = slowestReplica(view);
  const down = whatIsDown(view);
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
    ...(replica ? [lagSentence(replica)] : []),
    ...(waiting > 0 ? [`${formatCount(waiting, 'commit is', 'commits are')} waiting`] : []),
    ...stalled,
  ]
    .map(ended)
    .join(' ');
}
