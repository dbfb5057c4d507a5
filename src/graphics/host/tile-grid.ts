/** Gives the tiles' buttons the roles and the single tab stop of the ARIA grid pattern. */
import { createMemo } from '../scene/drawing/memo.ts';
import type { HitTarget } from '../scene/drawing/picture.ts';
import { createElement } from './dom.ts';
import type { HitTargetButtons } from './hit-target-buttons.ts';

let gridCount = 0;

const tileIdOf = (target: HitTarget): string => (target.menuOf ?? target).id;

const createPart = (role: string, ...children: readonly HTMLElement[]): HTMLElement =>
  Object.assign(createElement('div', undefined, ...children), { role });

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
    const tops = [...new Set(tiles.map(({ y }) => y))];
    const rows = tops.map((top) => tiles.filter(({ y }) => y === top));
    grid.replaceChildren(...rows.map((row) => createPart('row', ...row.map(createCell))));
    if (tiles[0]) buttonOf(tiles[0])?.before(grid);
    else grid.remove();
  }

  root.addEventListener('focusin', updateTabStop);
  buttons.onRender = (targets) => {
    members = targets.filter(({ gridKeys }) => gridKeys);
    rendered([members.map(({ id, y }) => `${id} ${y}`).join()], renderRows);
    updateTabStop();
  };
}
