/** Animates a reconstruction: the stored page is copied to memory, and each record travels to its row. */
import { interpolateNumber } from 'd3-interpolate';
import { pathRound } from 'd3-path';
import type { OpenedPage } from '../../../../analysis/cluster/interior-model.ts';
import { bottom, center, clamp, rect } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { FrameDisplay } from '../display.ts';
import { drawRecordMark, redoPen } from '../marks.ts';
import { drawValueRecord } from '../values/word.ts';
import type { InteriorFrame } from './frame.ts';
import { drawChainMotion } from './page-chain.ts';
import type { Link, PageLayout } from './page-layout.ts';
import { drawSheet, Labels } from './parts.ts';

/** Draws a ribbon from the top of a record to its row. `progress` is the fraction that it covers. */
export function drawRibbon(pen: Pen, { logY, markH }: PageLayout, link: Link, progress = 1): void {
  const { lsn, x, row, isDurable } = link;
  if (!row) return;
  const [half, top] = [markH / 4, logY - markH / 2];
  const [rise, run] = [top - bottom(row), row.x - x - half];
  const length = progress * (rise + run);
  const path = pathRound(1);
  path.moveTo(x - half, top);
  if (length <= rise) path.rect(x - half, top - length, 2 * half, length);
  else {
    const tipX = x + half + (length - rise);
    const bend = Math.min(8, rise, length - rise);
    path.arcTo(x - half, row.y, tipX, row.y, Math.min(row.h, 2 * half + bend));
    path.lineTo(tipX, row.y);
    path.lineTo(tipX, bottom(row));
    path.arcTo(x + half, bottom(row), x + half, top, bend);
    path.lineTo(x + half, top);
  }
  const style = { fill: redoPen(pen, isDurable).colors.redo, alpha: 0.28 };
  pen.path(`ribbon-${lsn}`, 'tail', `${path}Z`, [0, 0, 1], style);
}

/** Draws a copy of the record at the tip of its ribbon. The record itself stays in the log. */
function drawCarriedRecord(pen: Pen, layout: PageLayout, link: Link, progress: number): void {
  const { x, row, value } = link;
  if (!row) return;
  const { logY, wordW } = layout;
  const [rise, run] = [logY - center(row).y, center(row).x - x];
  const length = progress * (rise + run);
  const at = rect(x + Math.max(0, length - rise), logY - Math.min(length, rise), wordW, row.h + 2);
  if (value === undefined) drawRecordMark(pen, 'carried', 'pending', { ...at, w: at.h / 2 });
  else drawValueRecord(pen, 'carried', 'pending', value, at);
}

export function drawReconstruction(
  pen: Pen,
  { shownUs, reducedMotion, isPlaying }: FrameDisplay,
  { applying, loading, stored, pinnedLineId }: OpenedPage,
  layout: PageLayout,
  frame: InteriorFrame,
): void {
  const span = loading ?? applying;
  if (!span || reducedMotion || shownUs <= span.fromUs) return;
  const progress = clamp((shownUs - span.fromUs) / (span.toUs - span.fromUs), 0, 1);
  if (applying && layout.chain) {
    drawChainMotion(pen, layout.chain, progress);
    return;
  }
  const link = layout.links.find(({ lsn }) => lsn === applying?.lsn);
  if (link) drawRibbon(pen, layout, link, progress);
  // In a paused picture, the moving parts would hide labels.
  if (!isPlaying) return;
  if (link) drawCarriedRecord(redoPen(pen, link.isDurable), layout, link, progress);
  if (!loading) return;
  const [from, to] = [layout.stored.box, layout.built.box];
  const sheet = { ...layout.built, box: { ...to, x: interpolateNumber(from.x, to.x)(progress) } };
  const style = { title: ['copy'], stroke: pen.colors.pageText, pinnedId: pinnedLineId };
  drawSheet(pen, new Labels(pen, frame), 'loading', sheet, stored, style);
}
