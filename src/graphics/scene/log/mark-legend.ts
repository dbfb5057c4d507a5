/** A legend of the marks in a model's logs, for a screen that has no other place to explain them. */
import { sum } from 'd3-array';
import type { ClusterModel, RecordMark } from '../../../analysis/cluster/model.ts';
import { type DrawnMark, drawMtrEnd, drawRecordMark, drawSclMark } from '../cluster/marks.ts';
import type { DisplayItem, Rect } from '../drawing/display-list.ts';
import { center, rect, rectAround } from '../drawing/geometry.ts';
import type { LegendEntry } from '../drawing/legend.ts';
import { font, Pen } from '../drawing/pen.ts';
import type { Viewport } from '../drawing/picture.ts';
import { sceneColors } from '../theme/scene-colors.ts';

export type KeyEntry = Pick<LegendEntry, 'name'> & Partial<Pick<LegendEntry, 'draw'>>;

const MARK_NAMES: readonly (readonly [RecordMark, string])[] = [
  ['pending', 'redo record'],
  ['durable', 'durable'],
  ['beyond gap', 'after a gap'],
  ['copied', 'copied by recovery'],
  ['annulled', 'annulled'],
  ['missing', 'missing'],
];
const SYMBOL_PX = 16;
const LINE_PX = 18;

export const recordKey = (mark: DrawnMark, name: string, w: number, h: number): KeyEntry => ({
  name,
  draw: (pen, { x, y }) => drawRecordMark(pen, 'mark', mark, rect(x, y, w, h)),
});

export const hatchKey = (name: string, h: number, r: number): KeyEntry => ({
  name,
  draw: (pen, at) => pen.hatch('mark', rectAround(at, 14, h), r, pen.colors.fail, 0.6, 4),
});

export const sclKey = (name: string): KeyEntry => ({
  name,
  draw: (pen, { x, y }) => drawSclMark(pen, x, y - 4, 8),
});

export const MTR_END_KEY: KeyEntry = {
  name: 'mini-transaction end',
  draw: (pen, { x, y }) => drawMtrEnd(pen, 'mark', x, y),
};

/** A narrow legend takes two lines. */
export const markLegendHeight = (widthPx: number): number => LINE_PX * (widthPx < 760 ? 2 : 1);

function entriesOf({ zones, log }: ClusterModel): readonly KeyEntry[] {
  const nodes = zones.flatMap((zone) => zone.nodes);
  const logs = nodes.flatMap((node): Pick<typeof node, 'marks' | 'scl'>[] => [
    ...(node.lanes ?? [node]),
  ]);
  const used = MARK_NAMES.filter(([mark]) => logs.some(({ marks }) => marks?.includes(mark)));
  const entries = used.map(([mark, name]) => recordKey(mark, name, 9, 13));
  if (nodes.some(({ health, marks, lanes }) => health === 'down' && !marks && !lanes))
    entries.push(hatchKey('no reply', 12, 2));
  if (log.spans) entries.push(MTR_END_KEY);
  if (logs.some(({ scl }) => scl !== null)) entries.push(sclKey('SCL'));
  return entries;
}

/** Lists only the marks that the model uses, centered in `box`. */
export function drawMarkLegend(
  model: ClusterModel,
  box: Rect,
  { theme, measure }: Viewport,
): readonly DisplayItem[] {
  const pen = new Pen(sceneColors(theme), measure);
  drawKey(pen, entriesOf(model), box, true);
  return pen.items;
}

/** A key whose entries come and go is not centered, so that the others keep their places. */
export function drawKey(
  pen: Pen,
  entries: readonly KeyEntry[],
  box: Rect,
  isCentered: boolean,
): void {
  const [face, gapPx] = box.h > LINE_PX || !isCentered ? [font(12), 12] : [font(13), 22];
  const widthOf = ({ name }: KeyEntry): number => SYMBOL_PX + pen.widthOf(name, face) + gapPx;
  const lines: KeyEntry[][] = [];
  for (const entry of entries) {
    const line = lines.at(-1);
    if (line && sum([...line, entry], widthOf) - gapPx <= box.w) line.push(entry);
    else lines.push([entry]);
  }
  lines.forEach((line, k) => {
    const y = box.y + (k + 0.5) * LINE_PX;
    if (!isCentered && y > box.y + box.h) return;
    let x = isCentered ? center(box).x - (sum(line, widthOf) - gapPx) / 2 : box.x + 2;
    for (const entry of line) {
      pen.withOwner(`legend:${entry.name}`, 1, () => {
        entry.draw?.(pen, { x: x + 6, y });
        pen.label('name', entry.name, entry.draw ? x + SYMBOL_PX : x, y, { face });
      });
      x += widthOf(entry);
    }
  });
}
