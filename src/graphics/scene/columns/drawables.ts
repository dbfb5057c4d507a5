import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import {
  drawFocusedGroup,
  drawFocusedGroupName,
  drawHiddenGroupCount,
  drawSmallGroup,
} from '../cluster-parts/group.ts';
import { drawInstanceStack, drawInstanceWithStatus } from '../cluster-parts/instance.ts';
import { focusedGroup } from '../cluster-parts/quorum-sets.ts';
import {
  createNodeDrawContext,
  drawStorageNode,
  nodeRenderDependencies,
} from '../cluster-parts/storage-node.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import type { Pen } from '../drawing/pen.ts';
import { type ClusterLayout, findWriterLayout } from '../layout/layout-types.ts';
import { drawClient } from './client.ts';
import { drawSelectionOutlines } from './selection.ts';
import { drawService } from './services.ts';

/** An element of the diagram that can be redrawn independently. */
interface Drawable {
  readonly node: string;
  /** The values that the drawing depends on, or null if it must always be redrawn. */
  readonly inputs: readonly unknown[] | null;
  readonly draw: (pen: Pen) => void;
}

/** The ID of the drawable for selection outlines, which are never dimmed. */
export const SELECTION_DRAWABLE_ID = 'frames';

function instanceDrawables(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Drawable[] {
  return view.instances.flatMap((instance): readonly Drawable[] => {
    const place = layout.instances.get(instance.id);
    if (!place) return [];
    const draw = (pen: Pen): void => drawInstanceWithStatus(pen, place, instance, layout, options);
    return [{ node: instance.id, inputs: null, draw }];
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
  const writerId = findWriterLayout(layout)?.id ?? 'group';
  const large: Drawable = {
    node: 'group',
    inputs: null,
    draw: (pen) => pen.withOwner(writerId, 1, () => drawFocusedGroup(pen, view, focused, hexagon)),
  };
  const small = layout.groups.flatMap((place): readonly Drawable[] => {
    const group = view.groups[place.id];
    if (!group) return [];
    const isFocused = group === focused;
    const inputs = [place, group.writesOk, isFocused];
    const draw = (pen: Pen): void => drawSmallGroup(pen, place, group, isFocused);
    return [{ node: `group ${place.id}`, inputs, draw }];
  });
  const hiddenCount = view.groups.length - groups.length;
  const drawHiddenCount = (pen: Pen): void => drawHiddenGroupCount(pen, groups, hiddenCount);
  const overflow: Drawable = {
    node: 'more groups',
    inputs: [groups, hiddenCount],
    draw: drawHiddenCount,
  };
  const name: Drawable = {
    node: 'group name',
    inputs: [groups, hexagon, focused.id],
    draw: (pen) => drawFocusedGroupName(pen, focused, hexagon, groups),
  };
  return [large, name, ...small, ...(hiddenCount > 0 ? [overflow] : [])];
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
    return [{ node: host.id, inputs, draw }];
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
  const { services, stacks } = layout;
  return [
    {
      node: 'clients',
      inputs: null,
      draw: (pen) => drawClient(pen, view, layout),
    },
    ...services.map((place): Drawable => {
      const draw = (pen: Pen): void => drawService(pen, view, place);
      return { node: place.id, inputs: null, draw };
    }),
    ...instanceDrawables(view, layout, options),
    ...stacks.map((stack): Drawable => {
      const draw = (pen: Pen): void => drawInstanceStack(pen, stack);
      return { node: `more ${stack.az}`, inputs: [stack], draw };
    }),
    ...groupDrawables(view, layout, options),
    ...nodeDrawables(view, layout, options),
    {
      node: SELECTION_DRAWABLE_ID,
      inputs: null,
      draw: (pen) => drawSelectionOutlines(pen, view, layout, options),
    },
  ];
}
