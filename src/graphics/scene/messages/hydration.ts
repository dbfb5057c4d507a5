import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { drawGlyph, glyphColors, MESSAGE_GLYPHS } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import { pointOnRoute } from '../drawing/route.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { messageRoute } from './routes.ts';

/** A segment is copied in 16 chunks. The hydration glyph travels its route once per chunk. */
const CHUNK_PERCENT = 100 / 16;

interface ActiveHydration {
  readonly group: GroupView;
  readonly replacement: NonNullable<GroupView['places'][number]['replacement']>;
  readonly fromHost: string;
}

const hydrationCache = new WeakMap<ClusterView, readonly ActiveHydration[]>();

/** Returns the replacement segments that are being hydrated. Cached per view. */
function activeHydrations(view: ClusterView): readonly ActiveHydration[] {
  const cached = hydrationCache.get(view);
  if (cached) return cached;
  const hydrations = view.groups.flatMap((group) =>
    group.places.flatMap(({ replacement }) => {
      const from = group.segments.find(({ id }) => id === replacement?.source);
      if (!replacement || replacement.hydrated || !from) return [];
      return [{ group, replacement, fromHost: from.host }];
    }),
  );
  hydrationCache.set(view, hydrations);
  return hydrations;
}

/**
 * Draws a dotted line from each hydration source to its replacement segment, with a glyph whose
 * position is derived from the percentage copied.
 */
export function drawHydration(
  pen: Pen,
  view: ClusterView,
  layout: ClusterLayout,
  display: DisplayOptions,
): void {
  const { stroke } = glyphColors(pen.colors, MESSAGE_GLYPHS.hydration.color);
  for (const { group, replacement, fromHost } of activeHydrations(view)) {
    if (!layout.hosts.has(fromHost) || !layout.hosts.has(replacement.host)) continue;
    const opacity = display.focusGroup === 'all' || display.focusGroup === group.id ? 1 : 0.5;
    const { source, segment, host, percent } = replacement;
    const route = messageRoute(layout, { from: source ?? '', to: segment, fromHost, toHost: host });
    const { x, y } = pointOnRoute(route, (percent % CHUNK_PERCENT) / CHUNK_PERCENT);
    pen.withOwner(`fill:${segment}`, opacity, () => {
      pen.poly('way', 'edge', route.samples, { stroke, width: 1.5, dash: [1, 5] });
      drawGlyph(pen, 'hydration', x, y);
    });
  }
}
