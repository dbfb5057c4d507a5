import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { drawGlyph, glyphs, tint } from '../drawing/glyphs.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import type { Pen } from '../drawing/pen.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { pointOn } from './route.ts';
import { routeOf } from './routes.ts';

/** Percent that one pair of sheets stands for on its way: a copy comes in sixteen parts. */
const PART = 100 / 16;

interface Filling {
  readonly group: GroupView;
  readonly replacement: NonNullable<GroupView['places'][number]['replacement']>;
  readonly fromHost: string;
}

const hydrationCache = new WeakMap<ClusterView, readonly Filling[]>();

/** New copies that are being filled, found once for an event. */
function fillings(view: ClusterView): readonly Filling[] {
  const found = hydrationCache.get(view);
  if (found) return found;
  const fresh = view.groups.flatMap((group) =>
    group.places.flatMap(({ replacement }) => {
      const from = group.segments.find(({ id }) => id === replacement?.source);
      if (!replacement || replacement.hydrated || !from) return [];
      return [{ group, replacement, fromHost: from.host }];
    }),
  );
  hydrationCache.set(view, fresh);
  return fresh;
}

/**
 * What fills a new copy comes all the time while it is filled: a dotted line from its source, with
 * sheets whose place follows from how much is here.
 */
export function drawHydration(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  display: DisplayOptions,
): void {
  const { stroke } = tint(pen.colors, glyphs.hydration.color);
  for (const { group, replacement, fromHost } of fillings(view)) {
    if (!layout.hosts.has(fromHost) || !layout.hosts.has(replacement.host)) continue;
    const strength = display.focusGroup === 'all' || display.focusGroup === group.id ? 1 : 0.5;
    const { source, segment, host, percent } = replacement;
    const route = routeOf(layout, { from: source ?? '', to: segment, fromHost, toHost: host });
    const { x, y } = pointOn(route, (percent % PART) / PART);
    pen.for(`fill:${segment}`, strength, () => {
      pen.poly('way', 'edge', route.samples, { stroke, width: 1.5, dash: [1, 5] });
      drawGlyph(pen, 'hydration', x, y);
    });
  }
}
