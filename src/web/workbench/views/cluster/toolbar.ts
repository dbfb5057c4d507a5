/** The diagram has dozens of buttons, so they form a toolbar: one tab stop, with arrow keys inside. */

import { deepEqual } from '../../../../base/json-values.ts';
import { isMagnifier } from '../../../../graphics/host/opening-targets.ts';
import type { PictureHost } from '../../../../graphics/host/picture-host.ts';
import type { ClusterTarget } from '../../../../graphics/scene/cluster/display.ts';
import type { EntityRef } from '../../../../graphics/scene/drawing/picture.ts';
import {
  isArrowKey,
  findNearestInDirection as nearest,
} from '../../../../graphics/scene/drawing/spatial-navigation.ts';

/** The arrow keys skip magnifiers and the tiles' menus, whose actions have keys of their own. */
export const isKeyStop = (target: ClusterTarget): boolean =>
  !isMagnifier(target) && !target.isPointerOnly && !(target.gridKeys && target.menuOf);

/**
 * Returns the target that a navigation key moves focus to. Left and right follow the list, and so reach
 * every target. Up and down move to the nearest one, preferably of the same kind.
 * Home and End move to the first and last of that kind, or with Ctrl to the ends of the list.
 * Tiles have a grid's keys, except that an arrow key leads on past their edge.
 */
export function nextTargetForKey(
  targets: readonly ClusterTarget[],
  from: ClusterTarget,
  key: string,
  ctrl: boolean,
): ClusterTarget | undefined {
  const cell = from.gridKeys?.(targets, from, key, ctrl);
  if (cell && (cell !== from || !isArrowKey(key))) return cell;
  const stops = targets.filter(isKeyStop);
  const sameKind = stops.filter(
    ({ entity, menuOf }) =>
      entity?.kind === from.entity?.kind && menuOf?.kind === from.menuOf?.kind,
  );
  if (key === 'ArrowLeft' || key === 'ArrowRight') {
    const rest = key === 'ArrowLeft' ? targets.toReversed() : targets;
    return rest.slice(rest.indexOf(from) + 1).find(isKeyStop);
  }
  if (isArrowKey(key)) {
    const nearestOf = (candidates: readonly ClusterTarget[]) =>
      nearest(candidates, from, key, (target) => target);
    return nearestOf(sameKind) ?? nearestOf(stops);
  }
  const candidates = ctrl ? stops : sameKind;
  if (key === 'Home') return candidates[0];
  return key === 'End' ? candidates.at(-1) : undefined;
}

export function moveFocus(host: PictureHost<ClusterTarget>, event: KeyboardEvent): void {
  const from = host.focusedTarget();
  // Leave Alt+arrow and Meta+arrow to the browser's history navigation.
  if (!from || event.altKey || event.metaKey) return;
  const next = nextTargetForKey(host.hitTargets(), from, event.key, event.ctrlKey);
  // At an edge, the host must not take over an arrow key and move to a magnifier.
  if (!next && !isArrowKey(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  host.buttons.buttonOf(next ?? from)?.focus();
}

/** Marks the selected button, and makes the one that last had the focus the only tab stop. */
export function updateToolbar(host: PictureHost<ClusterTarget>, selection: EntityRef | null): void {
  const stops = host.hitTargets().filter(isKeyStop);
  const focused = host.focusedTarget();
  const tabStop =
    stops.find((target) => target === focused) ??
    stops.find((target) => host.buttons.buttonOf(target)?.matches('[tabindex="0"]')) ??
    stops[0];
  for (const target of host.hitTargets()) {
    const button = host.buttons.buttonOf(target);
    if (!button) continue;
    button.tabIndex = target === tabStop ? 0 : -1;
    button.ariaCurrent = selection && deepEqual(selection, target.entity) ? 'true' : null;
  }
}
