/** Draws an instance's share of the reads and its lag, in what its note leaves of their line. */
import type { ClusterModel, Note, ReadLoad } from '../../../../analysis/cluster/model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { center, contains, right } from '../../drawing/geometry.ts';
import { baselineAt, font, type Pen } from '../../drawing/pen.ts';
import type { Explanation } from '../../drawing/picture.ts';
import { textColor } from '../marks.ts';

const GAP_PX = 7;
/** A dot in this space keeps the note and the share from reading as one phrase. */
const AFTER_NOTE_PX = 11;
const faceOf = (note: Note | null) => font(12, note?.tone === 'plain' ? 500 : 600);

/** Returns the pairs of wordings to try. A lag that warns outlasts the share, and otherwise yields to it. */
function candidates({ share, lag }: ReadLoad): readonly (readonly [string, string])[] {
  const [shares, lags] = [share?.wordings ?? [], lag?.wordings ?? []];
  const pairs = shares.flatMap((first) => lags.map((second) => [first, second] as const));
  const [sharesAlone, lagsAlone] = [
    shares.map((each) => [each, ''] as const),
    lags.map((each) => ['', each] as const),
  ];
  return lag?.tone === 'warn'
    ? [...pairs, ...lagsAlone, ...sharesAlone]
    : [...pairs, ...sharesAlone, ...lagsAlone];
}

/** Gives the figures of the instance at a point. Among several replicas, a card may be too small for them. */
export function explainFigures(
  { zones, opened }: ClusterModel,
  boxes: Readonly<Record<string, Rect>>,
  at: Point,
): Explanation | null {
  const instances = zones.flatMap((zone) => zone.instances);
  if (opened || instances.length < 3) return null;
  for (const { id, load } of instances) {
    const box = boxes[id];
    const figures = [load?.share, load?.lag].flatMap((note) => note?.wordings[0] ?? []);
    if (box && contains(box, at) && figures.length > 0)
      return { text: `${id}: ${figures.join(', ')}`, box };
  }
  return null;
}

export function drawFigures(pen: Pen, load: ReadLoad, line: Rect, notePx: number): void {
  const { share, lag } = load;
  const x = line.x + (notePx && notePx + AFTER_NOTE_PX);
  const [shareFace, lagFace] = [faceOf(share), faceOf(lag)];
  // The wording must not change with the digits, or neighbors would differ and a card would flicker.
  const sharePx = (text: string) => pen.widthOf(text.replace(/\d+/g, '00'), shareFace);
  const lagPx = (text: string) => pen.widthOf(text.replace(/\d/g, '0'), lagFace);
  const [first = '', second = ''] =
    candidates(load).find(
      ([a, b]) => sharePx(a) + (a && b ? GAP_PX : 0) + lagPx(b) <= right(line) - x,
    ) ?? [];
  const y = baselineAt(center(line).y, shareFace);
  if (first && notePx)
    pen.circle('dot', 'detail', x - AFTER_NOTE_PX / 2, y - 4, 1, { fill: pen.colors.muted });
  if (share)
    pen.text('share', first, x, y, { face: shareFace, fill: textColor(pen.colors, share.tone) });
  if (lag)
    pen.text('lag', second, right(line), y, {
      face: lagFace,
      fill: textColor(pen.colors, lag.tone),
      align: 'right',
    });
}
