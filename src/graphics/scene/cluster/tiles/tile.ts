/** Draws one storage node as a tile. */
import type { MachineModel } from '../../../../analysis/cluster/model.ts';
import type { CopyModel } from '../../../../analysis/cluster/tiles/volume-model.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, clamp, rect, right } from '../../drawing/geometry.ts';
import { drawIcon } from '../../drawing/icons.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import type { NodePlace } from '../layout/types.ts';
import { cardRadius, drawCard, looksFailed } from '../machine.ts';
import { textColor } from '../marks.ts';
import { drawPicked, drawSquare, fitsNumber, isOfWrite, type SquareAt } from './squares.ts';

export interface Tile {
  readonly machine: MachineModel;
  readonly copies: readonly CopyModel[];
  /** True if it has a copy of the drawn write's group, or of the one that has just been added. */
  readonly isWritten: boolean;
}

const COUNTED_SQUARE_PX = { min: 3, max: 7 };

/**
 * Where the squares do not fit, a number counts the copies, and one that is worth a look follows it.
 * If there is space for only one of the two, it goes to that square.
 */
function drawCounted(pen: Pen, copies: readonly CopyModel[], area: Rect): void {
  const face = font(12);
  const marked =
    copies.find(({ state }) => isOfWrite(state)) ??
    copies.find(({ isPicked }) => isPicked) ??
    copies.find(({ state }) => state !== 'idle');
  // A narrow tile has the square below the number, so that three digits fit.
  const isStacked = area.w < 32 && area.h >= 18;
  const y = isStacked ? area.y + 5 : center(area).y;
  const { min, max } = COUNTED_SQUARE_PX;
  const number = formatNumber(copies.length);
  const text =
    pen.fit([formatCount(copies.length, 'copy', 'copies')], face, area.w - max - 1) ||
    pen.fit([number], face, area.w - (marked && !isStacked ? min : 0));
  const textPx = fitsNumber(area) ? pen.label('copies', text, area.x, y) : 0;
  if (!marked) return;
  const sidePx = clamp(Math.min(area.h, area.w - (isStacked ? 0 : textPx + 1)), min, max);
  const box = rect(right(area) - sidePx, isStacked ? y + 6 : y - sidePx / 2, sidePx, sidePx);
  drawSquare(pen, 'copy', marked.state, box);
  if (marked.isPicked) drawPicked(pen, 'picked', box, marked.state);
}

export function drawCopies(
  pen: Pen,
  copies: readonly CopyModel[],
  area: Rect,
  squareAt: SquareAt,
): void {
  for (const [k, { id, state }] of copies.entries())
    drawSquare(pen, `copy-${id}`, state, squareAt(area, k));
  // A ring reaches over the squares around it.
  for (const [k, { id, state, isPicked }] of copies.entries())
    if (isPicked) drawPicked(pen, `picked-${id}`, squareAt(area, k), state);
}

function drawName(pen: Pen, { machine, isWritten }: Tile, { name, namePx }: NodePlace): void {
  const { failText, text: strong, muted } = pen.colors;
  const { id, note } = machine;
  const isStrong = isWritten || note !== null;
  const face = font(namePx, isStrong ? 700 : 550);
  const fill = looksFailed(machine) ? failText : isStrong ? strong : muted;
  // A narrow tile leaves its zone's letter to the band.
  if (name.h >= 11)
    pen.label('name', [id, id.slice(1)], name.x, center(name).y, {
      face,
      fill,
      fitWidth: name.w + 2,
    });
}

/** The power and menu icons are not on the canvas, because their buttons show them only when wanted. */
export function drawTile(pen: Pen, tile: Tile, place: NodePlace, squareAt: SquareAt | null): void {
  const { machine, copies, isWritten } = tile;
  const { box, disk, power } = place;
  const { note } = machine;
  // The outlines of idle nodes recede, so that the six of a write stand out.
  drawCard(pen.recolored({ lineStrong: pen.colors.nodeLine }), machine, place, isWritten);
  if (copies.some(({ isPicked }) => isPicked))
    pen.rect('picked', 'mark', box, cardRadius(place), { stroke: pen.colors.selected, width: 2.5 });
  drawName(pen, tile, place);
  if (power && note?.icon)
    drawIcon(pen, note.icon, power.x, power.y, 13, textColor(pen.colors, note.tone));
  if (!disk) return;
  if (copies.length === 0) {
    const wordings = [machine.condition === 'replaced' ? 'replaced' : 'no copies', '0'];
    if (fitsNumber(disk))
      pen.label('copies', wordings, disk.x, center(disk).y, { fitWidth: disk.w });
  } else if (squareAt) drawCopies(pen, copies, disk, squareAt);
  else drawCounted(pen, copies, disk);
}
