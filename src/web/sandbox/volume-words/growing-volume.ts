/** Grows the volume on the first screen, and holds the growth and its result on screen. */
import {
  growActs,
  growthSpan,
  readGrowth,
  spaceOut,
} from '../../../analysis/cluster/volume/growth.ts';
import type { PacedPhase, RunPlayer } from '../../../app/run/run-player.ts';
import {
  GROW_LABEL,
  GROWING_DETAIL,
  growingLine,
  grownCaption,
} from '../../../lessons/kit/growth-captions.ts';
import { GROW_SPACING_US } from '../../../scenario/acts/spaced-growth.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import type { CaptionLink } from '../caption-box.ts';
import type { Offer } from '../captions/choose-caption.ts';
import type { SandboxState } from '../sandbox-state.ts';

/** After the growth, its picture stays for this much of the run, and its caption for longer. */
const RESULT_US = { picture: millis(10), caption: seconds(1) };
const RESULT_SECONDS = 6;

/** Returns the end of the latest growth, and the time since then, which is negative while it lasts. */
function findEnd(player: RunPlayer) {
  const now = player.position();
  const span = growthSpan(player.run().interventions, now);
  // A single group has the plain answer of any act.
  return span && span.count > 1 ? { endUs: span.endUs, sinceUs: now.timeUs - span.endUs } : null;
}

/** A time-lapse of a second per group, since the writes between two groups would take minutes. */
export function growthPhase(player: RunPlayer): PacedPhase | null {
  const end = findEnd(player);
  if (!end || end.sinceUs >= RESULT_US.picture) return null;
  const isGrowing = end.sinceUs < 0;
  const untilUs = end.endUs + (isGrowing ? 0 : RESULT_US.picture);
  return {
    key: isGrowing ? 'growing' : 'grown',
    seconds: isGrowing ? -end.sinceUs / GROW_SPACING_US : RESULT_SECONDS,
    ...(isGrowing && { earliestEndUs: untilUs }),
    timeoutUs: seconds(1),
    needsRequest: false,
    watchForEnd: () => (event) => event.timeUs >= untilUs,
  };
}

export function growthOffer(player: RunPlayer): Offer {
  const [end, { interventions, scenario }] = [findEnd(player), player.run()];
  if (!end || end.sinceUs >= RESULT_US.caption) return null;
  const growth = readGrowth(interventions, player.position(), (from, to) =>
    player.events(from, to),
  );
  if (!growth) return null;
  const caption =
    end.sinceUs < 0
      ? {
          ...growingLine(growth.firstGroup, growth.requestedCount),
          detail: GROWING_DETAIL,
        }
      : grownCaption(growth, scenario.config.maxGroups);
  const isDrawn = end.sinceUs < RESULT_US.picture;
  return {
    rank: 'consequence',
    caption: isDrawn ? { ...caption, facts: ['growing'] } : { ...caption, subject: undefined },
    yieldsTo: ['trouble'],
  };
}

export function growLinks(player: RunPlayer, state: SandboxState): readonly CaptionLink[] {
  const { view, diagnosis } = state;
  const isBusy = !!view.control.growing || (findEnd(player)?.sinceUs ?? 0) < 0;
  const acts = growActs(player.run(), view);
  if (isBusy || diagnosis.conditions.length > 0 || acts.length === 0) return [];
  const grow = (): void => {
    const now = player.position();
    player.interveneAll(spaceOut(acts, now), endOfInstant(now.timeUs));
    player.play();
  };
  return [[GROW_LABEL, grow]];
}
