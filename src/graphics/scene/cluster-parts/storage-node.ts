import type {
  ClusterView,
  GroupView,
  HostView,
  SegmentView,
} from '../../../sim/aurora/view/view.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isUp,
  type NodeStatus,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import { isSegmentBehind } from '../../../status/components/segment-lag.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { drawCardFrame } from '../landing/node-card.ts';
import type { HostLayout, SegmentLayout } from '../layout/layout-types.ts';
import { canvasFonts } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { drawPowerButton, drawPowerButtonHighlight } from './power.ts';
import { drawSegmentBadge } from './segment-badge.ts';
import {
  drawSegmentTrack,
  fullyReplicatedLsn,
  recentGroupLsns,
  segmentTrackRect,
} from './segment-track.ts';

/** The opacity of nodes and segments outside the focused protection group. */
const UNFOCUSED_OPACITY = 0.6;
const SMALL_NODE_WIDTH_PX = 88;
const ICON_PX = 13;

/** Inputs shared by all storage nodes, computed once before the nodes are drawn. */
export interface NodeDrawContext {
  readonly view: ClusterView;
  readonly options: DisplayOptions;
  readonly segments: ReadonlyMap<string, SegmentView>;
  /** Returns the state shared by the log tracks of a group. Memoized. */
  readonly logStateOf: (group: GroupView) => GroupLogState;
}

interface GroupLogState {
  /** Records up to this LSN are not highlighted. See `fullyReplicatedLsn`. */
  readonly settledLsn: Lsn;
  /** A cache key that changes when the displayed LSNs or the settled LSN change. */
  readonly key: string;
}

const isWriterUp = (view: ClusterView): boolean => {
  const writer = currentWriter(view);
  return writer !== undefined && isUp(writer);
};

export const createNodeDrawContext = (
  view: ClusterView,
  options: DisplayOptions,
): NodeDrawContext => ({
  view,
  options,
  segments: new Map(view.groups.flatMap((g) => g.segments).map((s) => [s.id, s] as const)),
  logStateOf: memoizeByGroup((group) => {
    // With no writer running, no record is waiting for an ack, so none is highlighted.
    const settledLsn = isWriterUp(view)
      ? fullyReplicatedLsn(view, group)
      : Number.POSITIVE_INFINITY;
    return { settledLsn, key: `${recentGroupLsns(group, 11).join()} ${settledLsn}` };
  }),
});

function memoizeByGroup(
  compute: (group: GroupView) => GroupLogState,
): NodeDrawContext['logStateOf'] {
  const cache = new Map<GroupView, GroupLogState>();
  return (group) => {
    const found = cache.get(group) ?? compute(group);
    cache.set(group, found);
    return found;
  };
}

const inFocus = (focus: DisplayOptions['focusGroup'], group: number): boolean =>
  focus === 'all' || focus === group;

/**
 * Draws a node's status as an icon and a label, or as only one of the two if space is short. A node
 * that is down gets no badge, because its frame already shows that.
 */
function drawStatusBadge(
  pen: Pen,
  { name, icon, tone, label }: NodeStatus,
  { x, y, maxWidth }: { readonly x: number; readonly y: number; readonly maxWidth: number },
): void {
  if (icon === null || name === 'down') return;
  const fill = tone === 'fail' ? pen.colors.failText : pen.colors.warnText;
  const w = pen.measure(label, canvasFonts.dense.font);
  if (w + ICON_PX + 3 <= maxWidth) {
    drawIcon(pen, icon, x + ICON_PX / 2, y - 4.5, ICON_PX, fill);
    pen.text('badge', label, x + ICON_PX + 3, y, { face: 'dense', fill });
  } else if (w <= maxWidth) pen.text('badge', label, x, y, { face: 'dense', fill });
  else drawIcon(pen, icon, x + ICON_PX / 2, y - 4.5, ICON_PX, fill);
}

function drawSegment(
  pen: Pen,
  place: SegmentLayout,
  pad: number,
  context: NodeDrawContext,
  isDown: boolean,
): void {
  const { view, options, segments, logStateOf } = context;
  const segment = segments.get(place.id);
  const group = view.groups[segment?.group ?? -1];
  if (!segment || !group) return;
  const isFocused = inFocus(options.focusGroup, segment.group);
  pen.withOwner(segment.id, isFocused ? 1 : UNFOCUSED_OPACITY, () => {
    const log = segmentTrackRect(place.rect, pad);
    const badgeWidth = drawSegmentBadge(pen, view, segment, right(log), bottom(log) - 1, log.w);
    const trackState = {
      ranges: view.volume.ranges,
      settledLsn: logStateOf(group).settledLsn,
      isDown,
    };
    drawSegmentTrack(pen, segment, group, { ...log, w: log.w - badgeWidth }, trackState);
  });
}

/** A node's current state, computed once for the functions that draw its parts. */
interface NodeDisplayState {
  readonly status: NodeStatus;
  readonly isDown: boolean;
  /** True if the node holds a segment of the focused protection group. */
  readonly isFocused: boolean;
}

const nameColor = (
  { isDown, isFocused }: NodeDisplayState,
  { failText, text, muted }: SceneColors,
): string => (isDown ? failText : isFocused ? text : muted);

/**
 * Draws the node's name and status. The status goes below the name if the node is large and shows
 * at most one track, and beside it otherwise.
 */
function drawName(pen: Pen, place: HostLayout, displayState: NodeDisplayState): void {
  const { id, rect: box, powerButton, visibleSegments, segments } = place;
  const hiddenCount = segments.length - visibleSegments.length;
  const isSmall = box.w < SMALL_NODE_WIDTH_PX;
  const pad = paddingOf(place);
  const fill = nameColor(displayState, pen.colors);
  const y = box.y + Math.min(isSmall ? 21 : 28, box.h * 0.5 + 6);
  const face = isSmall || box.h < 60 ? 'countSmall' : 'cardTitle';
  const nameWidth = pen.text('name', id, box.x + pad, y, { face, fill });
  const isBelow = !isSmall && visibleSegments.length < 2 && box.h >= 80;
  const x = box.x + pad + (isBelow ? 0 : nameWidth + 7);
  const end = powerButton && !isBelow && !isSmall ? powerButton.x + 10 : right(box) - 4;
  drawStatusBadge(pen, displayState.status, { x, y: isBelow ? y + 18 : y - 1, maxWidth: end - x });
  if (hiddenCount === 0 || displayState.status.icon !== null) return;
  const textStyle = {
    face: 'dense',
    fill: pen.colors.faint,
    maxWidth: end - x,
    role: 'detail',
  } as const;
  pen.text('more', `+${hiddenCount}`, x, y - 1, textStyle);
}

const paddingOf = ({ rect: box }: HostLayout): number => (box.w < SMALL_NODE_WIDTH_PX ? 7 : 14);

/** Draws a storage node: its name, its power button, and the log track of each visible segment. */
export function drawStorageNode(
  pen: Pen,
  place: HostLayout,
  host: HostView,
  context: NodeDrawContext,
): void {
  const { powerButton, visibleSegments } = place;
  const hostSegments = host.segments.flatMap((id) => context.segments.get(id) ?? []);
  const displayState = {
    status: nodeStatus(host, hostSegments.some(isSegmentBehind)),
    isDown: isDownOrDestroyed(host),
    isFocused: hostSegments.some(({ group }) => inFocus(context.options.focusGroup, group)),
  };
  const { isDown, isFocused } = displayState;
  pen.withOwner(host.id, 1, () => {
    drawCardFrame(
      pen,
      place.rect,
      !isDown && !host.isolated,
      isDown ? 0.4 : 0,
      isFocused || isDown ? 1 : UNFOCUSED_OPACITY,
    );
    drawName(pen, place, displayState);
    if (!powerButton) return;
    const sizePx = place.rect.w < SMALL_NODE_WIDTH_PX ? 16 : 18;
    drawPowerButton(pen, center(powerButton), sizePx, isDown);
    if (context.options.awaited === host.id)
      drawPowerButtonHighlight(pen, center(powerButton), sizePx);
  });
  for (const segment of visibleSegments)
    drawSegment(pen, segment, paddingOf(place), context, isDown);
}

/**
 * Returns the values that a node's drawing depends on. The drawing can be reused as long as they
 * are all identical.
 */
export function nodeRenderDependencies(
  place: HostLayout,
  host: HostView,
  context: NodeDrawContext,
): readonly unknown[] {
  const { view, segments, logStateOf, options } = context;
  const logs = place.visibleSegments.flatMap(({ id }) => {
    const segment = segments.get(id);
    const group = view.groups[segment?.group ?? -1];
    return [segment, group && logStateOf(group).key];
  });
  const { state, slow, isolated, dropNext, patching, cutFrom } = host;
  const { ranges, model } = view.volume;
  const isHighlighted = options.awaited === host.id;
  const cuts = cutFrom.join();
  return [
    place,
    state,
    slow,
    isolated,
    dropNext,
    patching,
    cuts,
    isHighlighted,
    ranges,
    model,
    ...logs,
  ];
}
