/** Grows the volume on the first screen, and holds the growth and its result on screen. */
import { growAct, growthSpan, readGrowth } from '../../../analysis/cluster/volume/growth.ts';
import {
  GROW_LABEL,
  GROWING_DETAIL,
  growingLine,
  grownCaption,
} from '../../../lessons/kit/growth-captions.ts';
import { GROW_SPACING_US } from '../../../sim/aurora/control/control-growth.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import type { PacedPhase, RunPlayer } from '../../run/run-player.ts';
import type { Offer } from '../captions/choose-caption.ts';
import type { CaptionLink } from '../sandbox-screen.ts';

/** After the growth, its picture stays for this much of the run, and its caption for longer. */
const RESULT_US = { picture: millis(10), caption: seconds(1) };
const RESULT_SECONDS = 6;

/** Returns the latest growth, and the time since its end, which is negative while it lasts. */
function findEnd(player: RunPlayer) {
  const now = player.position();
  const span = growthSpan(player.run(), now, player.view());
  // A single group has the plain answer of any act.
  return span && span.count > 1 ? { ...span, sinceUs: now.timeUs - span.endUs } : null;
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

/** If a later action has the headline, its detail says that the growth goes on. */
export function growthOffers(player: RunPlayer): readonly Offer[] {
  const end = findEnd(player);
  if (!end || end.sinceUs >= RESULT_US.caption) return [];
  const growth = readGrowth(end, player.position(), (from, to) => player.events(from, to));
  if (!growth) return [];
  const [isGrowing, isDrawn] = [end.sinceUs < 0, end.sinceUs < RESULT_US.picture];
  const caption = isGrowing
    ? {
        ...growingLine(growth.firstGroup, growth.requestedCount, player.view()),
        detail: GROWING_DETAIL,
      }
    : grownCaption(growth, player.run().scenario.config.maxGroups);
  return [
    !(isGrowing && end.hasLaterAct) && {
      rank: 'consequence',
      caption: isDrawn ? { ...caption, facts: ['growing'] } : { ...caption, subject: undefined },
      yieldsTo: ['trouble'],
    },
    isDrawn &&
      end.hasLaterAct && {
        text: isGrowing ? 'The volume keeps growing.' : 'The volume has finished growing.',
        facts: ['growing'],
        yieldsTo: ['growing'],
      },
  ];
}

export function growLinks(player: RunPlayer): readonly CaptionLink[] {
  const act = growAct(player.run(), player.view());
  if (!act || (findEnd(player)?.sinceUs ?? 0) < 0) return [];
  const grow = (): void => {
    player.executeAct(act);
    player.play();
  };
  return [[GROW_LABEL, grow]];
}
