import type { ClusterModel, Tone, Wordings } from '../../../../analysis/cluster/model.ts';
import { memoize } from '../../../../base/memoize.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import { dropActFor } from '../../../../status/components/droppable.ts';
import type { Rect } from '../../drawing/display-list.ts';
import {
  bottom,
  center,
  contains,
  encloses,
  insetRect,
  overlaps,
  rect,
  rectAround,
  right,
} from '../../drawing/geometry.ts';
import { glyphKindOf, MESSAGE_GLYPHS } from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { Route } from '../../drawing/route.ts';
import { TITLE_OVERHANG_PX } from '../columns/headings.ts';
import type { ClusterDisplay } from '../display.ts';
import { routeBetween } from '../layout/routes.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawTag, redoPen, TAG_HEIGHT_PX, tagWidth } from '../marks.ts';
import { groupNameBox } from '../zones.ts';
import type { PlacedFlight } from './flights.ts';

const GAP_PX = 10;
/** The width of the heading “Database instances”. */
const INSTANCES_HEADING_PX = 160;

const NAMES: Partial<Record<FlightView['kind'], string>> = {
  ack: 'ack',
  'page-request': 'page request',
  recovery: 'request',
  'recovery-answer': 'reply',
  'gossip-fill': 'gossip',
};

function namesOf({ kind, count, page }: FlightView): Wordings {
  if (kind === 'page') return [`page ${page}`];
  if (kind === 'redo') return [count > 1 ? 'redo records' : 'redo record', 'redo'];
  return NAMES[kind] ? [NAMES[kind]] : [];
}

function contentsOf({ kind, first, last, label }: FlightView): Wordings {
  if (kind === 'redo') return [`LSN ${[...new Set([first, last])].join('–')}`];
  return label && kind !== 'ack' && NAMES[kind] ? [label] : [];
}

function wordingsOf(
  { flight, isLost }: PlacedFlight,
  mode: ClusterDisplay['messageLabels'],
): Wordings {
  const { kind, label } = flight;
  if (isLost) return ['lost'];
  if (kind === 'refusal') return label ? [`rejected: ${label}`, 'rejected'] : ['rejected'];
  if (mode === 'few') return [];
  return mode === 'contents' ? [...contentsOf(flight), ...namesOf(flight)] : namesOf(flight);
}

const obstaclesOf = memoize((layout: ClusterLayout): readonly Rect[] => [
  ...[...layout.nodes.values()].map(({ box }) => box),
  ...[...layout.instances.values()].flatMap(({ box, count }) => [
    box,
    // A replica has no count, but the label of its redo stream must stay uncovered.
    count ?? rect(box.x + box.w - 70, box.y - 20, 82, 20),
  ]),
  ...layout.zones.flatMap(({ label, overflow, replicaSlot }) =>
    [{ ...label, w: Math.min(label.w, 236) }, replicaSlot ?? [], overflow?.box ?? []].flat(),
  ),
]);

const messageBox = ({ x, y, valueBox }: PlacedFlight): Rect => valueBox ?? rectAround({ x, y }, 18);

/** Says how to drop a message. The hint stands still, beside the wires or above them. */
function hintPlaces(pen: Pen, name: string, layout: ClusterLayout) {
  const { isNarrow, bands, nodeX, instanceX, instanceW } = layout;
  const hint = `${isNarrow ? 'tap' : 'click'} ${name} to drop it`;
  return [hint, `${isNarrow ? 'tap' : 'click'} to drop`].flatMap((text) => {
    const [w, h] = [tagWidth(pen, text), TAG_HEIGHT_PX];
    const above = rect(nodeX - w - TITLE_OVERHANG_PX - 4, bands.y - h - 3, w, h);
    const below = rect(instanceX + instanceW - w, bottom(bands) - h - 8, w, h);
    const box = above.x > instanceX + INSTANCES_HEADING_PX && !isNarrow ? above : below;
    return box.x >= bands.x && layout.hasHeadings ? { text, box } : [];
  });
}

function tagPlaces(pen: Pen, placed: PlacedFlight, text: string) {
  const [w, h, box] = [tagWidth(pen, text), TAG_HEIGHT_PX, messageBox(placed)];
  const { x, y } = center(box);
  return [
    rect(x - w / 2, box.y - h - 3, w, h),
    rect(x - w / 2, bottom(box) + 3, w, h),
    rect(box.x - GAP_PX - w, y - h / 2, w, h),
    rect(right(box) + GAP_PX, y - h / 2, w, h),
  ].map((each) => ({ text, box: each }));
}

const crosses = ({ samples }: Route, box: Rect): boolean =>
  samples.some((x, k) => k % 2 === 0 && contains(box, { x, y: samples[k + 1] ?? 0 }));

function hintsFor(pen: Pen, flights: readonly PlacedFlight[], layout: ClusterLayout) {
  const droppable = flights.filter(({ flight }) => dropActFor(flight));
  const placed = droppable.find(({ flight }) => flight.kind === 'redo') ?? droppable[0];
  if (!placed || flights.some(({ isLost }) => isLost)) return null;
  const name = placed.flight.kind === 'ack' ? 'an ack' : 'a redo record';
  return { placed, tags: hintPlaces(pen, name, layout) };
}

const kindOf = ({ isLost, flight }: PlacedFlight) => (isLost ? 'lost' : flight.kind);

/**
 * Labels the wires, and one message of each kind: the one that will arrive last, so that the label
 * stays with it. No label covers a message, and those of a write also avoid its wires. Returns the
 * boxes that the messages and their labels take.
 */
export function drawMessageTags(
  pen: Pen,
  flights: readonly PlacedFlight[],
  model: ClusterModel,
  layout: ClusterLayout,
  display: ClusterDisplay,
  hasHint: boolean,
): readonly Rect[] {
  const taken = [...flights.map(messageBox), groupNameBox(model, layout) ?? []].flat();
  if (flights.length === 0) return taken;
  const isFree = (box: Rect): boolean =>
    [taken, obstaclesOf(layout)].every((boxes) => !boxes.some((other) => overlaps(other, box)));
  const labeled = new Set<string>();
  const label = (placed: PlacedFlight, tags: ReturnType<typeof tagPlaces>): void => {
    const { flight, isLost, isDurable } = placed;
    const tag = tags.find(({ box }) => isFree(box));
    if (!tag) return;
    labeled.add(kindOf(placed));
    taken.push(tag.box);
    const tone: Tone = isLost ? 'fail' : MESSAGE_GLYPHS[glyphKindOf(flight)].color;
    pen.withOwner(String(flight.id), 1, () =>
      drawTag(redoPen(pen, isDurable), tag.text, tag.box, tone),
    );
  };
  const hints = hasHint && hintsFor(pen, flights, layout);
  if (hints) label(hints.placed, hints.tags);
  const area = insetRect(layout.bands, 2);
  const wires = model.zones
    .flatMap(({ nodes }) => nodes.filter(({ wire }) => wire))
    .flatMap(({ id }) => routeBetween(layout, model.writerId ?? '', id) ?? []);
  for (const placed of flights.toSorted((a, b) => b.flight.dueUs - a.flight.dueUs)) {
    if (labeled.has(kindOf(placed))) continue;
    const avoided = ['redo', 'ack'].includes(kindOf(placed)) ? wires : [];
    const tags = wordingsOf(placed, display.messageLabels)
      .flatMap((text) => tagPlaces(pen, placed, text))
      .filter(({ box }) => encloses(area, box) && !avoided.some((wire) => crosses(wire, box)));
    label(placed, tags);
  }
  return taken;
}
