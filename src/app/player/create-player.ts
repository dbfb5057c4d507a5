import { changesPageOwnership } from '../../analysis/history/fleet/page-allocation.ts';
import { createTimeline } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import {
  changesClusterStatus,
  isCommitEvent,
  keyEventKindOf,
} from '../../sim/aurora/narration/key-events.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { FrameStats, withFrameStats } from '../clock/frame-stats.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { type TimelineFactory, toRunTimeline } from '../run/run-timeline.ts';
import { type PlayerDeps, TimelinePlayer } from './player.ts';

/** What a player asks of the page around it. */
export type PlayerHooks = Omit<PlayerDeps, 'open' | 'frames' | 'eventClassifier'>;

/** A run that is played, whatever there is around it. */
export interface PlayerHandle {
  readonly player: RunPlayer;
  /** Its frames: for whoever else draws. */
  readonly frames: FrameScheduler;
  readonly stats: FrameStats;
  /** Whether pictures should stand still rather than move. */
  reducedMotion(): boolean;
  /** From now on others are asked: the page has grown around it. */
  setHooks(newHooks: PlayerHooks): void;
}

/** Nobody asks anything of a run that has just been opened, and the words for what is done in it come later. */
export const DEFAULT_PLAYER_HOOKS: PlayerHooks = {
  scenarios: () => [],
  pausePredicate: () => null,
  reducedMotion: () => false,
  skipsIdleTime: () => false,
  onSliceComputed: () => {},
  describeAct: () => 'An earlier action',
  onNothingAhead: () => {},
};

const isLandmark = (event: AuroraEvent): boolean =>
  changesClusterStatus(event) || changesPageOwnership(event);

const openAuroraTimeline: TimelineFactory = (run) =>
  toRunTimeline(createTimeline(run, isLandmark), buildClusterView);

/** Opens a run and what plays it. */
export function createPlayer(
  browserFrames: FrameScheduler,
  run: Run,
  initialHooks: PlayerHooks,
): PlayerHandle {
  let hooks = initialHooks;
  const stats = new FrameStats();
  const frames = withFrameStats(browserFrames, stats, () => player.state() === 'paused');
  const player: TimelinePlayer = new TimelinePlayer(
    {
      open: openAuroraTimeline,
      frames,
      eventClassifier: {
        isKeyEvent: (event) => keyEventKindOf(event) !== null,
        isCommit: isCommitEvent,
      },
      scenarios: () => hooks.scenarios(),
      pausePredicate: () => hooks.pausePredicate(),
      reducedMotion: () => hooks.reducedMotion(),
      skipsIdleTime: () => hooks.skipsIdleTime(),
      onSliceComputed: () => hooks.onSliceComputed(),
      describeAct: (...args) => hooks.describeAct(...args),
      onNothingAhead: (grain) => hooks.onNothingAhead(grain),
    },
    run,
  );
  return {
    player,
    frames,
    stats,
    reducedMotion: () => hooks.reducedMotion(),
    setHooks: (newHooks) => {
      hooks = newHooks;
    },
  };
}
