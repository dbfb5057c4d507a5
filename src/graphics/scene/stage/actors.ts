import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display.ts';
import { rect } from '../drawing/geometry.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import type { Pen } from '../drawing/pen.ts';
import { type ClusterLayout, type InstancePlace, leadIn } from '../layout/layout-types.ts';
import { drawCapsule, drawStack } from '../machines/capsule.ts';
import { drawGroup, drawMoreGroups, drawSmallGroup } from '../machines/group.ts';
import { drawNode, nodeInputs, nodeScene } from '../machines/node.ts';
import { meteredGroup } from '../machines/quorum-readings.ts';
import { drawClient } from './client.ts';
import { drawFrames } from './selection.ts';
import { drawService } from './services.ts';

/** One thing on the stage, that is painted again by itself. */
interface Actor {
  readonly node: string;
  readonly box: Rect;
  /** All that it is drawn from, where that is known. */
  readonly inputs: readonly unknown[] | null;
  readonly draw: (pen: Pen) => void;
}

/** The frames around what is selected: nothing dims them. */
export const FRAMES = 'frames';

/** Room for the words beside a client. */
const STATUS_WIDTH_PX = 340;

/** Room for the number of groups that are not shown. */
const MORE_PX = 60;

/** A capsule with its words, which stand below it, or beside the client. */
function capsuleArea(
  { rect: box, statusBox, leads }: InstancePlace,
  { client }: ClusterLayout,
): Rect {
  if (!leads) return rect(statusBox.x, box.y, statusBox.w, box.h + statusBox.h);
  const top = client.y - client.r;
  return rect(box.x, top, Math.max(box.w, STATUS_WIDTH_PX), box.y + box.h - top);
}

function instancesOf(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Actor[] {
  return view.instances.flatMap((instance): readonly Actor[] => {
    const place = layout.instances.get(instance.id);
    if (!place) return [];
    const draw = (pen: Pen): void => drawCapsule(pen, place, instance, layout, options);
    return [{ node: instance.id, box: capsuleArea(place, layout), inputs: null, draw }];
  });
}

function groupsOf(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Actor[] {
  const atHand = meteredGroup(view, options.focusGroup);
  if (!atHand) return [];
  const { hexagon, groups } = layout;
  const { x, y, r } = hexagon;
  const lead = leadIn(layout)?.id ?? 'group';
  const large: Actor = {
    node: 'group',
    box: rect(x - r, y - r, 2 * r, 2 * r),
    inputs: null,
    draw: (pen) => pen.for(lead, 1, () => drawGroup(pen, view, atHand, hexagon)),
  };
  const small = layout.groups.flatMap((place): readonly Actor[] => {
    const group = view.groups[place.id];
    if (!group) return [];
    const isAtHand = group === atHand;
    const inputs = [place, group.writesOk, isAtHand];
    const draw = (pen: Pen): void => drawSmallGroup(pen, place, group, isAtHand);
    return [{ node: `group ${place.id}`, box: rect(place.x, place.y, 0, 0), inputs, draw }];
  });
  const more = view.groups.length - groups.length;
  const last = groups.at(-1) ?? hexagon;
  const drawMore = (pen: Pen): void => drawMoreGroups(pen, groups, more);
  const rest: Actor = {
    node: 'more groups',
    box: rect(last.x, last.y - MORE_PX / 2, MORE_PX, MORE_PX),
    inputs: [groups, more],
    draw: drawMore,
  };
  return [large, ...small, ...(more > 0 ? [rest] : [])];
}

function nodesOf(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Actor[] {
  const around = nodeScene(view, options);
  return view.hosts.flatMap((host): readonly Actor[] => {
    const place = layout.hosts.get(host.id);
    if (!place) return [];
    const inputs = nodeInputs(place, host, around);
    const draw = (pen: Pen): void => drawNode(pen, place, host, around);
    return [{ node: host.id, box: place.rect, inputs, draw }];
  });
}

/** Everything on the stage, from the client down, and last what frames it. */
export function actorsOf(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
): readonly Actor[] {
  const { client, hexagon, services, stacks, viewport } = layout;
  const top = client.y - client.r;
  const hanging = rect(client.x, top, hexagon.x - client.x, hexagon.y - hexagon.r - top);
  return [
    { node: 'clients', box: hanging, inputs: null, draw: (pen) => drawClient(pen, view, layout) },
    ...services.map((place): Actor => {
      const draw = (pen: Pen): void => drawService(pen, view, place);
      return { node: place.id, box: place.rect, inputs: null, draw };
    }),
    ...instancesOf(view, layout, options),
    ...stacks.map((stack): Actor => {
      const draw = (pen: Pen): void => drawStack(pen, stack);
      return { node: `more ${stack.az}`, box: stack.rect, inputs: [stack], draw };
    }),
    ...groupsOf(view, layout, options),
    ...nodesOf(view, layout, options),
    {
      node: FRAMES,
      box: rect(0, 0, viewport.widthPx, viewport.heightPx),
      inputs: null,
      draw: (pen) => drawFrames(pen, view, layout, options),
    },
  ];
}
