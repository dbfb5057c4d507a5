import { changesPageOwnership } from '../../analysis/history/fleet/placements.ts';
import { createTimeline } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import {
  changesClusterStatus,
  isCommitEvent,
  keyEventKindOf,
} from '../../sim/aurora/narration/beats.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { FrameStats, measured } from '../clock/frame-stats.ts';
import type { Frames } from '../clock/frames.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { type OpenTimeline, overTimeline } from '../run/run-timeline.ts';
import { type PlayerParts, TimelinePlayer } from './player.ts';

/** What a player asks of the page around it. */
export type Surroundings = Omit<PlayerParts, 'open' | 'frames' | 'grains'>;

/** A run that is played, whatever there is around it. */
export interface Playing {
  readonly player: RunPlayer;
  /** Its frames: for whoever else draws. */
  readonly frames: Frames;
  readonly stats: FrameStats;
  /** Whether pictures should stand still rather than move. */
  reducedMotion(): boolean;
  /** From now on others are asked: the page has grown around it. */
  surround(by: Surroundings): void;
}

/** Nobody asks anything of a run that has just been opened, and the words for what is done in it come later. */
export const ALONE: Surroundings = {
  scenarios: () => [],
  pauseAt: () => null,
  reducedMotion: () => false,
  guided: () => false,
  computed: () => {},
  describeAct: () => 'An earlier action',
  nothingAhead: () => {},
};

const isLandmark = (event: AuroraEvent): boolean =>
  changesClusterStatus(event) || changesPageOwnership(event);

const openAurora: OpenTimeline = (run) =>
  overTimeline(createTimeline(run, isLandmark), buildClusterView);

/** Opens a run and what plays it. */
export function beginPlaying(browser: Frames, run: Run, first: Surroundings): Playing {
  let around = first;
  const stats = new FrameStats();
  const frames = measured(browser, stats, () => player.state() === 'paused');
  const player: TimelinePlayer = new TimelinePlayer(
    {
      open: openAurora,
      frames,
      grains: { isBeat: (event) => keyEventKindOf(event) !== null, isCommit: isCommitEvent },
      scenarios: () => around.scenarios(),
      pauseAt: () => around.pauseAt(),
      reducedMotion: () => around.reducedMotion(),
      guided: () => around.guided(),
      computed: () => around.computed(),
      describeAct: (...done) => around.describeAct(...done),
      nothingAhead: (grain) => around.nothingAhead(grain),
    },
    run,
  );
  return {
    player,
    frames,
    stats,
    reducedMotion: () => around.reducedMotion(),
    surround: (by) => {
      around = by;
    },
  };
}
