import type {
  ClusterView,
  GroupView,
  HostView,
  SegmentView,
} from '../../../sim/aurora/view/view.ts';
import { isSegmentBehind } from '../../../status/components/behind.ts';
import {
  currentWriter,
  isDownOrDestroyed,
  isUp,
  type NodeStatus,
  nodeStatus,
} from '../../../status/components/machines.ts';
import { bottom, center, right } from '../drawing/geometry.ts';
import { drawIcon } from '../drawing/icons.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { drawBody } from '../landing/plate.ts';
import type { HostPlace, SegmentLayout } from '../layout/layout-types.ts';
import { faces } from '../theme/fonts.ts';
import type { Shades } from '../theme/shades.ts';
import { drawNote } from './copy-note.ts';
import { drawAwaited, drawPower } from './power.ts';
import { drawLog, groupWindow, logIn, settledIn } from './ruler.ts';

/** What has no copy of the group at hand steps back. */
const QUIET = 0.6;
const SMALL_PX = 88;
const SIGN_PX = 13;

/** Everything a node needs to be drawn, found once for all of them. */
export interface NodeScene {
  readonly view: ClusterView;
  readonly options: DisplayOptions;
  readonly segments: ReadonlyMap<string, SegmentView>;
  /** What the logs of a group have in common. */
  readonly logsOf: (group: GroupView) => GroupLogs;
}

interface GroupLogs {
  /** Up to here it is at rest. */
  readonly settled: Lsn;
  /** The same as long as the same records are shown of it. */
  readonly key: string;
}

const isWritten = (view: ClusterView): boolean => {
  const writer = currentWriter(view);
  return writer !== undefined && isUp(writer);
};

export const nodeScene = (view: ClusterView, options: DisplayOptions): NodeScene => ({
  view,
  options,
  segments: new Map(view.groups.flatMap((g) => g.segments).map((s) => [s.id, s] as const)),
  logsOf: onceEach((group) => {
    // Without a writer nobody waits for a copy to have what is new.
    const settled = isWritten(view) ? settledIn(view, group) : Number.POSITIVE_INFINITY;
    return { settled, key: `${groupWindow(group, 11).join()} ${settled}` };
  }),
});

/** A function that answers for each group once. */
function onceEach(find: (group: GroupView) => GroupLogs): NodeScene['logsOf'] {
  const cache = new Map<GroupView, GroupLogs>();
  return (group) => {
    const found = cache.get(group) ?? find(group);
    cache.set(group, found);
    return found;
  };
}

const inFocus = (focus: DisplayOptions['focusGroup'], group: number): boolean =>
  focus === 'all' || focus === group;

/** How a node stands, where that needs more than its look: in words, or by its sign where they find no room. */
function drawState(
  pen: Pen,
  { name, icon, tone, label }: NodeStatus,
  { x, y, maxWidth }: { readonly x: number; readonly y: number; readonly maxWidth: number },
): void {
  if (icon === null || name === 'down') return;
  const fill = tone === 'fail' ? pen.colors.failText : pen.colors.warnText;
  const w = pen.measure(label, faces.dense.font);
  if (w + SIGN_PX + 3 <= maxWidth) {
    drawIcon(pen, icon, x + SIGN_PX / 2, y - 4.5, SIGN_PX, fill);
    pen.text('badge', label, x + SIGN_PX + 3, y, { face: 'dense', fill });
  } else if (w <= maxWidth) pen.text('badge', label, x, y, { face: 'dense', fill });
  else drawIcon(pen, icon, x + SIGN_PX / 2, y - 4.5, SIGN_PX, fill);
}

function drawSegment(
  pen: Pen,
  place: SegmentLayout,
  pad: number,
  scene: NodeScene,
  isDown: boolean,
): void {
  const { view, options, segments, logsOf } = scene;
  const segment = segments.get(place.id);
  const group = view.groups[segment?.group ?? -1];
  if (!segment || !group) return;
  const isNear = inFocus(options.focusGroup, segment.group);
  pen.for(segment.id, isNear ? 1 : QUIET, () => {
    const log = logIn(place.rect, pad);
    const noted = drawNote(pen, view, segment, right(log), bottom(log) - 1, log.w);
    const trackState = { ranges: view.volume.ranges, settled: logsOf(group).settled, isDown };
    drawLog(pen, segment, group, { ...log, w: log.w - noted }, trackState);
  });
}

/** What is true of a node now, found once for its parts. */
interface NodeDisplayState {
  readonly status: NodeStatus;
  readonly off: boolean;
  /** It has a copy of the group at hand. */
  readonly isNear: boolean;
}

const nameColor = ({ off, isNear }: NodeDisplayState, { failText, text, muted }: Shades): string =>
  off ? failText : isNear ? text : muted;

/** Its name, and how it stands: below where a single ruler leaves the room, else beside. */
function drawName(pen: Pen, place: HostPlace, displayState: NodeDisplayState): void {
  const { id, rect: box, power, visibleSegments, segments } = place;
  const more = segments.length - visibleSegments.length;
  const isSmall = box.w < SMALL_PX;
  const pad = padOf(place);
  const fill = nameColor(displayState, pen.colors);
  const y = box.y + Math.min(isSmall ? 21 : 28, box.h * 0.5 + 6);
  const face = isSmall || box.h < 60 ? 'countSmall' : 'plate';
  const took = pen.text('name', id, box.x + pad, y, { face, fill });
  const isBelow = !isSmall && visibleSegments.length < 2 && box.h >= 80;
  const x = box.x + pad + (isBelow ? 0 : took + 7);
  const end = power && !isBelow && !isSmall ? power.x + 10 : right(box) - 4;
  drawState(pen, displayState.status, { x, y: isBelow ? y + 18 : y - 1, maxWidth: end - x });
  if (more === 0 || displayState.status.icon !== null) return;
  const textStyle = {
    face: 'dense',
    fill: pen.colors.faint,
    maxWidth: end - x,
    role: 'detail',
  } as const;
  pen.text('more', `+${more}`, x, y - 1, textStyle);
}

const padOf = ({ rect: box }: HostPlace): number => (box.w < SMALL_PX ? 7 : 14);

/** A storage node: its name, its power, and the logs of its copies. */
export function drawNode(pen: Pen, place: HostPlace, host: HostView, scene: NodeScene): void {
  const { power, visibleSegments } = place;
  const mine = host.segments.flatMap((id) => scene.segments.get(id) ?? []);
  const displayState = {
    status: nodeStatus(host, mine.some(isSegmentBehind)),
    off: isDownOrDestroyed(host),
    isNear: mine.some(({ group }) => inFocus(scene.options.focusGroup, group)),
  };
  const { off, isNear } = displayState;
  pen.for(host.id, 1, () => {
    drawBody(pen, place.rect, !off && !host.isolated, off ? 0.4 : 0, isNear || off ? 1 : QUIET);
    drawName(pen, place, displayState);
    if (!power) return;
    const sizePx = place.rect.w < SMALL_PX ? 16 : 18;
    drawPower(pen, center(power), sizePx, off);
    if (scene.options.awaited === host.id) drawAwaited(pen, center(power), sizePx);
  });
  for (const segment of visibleSegments) drawSegment(pen, segment, padOf(place), scene, off);
}

/**
 * Everything of a view that the picture of a node depends on: while these are the very same values,
 * so is the picture.
 */
export function nodeInputs(place: HostPlace, host: HostView, scene: NodeScene): readonly unknown[] {
  const { view, segments, logsOf, options } = scene;
  const logs = place.visibleSegments.flatMap(({ id }) => {
    const segment = segments.get(id);
    const group = view.groups[segment?.group ?? -1];
    return [segment, group && logsOf(group).key];
  });
  const { state, slow, isolated, dropNext, patching, cutFrom } = host;
  const { ranges, model } = view.volume;
  const isAwaited = options.awaited === host.id;
  const cuts = cutFrom.join();
  return [
    place,
    state,
    slow,
    isolated,
    dropNext,
    patching,
    cuts,
    isAwaited,
    ranges,
    model,
    ...logs,
  ];
}
