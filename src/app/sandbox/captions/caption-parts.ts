import type {
  ConditionCaption,
  Diagnosed,
} from '../../../lessons/captions/cluster/caption-parts.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import type { Aftermath } from '../healing/aftermath.ts';
import type { HealingPhase } from '../healing/healing-phase.ts';

/** The text below the first screen's picture. */
export interface Caption extends ConditionCaption {
  /** A suggestion of what to kill, restart or reconnect next. It is shown after a power icon. */
  readonly prompt?: string;
  /** A sentence of the detail that qualifies a figure, so that nothing near it repeats it. */
  readonly caveat?: string | undefined;
  /** The sentence of the detail that answers the latest act, if something graver has the headline. */
  readonly minorAnswer?: string | undefined;
}

export interface CaptionContext extends Diagnosed {
  /** The protection group in the picture. */
  readonly group: GroupView;
  readonly interventions: readonly Intervention[];
  /** Without it, one caption covers all phases of a recovery or a catch-up. */
  readonly healing?: HealingPhase | null;
  readonly aftermath?: Aftermath | null;
  readonly breaksRules?: boolean;
  /** If true, prompts say "Tap" instead of "Click". */
  readonly isTouch?: boolean;
  /** True if the screen has the field for the reader's word, and leads into the story. */
  readonly isHome?: boolean;
  /** Replaces the usual welcome, whose six nodes would pass for the whole of a large cluster. */
  welcome?(): Caption | undefined;
}
