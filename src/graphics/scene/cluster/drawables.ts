import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { drawFocusedGroup, drawHiddenGroupCount, drawSmallGroup } from '../cluster-parts/group.ts';
import { drawInstanceStack, drawInstanceWithStatus } from '../cluster-parts/instance.ts';
import { focusedGroup } from '../cluster-parts/quorum-sets.ts';
import {
  createNodeDrawContext,
  drawStorageNode,
  nodeRenderDependencies,
} from '../cluster-parts/storage-node.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import {
  type ClusterLayout,
  findWriterLayout,
  type InstanceLayout,
} from '../layout/layout-types.ts';
import { drawClient } from './client.ts';
import { drawSelectionOutlines } from './selection.ts';
import { drawService } from './services.ts';

/** An element of the diagram that can be repainted independently. */
interface Drawable {
  readonly node: string;
  readonly box: Rect;
  /** The values that the drawing depends on, or null if it must always be redrawn. */
  readonly inputs: readonly unknown[] | null;
  readonly draw: (pen: Pen) => void;
}

/** The ID of the drawable for selection outlines, which are never dimmed. */
export const SELECTION_DRAWABLE_ID = 'frames';

/** The width reserved for the writer's status text, next to the client. */
const STATUS_WIDTH_PX = 340;

/** The space reserved for the count of protection groups that are not shown. */
const HIDDEN_COUNT_PX = 60;

/**
 * Returns the bounds of an instance and its status text. The text is below a replica, and next to
 * the client for the writer.
 */
function instanceBounds(
  { rect: box, statusBox, isWriter }: InstanceLayout,
  { client }: ClusterLayout,
): Rect {
  if (!isWriter) return rect(statusBox.x, box.y, statusBox.w, box.h + statusBox.h);
  const top = client.y - client.r;
  return rect(box.x, top, Math.max(box.w, STATUS_WIDTH_PX), box.y + box.h - top);
}

function instanceDrawables(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Drawable[] {
  return view.instances.flatMap((instance): readonly Drawable[] => {
    const place = layout.instances.get(instance.id);
    if (!place) return [];
    const draw = (pen: Pen): void => drawInstanceWithStatus(pen, place, instance, layout, options);
    return [{ node: instance.id, box: instanceBounds(place, layout), inputs: null, draw }];
  });
}

function groupDrawables(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Drawable[] {
  const focused = focusedGroup(view, options.focusGroup);
  if (!focused) return [];
  const { hexagon, groups } = layout;
  const { x, y, r } = hexagon;
  const writerId = findWriterLayout(layout)?.id ?? 'group';
  const large: Drawable = {
    node: 'group',
    box: rect(x - r, y - r, 2 * r, 2 * r),
    inputs: null,
    draw: (pen) => pen.withOwner(writerId, 1, () => drawFocusedGroup(pen, view, focused, hexagon)),
  };
  const small = layout.groups.flatMap((place): readonly Drawable[] => {
    const group = view.groups[place.id];
    if (!group) return [];
    const isFocused = group === focused;
    const inputs = [place, group.writesOk, isFocused];
    const draw = (pen: Pen): void => drawSmallGroup(pen, place, group, isFocused);
    return [{ node: `group ${place.id}`, box: rect(place.x, place.y, 0, 0), inputs, draw }];
  });
  const hiddenCount = view.groups.length - groups.length;
  const last = groups.at(-1) ?? hexagon;
  const drawHiddenCount = (pen: Pen): void => drawHiddenGroupCount(pen, groups, hiddenCount);
  const overflow: Drawable = {
    node: 'more groups',
    box: rect(last.x, last.y - HIDDEN_COUNT_PX / 2, HIDDEN_COUNT_PX, HIDDEN_COUNT_PX),
    inputs: [groups, hiddenCount],
    draw: drawHiddenCount,
  };
  return [large, ...small, ...(hiddenCount > 0 ? [overflow] : [])];
}

function nodeDrawables(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Drawable[] {
  const context = createNodeDrawContext(view, options);
  return view.hosts.flatMap((host): readonly Drawable[] => {
    const place = layout.hosts.get(host.id);
    if (!place) return [];
    const inputs = nodeRenderDependencies(place, host, context);
    const draw = (pen: Pen): void => drawStorageNode(pen, place, host, context);
    return [{ node: host.id, box: place.rect, inputs, draw }];
  });
}

/**
 * Returns the elements of the `actors` layer in paint order, from the client down to the storage
 * nodes. The selection outlines come last.
 */
export function clusterDrawables(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Drawable[] {
  const { client, hexagon, services, stacks, viewport } = layout;
  const top = client.y - client.r;
  const clientBounds = rect(client.x, top, hexagon.x - client.x, hexagon.y - hexagon.r - top);
  return [
    {
      node: 'clients',
      box: clientBounds,
      inputs: null,
      draw: (pen) => drawClient(pen, view, layout),
    },
    ...services.map((place): Drawable => {
      const draw = (pen: Pen): void => drawService(pen, view, place);
      return { node: place.id, box: place.rect, inputs: null, draw };
    }),
    ...instanceDrawables(view, layout, options),
    ...stacks.map((stack): Drawable => {
      const draw = (pen: Pen): void => drawInstanceStack(pen, stack);
      return { node: `more ${stack.az}`, box: stack.rect, inputs: [stack], draw };
    }),
    ...groupDrawables(view, layout, options),
    ...nodeDrawables(view, layout, options),
    {
      node: SELECTION_DRAWABLE_ID,
      box: rect(0, 0, viewport.widthPx, viewport.heightPx),
      inputs: null,
      draw: (pen) => drawSelectionOutlines(pen, view, layout, options),
    },
  ];
}
