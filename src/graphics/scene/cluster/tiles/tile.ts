/** Draws one storage node as a tile. */
import type { MachineModel } from '../../../../analysis/cluster-model/model.ts';
import type { CopyModel } from '../../../../analysis/cluster-model/tiles/volume-model.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { center, rect, right } from '../../drawing/geometry.ts';
import { drawIcon } from '../../drawing/icons.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { NodePlace } from '../layout/types.ts';
import { cardRadius, drawCard, looksFailed } from '../machine.ts';
import { baselineAt, fitText, font, textColor } from '../marks.ts';
import { drawMenuIcon } from '../menus/marks.ts';
import { drawPicked, drawSquare, type SquareAt } from './squares.ts';

export interface Tile {
  readonly machine: MachineModel;
  readonly copies: readonly CopyModel[];
  /** True if it has a copy of the drawn write's group. */
  readonly isWritten: boolean;
}

const COUNTED_SQUARE_PX = 7;

/** Where the squares do not fit, a number counts the copies, and one that is worth a look follows it. */
function drawCounted(pen: Pen, copies: readonly CopyModel[], area: Rect): void {
  const face = font(12);
  if (area.h < 10) return;
  // A narrow tile has the square below the number, so that three digits fit.
  const isStacked = area.w < 32 && area.h >= 18;
  const y = isStacked ? area.y + 5 : center(area).y;
  const wordings = [formatCount(copies.length, 'copy', 'copies'), formatNumber(copies.length)];
  const text = fitText(pen, wordings, face, area.w - (isStacked ? 0 : COUNTED_SQUARE_PX + 1));
  pen.text('copies', text, area.x, baselineAt(y, face), { face, fill: pen.colors.muted });
  const marked = copies.find(({ state, isPicked }) => isPicked || state !== 'idle');
  if (!marked) return;
  const sidePx = COUNTED_SQUARE_PX;
  const box = rect(right(area) - sidePx, isStacked ? y + 6 : y - sidePx / 2, sidePx, sidePx);
  drawSquare(pen, 'copy', marked.state, box);
  if (marked.isPicked) drawPicked(pen, 'picked', box, marked.state === 'idle');
}

function drawCopies(pen: Pen, copies: readonly CopyModel[], area: Rect, squareAt: SquareAt): void {
  for (const [k, { id, state, isPicked }] of copies.entries()) {
    const box = squareAt(area, k);
    drawSquare(pen, `copy-${id}`, state, box);
    if (isPicked) drawPicked(pen, `picked-${id}`, box, state === 'idle');
  }
}

function drawName(pen: Pen, { machine, isWritten }: Tile, { name, namePx }: NodePlace): void {
  const { failText, text: strong, muted } = pen.colors;
  const { id, note } = machine;
  const isStrong = isWritten || note !== null;
  const face = font(namePx, isStrong ? 700 : 550);
  const fill = looksFailed(machine) ? failText : isStrong ? strong : muted;
  // A narrow tile leaves its zone's letter to the band.
  const text = name.h < 11 ? '' : fitText(pen, [id, id.slice(1)], face, name.w + 2);
  pen.text('name', text, name.x, baselineAt(center(name).y, face), { face, fill });
}

/** A fault's icon takes the place of the power icon. */
function drawIcons(pen: Pen, machine: MachineModel, { power, menu }: NodePlace, isLive: boolean) {
  const { colors } = pen;
  const { note } = machine;
  if (power && note?.icon)
    drawIcon(pen, note.icon, power.x, power.y, 13, textColor(colors, note.tone));
  else if (power && isLive) drawIcon(pen, 'power', power.x, power.y, 11, colors.ghost);
  const color = looksFailed(machine) ? colors.failText : colors.ghost;
  if (menu && isLive) drawMenuIcon(pen, menu, 12, color);
}

export function drawTile(
  pen: Pen,
  tile: Tile,
  place: NodePlace,
  squareAt: SquareAt | null,
  hasControls: boolean,
): void {
  const { machine, copies, isWritten } = tile;
  const { box, disk } = place;
  // The outlines of idle nodes recede, so that the six of a write stand out.
  drawCard(pen.recolored({ lineStrong: pen.colors.nodeLine }), machine, place, isWritten);
  if (copies.some(({ isPicked }) => isPicked))
    pen.rect('picked', 'mark', box, cardRadius(place), { stroke: pen.colors.selected, width: 2.5 });
  drawName(pen, tile, place);
  drawIcons(pen, machine, place, hasControls && machine.action !== null);
  if (!disk) return;
  if (copies.length === 0) {
    const face = font(12);
    const style = { face, fill: pen.colors.muted };
    const wordings = [machine.condition === 'replaced' ? 'replaced' : 'no copies', '0'];
    const text = disk.h < 10 ? '' : fitText(pen, wordings, face, disk.w);
    pen.text('copies', text, disk.x, baselineAt(center(disk).y, face), style);
  } else if (squareAt) drawCopies(pen, copies, disk, squareAt);
  else drawCounted(pen, copies, disk);
}
