import type { ClusterModel } from '../../analysis/cluster/model.ts';
import type { ClusterOptions, ClusterSource } from '../../analysis/cluster/options.ts';
import type { StoryPlace } from '../../lessons/course/story-place.ts';
import { hasManyNodes, isDownOrDestroyed } from '../../status/components/nodes.ts';
import type { StepAction, StepPlace } from '../stepper/step-place.ts';
import type { Caption } from './sandbox-caption.ts';

/** The state of the header and the bar while the user steps. */
export interface StepControls extends StepPlace {
  /** A write is the story's first part. */
  readonly story: StoryPlace | null;
  readonly section?: string;
  readonly title: string;
  readonly action: StepAction['kind'];
  readonly canGoBack: boolean;
  /** Set in a replay. Its main button plays and pauses, and `label` names the button beside it. */
  readonly playback?: 'Play' | 'Pause';
  /** True for a statement that the user typed. */
  readonly isTyped: boolean;
  /** True once the write has lost its writer. The strip then takes the place of the write's track. */
  readonly followsFailover?: boolean;
  /** Null if the main button is the way out. */
  readonly exitLabel: string | null;
}

/** A link shown below the caption's text. */
export type CaptionLink = readonly [label: string, onClick: () => void];

/** The page supplies the label and the action of a link that is only named. */
type ScreenLink = 'read again' | 'undo' | 'questions' | 'backup' | 'second replica' | CaptionLink;

/** Everything that the sandbox shows, as plain data. */
export interface SandboxScreen {
  readonly moment: ClusterSource;
  readonly model: ClusterModel;
  readonly caption: Caption;
  /** The links at the end of the caption, in order. */
  readonly links: readonly ScreenLink[];
  /** Null unless the user is stepping. */
  readonly steps: StepControls | null;
  readonly options: ClusterOptions;
  /** True if the caption reports nothing that is going on, so an opened machine's can replace it. */
  readonly isQuiet?: boolean;
  /** True if the caption sums up the run, or compares it with the run that has every action. */
  readonly isSummary?: boolean;
  /** True if the main button is “Watch it happen”. */
  readonly offersReplay?: boolean;
  /** Set if the main button skips a wait of a failover. */
  readonly skipWait?: (() => void) | undefined;
  /** The reader's word, if the offered read is of its row. */
  readonly word?: string | undefined;
  /** The replica that has just been added, which gets the offered read. */
  readonly readsFrom?: string;
  /** True if that read is the main button. */
  readonly offersReadBack?: boolean;
  /** In a replay, the key of the account's current entry. It is empty before the first one. */
  readonly replayEntry?: string;
  /** What the picture emphasizes now. Without it, the picture is in full color. */
  readonly subject: Caption['subject'];
}

/** A screen before its picture is derived. */
export interface ScreenContent extends Omit<SandboxScreen, 'model' | 'subject'> {
  /** True once the caption's point has been shown, so that the picture returns to full color. */
  readonly isSettled?: boolean;
}

/** True if the picture shows a storage node or an instance that is out of service. */
export const hasFailure = ({ view, group }: Pick<ClusterSource, 'view' | 'group'>): boolean =>
  (hasManyNodes(view) ? view.groups : [group]).some(({ healthy, copies }) => healthy < copies) ||
  view.instances.some((each) => isDownOrDestroyed(each) || each.isolated);

/** While the user steps, the write quorum can be changed only where the picture counts acks. */
export const offersQuorum = ({ steps, replayEntry, model: { count } }: SandboxScreen): boolean =>
  !steps || (replayEntry === undefined && !steps.isTyped && !!count && count.unit !== 'replies');
