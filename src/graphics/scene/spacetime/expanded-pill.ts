import { formatMillis } from '../../../text/time.ts';
import { clamp, contains, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { StreakPill } from './event-marks.ts';
import { describeEventStreak } from './message-text.ts';
import type { SpacetimeLayout } from './spacetime-types.ts';

const streakIdOf = ({ streak }: StreakPill): string => streak.events[0]?.id ?? '';

const PILL_ID_PREFIX = 'pill ';

/** Returns the ID of the streak that a hit target expands, or null if the target is not a pill. */
export const streakIdOfTarget = ({ id }: HitTarget): string | null =>
  id.startsWith(PILL_ID_PREFIX) ? id.slice(PILL_ID_PREFIX.length) : null;

export function hitTestPills(
  layout: SpacetimeLayout,
  pills: readonly StreakPill[],
  px: number,
  py: number,
): HitTarget | null {
  const pill = pills.find(({ box }) => contains(box, { x: px, y: py }));
  if (pill === undefined || px < layout.leftPx) return null;
  const hint =
    layout.options.expandedStreak === streakIdOf(pill) ? 'Click to collapse.' : 'Click to expand.';
  const name = `${describeEventStreak(layout.view, pill.streak.events)} ${hint}`;
  return { id: `${PILL_ID_PREFIX}${streakIdOf(pill)}`, name, entity: null, ...pill.box };
}

const MAX_ROWS = 8;
const ROW_PX = 17;
const PAD_PX = 9;

/** Draws a card next to the expanded pill that lists its events, oldest first. */
export function drawExpandedPill(
  pen: Pen,
  layout: SpacetimeLayout,
  pills: readonly StreakPill[],
): void {
  const pill = pills.find((each) => streakIdOf(each) === layout.options.expandedStreak);
  if (pill === undefined) return;
  const { events } = pill.streak;
  const rows = events
    .slice(0, MAX_ROWS)
    .map(({ atUs, text }) => `${formatMillis(atUs, 3)}  ${text}`);
  if (events.length > MAX_ROWS) rows.push(`and ${events.length - MAX_ROWS} more`);
  const maxWidth = layout.widthPx - layout.leftPx - 2 * PAD_PX - 8;
  const textWidth = Math.min(maxWidth, Math.max(...rows.map((row) => pen.widthOf(row, 'dense'))));
  const [w, h] = [textWidth + 2 * PAD_PX, rows.length * ROW_PX + 2 * PAD_PX - 4];
  const x = clamp(pill.box.x, layout.leftPx + 4, layout.widthPx - w - 4);
  const y = clamp(pill.box.y + pill.box.h + 4, 4, Math.max(4, layout.heightPx - h - 4));
  const { colors } = pen;
  pen.withOwner('opened', 1, () => {
    pen.rect('card', 'frame', rect(x, y, w, h), 6, {
      fill: colors.surface,
      stroke: colors.lineStrong,
      width: 1,
    });
    rows.forEach((row, i) => {
      const textStyle = { face: 'dense', fill: colors.text, maxWidth: textWidth } as const;
      pen.text(`row ${i}`, row, x + PAD_PX, y + PAD_PX + 10 + i * ROW_PX, textStyle);
    });
  });
}
