/** Draws an excerpt's heading and its outages, and turns its notes into labels. */
import type { Excerpt } from '../../../../analysis/excerpt/excerpt.ts';
import { rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import type { SpacetimeLayout } from '../spacetime-types.ts';
import type { LaneLabel } from './place-labels.ts';

const ROW_PX = 20;

const stopsOf = (excerpt: Excerpt | undefined) =>
  excerpt?.notes.filter(({ kind }) => kind === 'stop') ?? [];

/** Returns the height above the lanes. In a narrow picture, the reader's word has a row of its own. */
export function headingHeightPx(excerpt: Excerpt | undefined, narrow: boolean): number {
  if (!excerpt) return 0;
  const extraRows = [narrow && excerpt.wordTexts.length > 0, stopsOf(excerpt).length > 0];
  return ROW_PX * (1 + extraRows.filter(Boolean).length) + (narrow ? 2 : 10);
}

export function drawHeading(pen: Pen, { options, narrow, widthPx, view }: SpacetimeLayout): void {
  if (!options.excerpt) return;
  const { title, group, wordTexts } = options.excerpt;
  const [x, y] = narrow ? [8, 15] : [24, 20];
  const fill = pen.colors.text;
  const fullPx = widthPx - 2 * x;
  const heading = view.groups.length > 1 ? `${title} · group ${group}` : title;
  const titlePx = pen.text('title', heading, x, y, { face: 'title', fill, maxWidth: fullPx });
  const maxWidth = narrow ? fullPx : fullPx - titlePx - x;
  const text = pen.pickFittingText(wordTexts, 'name', maxWidth);
  const style = { face: 'name', fill, maxWidth } as const;
  if (narrow) pen.text('word', text, x, y + ROW_PX - 2, style);
  else pen.text('word', text, widthPx - x, y, { ...style, align: 'right' });
}

/** Draws each time in which writes stopped as a bar above the client's lane. */
export function drawStops(pen: Pen, layout: SpacetimeLayout): void {
  const { options, narrow, leftPx, widthPx, xOf } = layout;
  const { failStroke, failText } = pen.colors;
  const y = headingHeightPx(options.excerpt, narrow) - ROW_PX;
  for (const { atUs, untilUs = atUs, texts } of stopsOf(options.excerpt)) {
    const x = Math.max(leftPx, xOf(atUs));
    const w = Math.min(widthPx, xOf(untilUs)) - x;
    if (w <= 0) continue;
    pen.rect(`stop ${atUs}`, 'state', rect(x, y, w, ROW_PX - 1), 3, { fill: failStroke }, 0.14);
    const style = { face: 'name', fill: failText, align: 'center', maxWidth: w } as const;
    pen.text(`stop text ${atUs}`, pen.pickFittingText(texts, 'name', w), x + w / 2, y + 14, style);
  }
}

export function noteLabels(
  colors: SceneColors,
  { options, lanes, xOf }: SpacetimeLayout,
): readonly LaneLabel[] {
  const fills = { plain: colors.text, good: colors.ackText, bad: colors.failText };
  return (options.excerpt?.notes ?? []).flatMap((note, index) => {
    const { kind, actor, atUs, untilUs = atUs, texts, tone } = note;
    const lane = lanes.forActor(actor);
    if (kind === 'stop' || !lane || lane.kind === 'others') return [];
    const place = { x: xOf(atUs), untilX: xOf(untilUs), y: lane.y };
    return { id: `${kind} ${index}`, texts, fill: fills[tone], isBold: kind !== 'state', ...place };
  });
}
