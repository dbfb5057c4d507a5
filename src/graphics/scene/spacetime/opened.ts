import { clamp, contains, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { faces } from '../theme/fonts.ts';
import type { Pill } from './marks.ts';
import { describeEventStreak, momentText } from './message-words.ts';
import type { SpacetimePlan } from './seen.ts';

/** How a run of deeds is called. */
const nameOfRun = ({ run }: Pill): string => run.events[0]?.id ?? '';

const PREFIX = 'pill ';

/** The run that a spot unfolds; null when it is no pill. */
export const runAt = ({ id }: HitTarget): string | null =>
  id.startsWith(PREFIX) ? id.slice(PREFIX.length) : null;

/** The pill at a place: pressing it tells its deeds one by one. */
export function pillAt(
  plan: SpacetimePlan,
  pills: readonly Pill[],
  px: number,
  py: number,
): HitTarget | null {
  const pill = pills.find(({ box }) => contains(box, { x: px, y: py }));
  if (pill === undefined || px < plan.leftPx) return null;
  const how = plan.options.opened === nameOfRun(pill) ? 'Click to collapse.' : 'Click to expand.';
  const name = `${describeEventStreak(plan.view, pill.run.events)} ${how}`;
  return { id: `${PREFIX}${nameOfRun(pill)}`, name, entity: null, ...pill.box };
}

const MAX_ROWS = 8;
const ROW_PX = 17;
const PAD_PX = 9;

/** The deeds of the opened run on a card beside its pill, oldest first. */
export function drawOpened(pen: Pen, plan: SpacetimePlan, pills: readonly Pill[]): void {
  const pill = pills.find((each) => nameOfRun(each) === plan.options.opened);
  if (pill === undefined) return;
  const { events } = pill.run;
  const rows = events.slice(0, MAX_ROWS).map(({ atUs, text }) => `${momentText(atUs)}  ${text}`);
  if (events.length > MAX_ROWS) rows.push(`and ${events.length - MAX_ROWS} more`);
  const maxWidth = plan.widthPx - plan.leftPx - 2 * PAD_PX - 8;
  const wide = Math.min(
    maxWidth,
    Math.max(...rows.map((row) => pen.measure(row, faces.dense.font))),
  );
  const [w, h] = [wide + 2 * PAD_PX, rows.length * ROW_PX + 2 * PAD_PX - 4];
  const x = clamp(pill.box.x, plan.leftPx + 4, plan.widthPx - w - 4);
  const y = clamp(pill.box.y + pill.box.h + 4, 4, Math.max(4, plan.heightPx - h - 4));
  const { colors } = pen;
  pen.for('opened', 1, () => {
    pen.rect('card', 'frame', rect(x, y, w, h), 6, {
      fill: colors.surface,
      stroke: colors.lineStrong,
      width: 1,
    });
    rows.forEach((row, i) => {
      const how = { face: 'dense', fill: colors.text, maxWidth: wide } as const;
      pen.text(`row ${i}`, row, x + PAD_PX, y + PAD_PX + 10 + i * ROW_PX, how);
    });
  });
}
