import type { ClusterTarget } from '../scene/cluster/display.ts';
import type { Point } from '../scene/drawing/display-list.ts';
import { distanceToRect } from '../scene/drawing/geometry.ts';
import { findCloseTarget, isMagnifier, MAGNIFIER_PREFIX } from './opening-targets.ts';

const nearest = (targets: readonly ClusterTarget[], at: Point): ClusterTarget | undefined =>
  targets.toSorted((a, b) => distanceToRect(a, at) - distanceToRect(b, at))[0];

/** In a small machine, the menu has displaced the magnifier. A zoom still opens that machine. */
function standInFor(target: ClusterTarget, targets: readonly ClusterTarget[]): ClusterTarget | [] {
  const { menuOf } = target;
  if (!menuOf || menuOf.kind === 'zone') return [];
  const hasMagnifier = targets.some(({ id }) => id === MAGNIFIER_PREFIX + menuOf.id);
  return hasMagnifier ? [] : { ...target, opens: { id: menuOf.id } };
}

/**
 * Returns the target that opens the machine or page at a point, or the one with the focus. Failing
 * that, it is a page of the opened machine, the nearest machine, or a running storage node. It
 * never has an action.
 */
export function findZoomInTarget(
  targets: readonly ClusterTarget[],
  at: Point | null,
  focused?: ClusterTarget,
): ClusterTarget | undefined {
  const magnifiers = targets.flatMap((each) =>
    isMagnifier(each) ? each : standInFor(each, targets),
  );
  const magnifierOf = (target: ClusterTarget | undefined) =>
    magnifiers.find(
      (each) => each.opens && (each === target || each.opens.id === (target?.menuOf ?? target)?.id),
    );
  const closed = targets.filter(magnifierOf);
  const pages = targets.filter(({ opens }) => opens?.page !== undefined);
  const pointed = at
    ? [...closed, ...pages].findLast((each) => !distanceToRect(each, at))
    : focused;
  if (pointed && pages.includes(pointed)) return pointed;
  if (pointed && closed.includes(pointed)) return magnifierOf(pointed);
  if (findCloseTarget(targets)) return at ? nearest(pages, at) : pages[0];
  if (at) return magnifierOf(nearest(closed, at));
  const nodes = closed.filter(({ entity }) => entity?.kind === 'node');
  return magnifierOf(nodes.find(({ action }) => !action?.on) ?? nodes[0]);
}
