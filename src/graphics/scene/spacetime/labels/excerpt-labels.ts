/** Draws the heading and an excerpt's outages, and turns its notes into labels. */
import type { Excerpt } from '../../../../analysis/spacetime/excerpt/excerpt.ts';
import { rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import type { SpacetimeDisplayOptions, SpacetimeLayout } from '../spacetime-types.ts';
import type { LaneLabel } from './place-labels.ts';

const ROW_PX = 20;
/** The part of the heading that an outage can take beside the reader's word. */
const STOP_SHARE = 0.6;

const stopsOf = (excerpt: Excerpt | undefined) =>
  excerpt?.notes.filter(({ kind }) => kind === 'stop') ?? [];

export const recapLines = ({ recap }: SpacetimeDisplayOptions) =>
  recap ? [recap.stopTexts, recap.wordTexts].filter(({ length }) => length > 0) : [];

/** Returns the height above the lanes. In a narrow picture, the reader's word has a row of its own. */
export function headingHeightPx(options: SpacetimeDisplayOptions, narrow: boolean): number {
  const { excerpt } = options;
  const { length } = recapLines(options);
  if (!excerpt) return narrow ? ROW_PX * length : Math.min(1, length) * (ROW_PX + 10);
  const extraRows = [narrow && excerpt.wordTexts.length > 0, stopsOf(excerpt).length > 0];
  return ROW_PX * (1 + extraRows.filter(Boolean).length) + (narrow ? 2 : 10);
}

/** Draws an excerpt's title, or else the latest outage, and returns its width. */
function drawTitle(
  pen: Pen,
  { options: { excerpt, recap }, narrow, widthPx, view }: SpacetimeLayout,
  x: number,
  y: number,
): number {
  const fullPx = widthPx - 2 * x;
  if (excerpt) {
    const heading = excerpt.title + (view.groups.length > 1 ? ` · group ${excerpt.group}` : '');
    return pen.text('title', heading, x, y, {
      face: 'title',
      fill: pen.colors.text,
      maxWidth: fullPx,
    });
  }
  if (!recap?.stopTexts.length) return 0;
  const maxWidth = fullPx * (narrow || recap.wordTexts.length === 0 ? 1 : STOP_SHARE);
  return pen.text('title', recap.stopTexts, x, y, {
    face: 'name',
    fill: pen.colors.failText,
    maxWidth,
  });
}

export function drawHeading(pen: Pen, layout: SpacetimeLayout): void {
  const { options, narrow, widthPx } = layout;
  const [x, y] = narrow ? [8, 15] : [24, 20];
  const titlePx = drawTitle(pen, layout, x, y);
  const texts = (options.excerpt ?? options.recap)?.wordTexts;
  if (!texts?.length) return;
  const maxWidth = widthPx - 2 * x - (narrow ? 0 : titlePx + x);
  const text = pen.pickFittingText(texts, 'name', maxWidth);
  const style = { face: 'name', fill: pen.colors.text, maxWidth } as const;
  if (narrow) pen.text('word', text, x, titlePx > 0 ? y + ROW_PX - 2 : y, style);
  else pen.text('word', text, widthPx - x, y, { ...style, align: 'right' });
}

/** Draws each time in which writes stopped as a bar above the client's lane. */
export function drawStops(pen: Pen, layout: SpacetimeLayout): void {
  const { options, narrow, leftPx, widthPx, xOf } = layout;
  const { failStroke, failText } = pen.colors;
  const y = headingHeightPx(options, narrow) - ROW_PX;
  for (const { atUs, untilUs = atUs, texts } of stopsOf(options.excerpt)) {
    const x = Math.max(leftPx, xOf(atUs));
    const w = Math.min(widthPx, xOf(untilUs)) - x;
    if (w <= 0) continue;
    pen.rect(`stop ${atUs}`, 'state', rect(x, y, w, ROW_PX - 1), 3, {
      fill: failStroke,
      alpha: 0.14,
    });
    const style = { face: 'name', fill: failText, align: 'center', maxWidth: w } as const;
    pen.text(`stop text ${atUs}`, texts, x + w / 2, y + 14, style);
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
