/** Gives the tiles' buttons the roles and the single tab stop of the ARIA grid pattern. */
import { createMemo } from '../../base/memoize.ts';
import type { Point, Rect } from '../scene/drawing/display-list.ts';
import { unionOf } from '../scene/drawing/geometry.ts';
import type { HitTarget } from '../scene/drawing/picture.ts';
import { createElement } from './dom.ts';
import type { HitTargetButtons } from './hit-target-buttons.ts';

let gridCount = 0;

const tileIdOf = (target: HitTarget): string => (target.menuOf ?? target).id;

const createPart = (role: string, ...children: readonly HTMLElement[]): HTMLElement =>
  Object.assign(createElement('div', undefined, ...children), { role });

/** WebKit has hidden grids without a size from VoiceOver, so each part covers its tiles. */
function place(part: HTMLElement, { x, y, w, h }: Rect, parent: Point): HTMLElement {
  part.style.cssText = `position:absolute;pointer-events:none;left:${x - parent.x}px;top:${y - parent.y}px;width:${w}px;height:${h}px`;
  return part;
}

export function addTileGrid<S extends HitTarget>(buttons: HitTargetButtons<S>): void {
  const { root, buttonOf } = buttons;
  const grid = Object.assign(createPart('grid'), { ariaLabel: 'Storage nodes' });
  const idPrefix = `tiles-${gridCount++}`;
  const rendered = createMemo<void>();
  let members: readonly S[] = [];

  /** Tab stops at the tile that last had the focus, and at its menu. */
  function updateTabStop(): void {
    const stop =
      members.find((each) => buttonOf(each) === document.activeElement) ??
      members.find((each) => buttonOf(each)?.tabIndex === 0) ??
      members[0];
    for (const member of members) {
      const button = buttonOf(member);
      const tabIndex = stop && tileIdOf(member) === tileIdOf(stop) ? 0 : -1;
      if (button && button.tabIndex !== tabIndex) button.tabIndex = tabIndex;
    }
  }

  /** A cell only refers to its buttons. Moving them, as tiles become rows, would drop the focus. */
  function createCell(tile: S): HTMLElement {
    const owned = members.flatMap((each) => (tileIdOf(each) === tile.id && buttonOf(each)) || []);
    for (const [k, button] of owned.entries()) button.id = `${idPrefix}-${tile.id}-${k}`;
    const cell = createPart('gridcell');
    cell.setAttribute('aria-owns', owned.map(({ id }) => id).join(' '));
    return cell;
  }

  function renderRows(): void {
    const tiles = members.filter(({ menuOf }) => !menuOf);
    if (!tiles[0]) {
      grid.remove();
      return;
    }
    const gridBox = unionOf(tiles);
    const rows = [...new Set(tiles.map(({ y }) => y))].map((top) => {
      const row = tiles.filter(({ y }) => y === top);
      const box = unionOf(row);
      const cells = row.map((tile) => place(createCell(tile), tile, box));
      return place(createPart('row', ...cells), box, gridBox);
    });
    place(grid, gridBox, { x: 0, y: 0 }).replaceChildren(...rows);
    buttonOf(tiles[0])?.before(grid);
  }

  root.addEventListener('focusin', updateTabStop);
  buttons.onRender = (targets) => {
    members = targets.filter(({ gridKeys }) => gridKeys);
    rendered([members.map(({ id, x, y, w, h }) => [id, x, y, w, h]).join()], renderRows);
    updateTabStop();
  };
}
