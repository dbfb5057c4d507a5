/** Says what the marks of the reader's word mean: above their column, and below the nodes. */
import type { ClusterModel, Wordings } from '../../../../analysis/cluster/model.ts';
import type { WordModel } from '../../../../analysis/cluster/value-model.ts';
import { describeFate } from '../../../../analysis/wording/fate.ts';
import { quoteWord } from '../../../../text/word.ts';
import { bottom, right } from '../../drawing/geometry.ts';
import { baselineAt, font, type Pen } from '../../drawing/pen.ts';
import { type Axis, boundaryX } from '../columns/axis.ts';
import { type Headings, storageTitle } from '../columns/headings.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { tagWidth } from '../marks.ts';
import { elapsedBox } from '../services.ts';
import { badgeBox, drawBadge, drawPill, wordState } from './mark.ts';

/** Returns the names of the word's row and of the row in the logs and pages, if the picture has a line for them. */
export function rowNamesOf({ row, log }: ClusterModel, word: WordModel) {
  if (!row || row.isOneOfMany || log.hasAxis || log.spans) return null;
  return { own: word.rowName, other: `another row: ${row.name}` };
}

type RowNames = ReturnType<typeof rowNamesOf>;

/** A bracket above the logs and the pages says that their values are not the word's successors. */
function drawRowNames(pen: Pen, names: NonNullable<RowNames>, x: number, layout: ClusterLayout) {
  const { bands, columns } = layout;
  const { page, memory } = columns;
  const style = { face: font(12), fill: pen.colors.muted, align: 'center' } as const;
  const left = Math.max(
    page?.x ?? columns.left + 2,
    x + pen.widthOf(names.own, style.face) / 2 + 10,
  );
  const [end, y] = [memory ? memory.x + memory.w : columns.right, bands.y - 28];
  const baseline = baselineAt(y, style.face);
  const text = pen.fit([names.other], style.face, end - left - 32);
  if (!text) return;
  pen.text('own-row', names.own, x, baseline, style);
  const middle = (left + end) / 2;
  const halfPx = pen.text('other-row', text, middle, baseline, style) / 2 + 6;
  const line = { stroke: pen.colors.lineStrong, width: 1 };
  pen.poly('bracket-start', 'ruler', [left, y + 5, left, y, middle - halfPx, y], line);
  pen.poly('bracket-end', 'ruler', [middle + halfPx, y, end, y, end, y + 5], line);
}

export function drawWordHeading(
  pen: Pen,
  headings: Headings,
  names: RowNames,
  layout: ClusterLayout,
): void {
  const { wordColumn, bands, columns, hasUpperLine } = layout;
  if (!wordColumn) return;
  const [text, face] = ['your word', font(13, 600)];
  const w = pen.widthOf(text, face);
  const centered = wordColumn.x + (wordColumn.w - w) / 2;
  const x = Math.max(centered, storageTitle(pen, headings, layout).endX + 8);
  const style = { face, fill: pen.colors.ackText };
  if (x + w > (columns.page ? columns.page.x - 4 : columns.left + (headings.hasAxis ? -36 : 24))) {
    if (hasUpperLine) pen.text('heading', text, centered, bands.y - 24, style);
    return;
  }
  pen.text('heading', text, x, bands.y - 8, style);
  if (names && hasUpperLine) drawRowNames(pen, names, x + w / 2, layout);
}

/** The mark that the key explains, or null if the picture has none. */
export type KeySample = 'pill' | 'badge' | null;

function keyWordings(word: WordModel, sample: KeySample): Wordings {
  const { text, rowName, rowId, group, fate, isKept, isOverwritten, holders } = word;
  const quoted = quoteWord(text);
  if (isOverwritten)
    return [
      `Your ${quoted} is gone, because ${rowName} was changed or deleted.`,
      `Your ${quoted} is gone: its row changed`,
      'word gone',
    ];
  const { predicate, label } = describeFate(fate);
  if (!isKept || holders.length === 0)
    return [`Your ${quoted} ${predicate}.`, `${quoted}: ${label}`, `word ${label}`, 'your word'];
  if (!sample) return [`Your ${quoted} is in group ${group}.`, `your word: group ${group}`];
  const ownRow = `its own row, ${rowName}`;
  return sample === 'pill'
    ? [
        `Your word has ${ownRow}, which the workload leaves alone.`,
        `Your word has ${ownRow}.`,
        `your row: ${rowName}`,
        `your row: ${rowId}`,
      ]
    : [
        `holds your word ${quoted}. It has ${ownRow}, which the workload leaves alone.`,
        `holds your ${quoted}, in ${ownRow}`,
        `holds your ${quoted}, in its own row`,
        `holds your word, in its own row`,
        `holds your ${quoted}`,
        'your word',
      ];
}

/** The width of the stopwatch's icon and of its longest reading. */
const STOPWATCH_PX = { narrow: 96, wide: 106 };

/** What else stands on the line below the zones. */
export const footerOf = (model: ClusterModel, layout: ClusterLayout, axis: Axis) => ({
  services: model.services,
  hasLeftLabel: !!(model.omitted ?? model.wayBack),
  stopwatch: elapsedBox(model, layout),
  since: model.elapsed?.since,
  markers: model.log.markers.map(({ lsn, wordings: [text = ''] }) => ({
    x: boundaryX(axis, layout, lsn),
    text,
  })),
});

type Footer = ReturnType<typeof footerOf>;

/** Returns the two ends of what the other labels leave free. */
function freeSpan(pen: Pen, footer: Footer, layout: ClusterLayout): readonly [number, number] {
  const { services, hasLeftLabel, stopwatch, since, markers } = footer;
  const { bands, nodeX, isNarrow } = layout;
  const starts = [hasLeftLabel ? nodeX : bands.x];
  const ends = [right(bands), ...markers.map(({ x, text }) => x - tagWidth(pen, text) - 4)];
  if (stopwatch) {
    const wordsPx = pen.widthOf(`${since} (simulated)`, font(12));
    const px = STOPWATCH_PX[isNarrow ? 'narrow' : 'wide'] + wordsPx;
    starts.push(stopwatch.x + Math.min(stopwatch.w + 8, px));
  }
  for (const { id, wordings } of services) {
    const [box, face] = [layout.services.get(id), font(13, 600)];
    if (!box) continue;
    const px = 32 + pen.widthOf(pen.fit(wordings, face, box.w - 24), face);
    if (id === 'S3') ends.push(right(box) - px);
    else starts.push(box.x + px);
  }
  return [Math.max(...starts), Math.min(...ends)];
}

const SAMPLE_PX = { badge: 20, pill: 26 };

export function drawWordKey(
  pen: Pen,
  word: WordModel,
  footer: Footer,
  layout: ClusterLayout,
  sample: KeySample,
): void {
  const { bands, nodeX, isNarrow } = layout;
  const [start, end] = freeSpan(pen, footer, layout);
  const face = font(isNarrow ? 12 : 13);
  const samplePx = sample ? SAMPLE_PX[sample] : 0;
  const wordings = keyWordings(word, sample);
  // The tags of the logs' lines come and go, and the key must not change with them.
  const stable = footer.markers.length > 0 ? wordings.slice(-2) : wordings;
  const text = pen.fit(stable, face, end - start - samplePx);
  if (!text) return;
  const w = samplePx + pen.widthOf(text, face);
  const x =
    footer.markers.length > 0 && isNarrow ? start : Math.max(start, Math.min(nodeX, end - w));
  const y = bottom(bands) + 14;
  // A callout hides the whole of a tag that it touches, so the sample never stands without its text.
  pen.rect('key.tag', 'mark', { x, y: y - 7, w, h: 14 }, 0, {});
  if (sample === 'badge')
    drawBadge(pen, 'key.tag-sample', wordState(word), badgeBox({ x: x + 8, y }, 7));
  if (sample === 'pill')
    drawPill(pen, 'key.tag-sample', '', wordState(word), { x, y: y - 5.5, w: 20, h: 11 });
  pen.label('key.tag-text', text, x + samplePx, y, { face });
}
