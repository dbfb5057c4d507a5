/** Draws a row of the fitted log: one labeled block for each run of records. */

import type { Wordings } from '../../../analysis/cluster/model.ts';
import type { CopyRun, LogStretch } from '../../../analysis/log/model.ts';
import { formatRecordCount } from '../../../analysis/wording/record-count.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import { truncateAround } from '../cluster/values/truncate.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, clamp, rect, right } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import { type Block, blockStyle, drawBlock } from './blocks.ts';
import { type LogLayout, lsnX } from './log-layout.ts';

export function blockOf({ state }: CopyRun, { status, own, kind }: LogStretch): Block {
  if (state !== 'stored') return state === 'lost' ? 'missed' : state;
  if (status === 'pending') return 'pending';
  return own ? 'own' : kind === 'older' ? 'older' : 'durable';
}

function storedWordings({ count, hasMore }: CopyRun, { waitUs, status }: LogStretch) {
  if (hasMore) return ['older records', 'older'];
  const [records, number] = [formatCount(count, 'record'), formatNumber(count)];
  if (waitUs === 0) return [records, number];
  const verb = status === 'pending' ? 'waiting' : 'waited';
  return [`${records} ${verb}`, `${number} ${verb}`, verb, number];
}

function wordingsOf(run: CopyRun, stretch: LogStretch): readonly string[] {
  const { state, count, isMixed } = run;
  const [records, number] = [
    formatRecordCount(run),
    `${formatNumber(count)}${run.hasMore ? '+' : ''}`,
  ];
  if (state === 'lost') return ['lost with its disk', 'lost'];
  if (state === 'arriving') return ['on its way'];
  if (state === 'stored') return storedWordings(run, stretch);
  const short = count > 0 ? [`${state} ${number}`, number] : [state];
  if (isMixed) return [`${state} ${count > 0 ? number : 'some'} of these`, ...short];
  return state === 'fetched'
    ? [`fetched ${records} from peers`, ...short]
    : [`${state} ${records}`, ...short];
}

function drawRun(pen: Pen, run: CopyRun, stretch: LogStretch, box: Rect): void {
  const [name, block] = [`${run.state}-${stretch.first}`, blockOf(run, stretch)];
  // A block that is only partly missed or fetched must not look as if all of it were.
  const isPartial = run.isMixed && run.state !== 'stored';
  const base = isPartial ? blockOf({ ...run, state: 'stored' }, stretch) : block;
  drawBlock(pen, name, base, box);
  if (isPartial) drawBlock(pen, `${name}-part`, block, { ...box, y: box.y + box.h - 3, h: 4 });
  const word = block === 'missed' || block === 'arriving' ? undefined : stretch.label;
  // In a narrow block, the quotation marks go before any letter does, unless the text is 'NULL'.
  const wordings = word
    ? [word, word.replace(/^“(?!NULL”)(.*)”$/s, '$1')]
    : wordingsOf(run, stretch);
  pen.truncate = truncateAround(stretch.own?.change);
  drawLabel(pen, name, wordings, box, blockStyle(pen.colors, base)[1], !!word);
}

export function drawRuns(pen: Pen, layout: LogLayout, row: number): void {
  const { stretches, runs, rows, xOf, isPhone } = layout;
  const place = rows[row];
  if (!place) return;
  const h = clamp(Math.round(place.box.h * 0.44), Math.min(18, place.box.h - 2), 34);
  for (const run of runs[row] ?? []) {
    const stretch = stretches[run.from];
    if (!stretch) continue;
    const [x, w] = [xOf(run.from), xOf(run.to + 1) - xOf(run.from)];
    const gapPx = Math.min(isPhone ? 1.5 : 4, w / 8);
    const box = rect(x + gapPx, place.logY - h / 2, w - 2 * gapPx, h);
    drawRun(pen, run, stretch, box);
  }
}

function drawLabel(
  pen: Pen,
  name: string,
  wordings: Wordings,
  box: Rect,
  fill: string,
  mayTruncate: boolean,
): void {
  if (box.h < 11) return;
  const [face, { x, y }] = [font(box.h < 24 ? 12 : 13, 600), center(box)];
  const limit = mayTruncate ? { maxWidth: box.w - 3 } : { fitWidth: box.w - 3 };
  pen.label(`${name}-label`, wordings, x, y, { face, fill, align: 'center', ...limit });
}

/** Among single records, says above each run what the copy has missed or fetched. */
export function drawRunLabels(pen: Pen, layout: LogLayout, row: number): void {
  const { stretches, runs, rows, left } = layout;
  const place = rows[row];
  if (!place || place.box.h < place.record.h + 26) return;
  const [face, y] = [font(12, 600), place.logY - place.record.h / 2 - 2];
  const fills: Partial<Record<CopyRun['state'], string>> = {
    missed: pen.colors.failText,
    fetched: pen.colors.gossipText,
  };
  let freeX = left;
  for (const run of runs[row] ?? []) {
    const fill = fills[run.state];
    const [first, last] = [stretches[run.from], stretches[run.to]];
    if (!first || !last || run.isMixed || !fill) continue;
    const x = lsnX(layout, first.first - 1);
    if (x < freeX || x === lsnX(layout, last.last)) continue;
    const style = { face, fill, fitWidth: right(place.box) - x - 6 };
    const name = `${run.state}-${first.first}-label`;
    freeX = x + 8 + pen.text(name, wordingsOf(run, first), x + 4, y, style);
  }
}
