import type { Tone, Wordings } from '../../../../analysis/cluster-model/model.ts';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import { dropActFor } from '../../../../status/components/droppable.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { encloses, insetRect, overlaps, rect } from '../../drawing/geometry.ts';
import { glyphKindOf, MESSAGE_GLYPHS } from '../../drawing/glyphs.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterDisplay } from '../display.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawTag, redoPen, TAG_HEIGHT_PX, tagWidth } from '../marks.ts';
import type { PlacedFlight } from './flights.ts';

const GAP_PX = 19;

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

const obstaclesByLayout = new WeakMap<ClusterLayout, readonly Rect[]>();

function obstaclesOf(layout: ClusterLayout): readonly Rect[] {
  const obstacles = obstaclesByLayout.get(layout) ?? [
    ...[...layout.nodes.values()].map(({ box }) => box),
    ...[...layout.instances.values()].flatMap(({ box, count }) => [
      box,
      // A replica has no count, but the label of its redo stream must stay uncovered.
      count ?? rect(box.x + box.w - 70, box.y - 20, 82, 20),
    ]),
    ...layout.zones.flatMap(({ label, folded, overflow }) =>
      [{ ...label, w: Math.min(label.w, 236) }, folded ?? [], overflow?.box ?? []].flat(),
    ),
  ];
  obstaclesByLayout.set(layout, obstacles);
  return obstacles;
}

/** Says how to drop a message, for as long as none is lost. */
function hintsOf(placed: PlacedFlight, { isNarrow }: ClusterLayout): Wordings {
  if (!dropActFor(placed.flight)) return [];
  const hint = `${isNarrow ? 'tap' : 'click'} to drop`;
  return [...namesOf(placed.flight).map((name) => `${name}: ${hint}`), hint];
}

function tagPlaces(pen: Pen, { x, y, valueBox }: PlacedFlight, text: string, isHint: boolean) {
  const [w, h] = [tagWidth(pen, text), TAG_HEIGHT_PX];
  const corners = [
    [(valueBox ? valueBox.x - x - 9 : -GAP_PX) - w, -h / 2],
    [valueBox ? valueBox.x + valueBox.w - x + 9 : GAP_PX, -h / 2],
    [-w / 2, -GAP_PX - h + 4],
    [-w / 2, GAP_PX - 4],
  ] as const;
  // On a phone, only the space below and to the left of the lowest wire is wide enough for the hint.
  const places = isHint ? [...corners, [-w - 4, GAP_PX] as const] : corners;
  return places.map(([dx, dy]) => ({ text, box: rect(x + dx, y + dy, w, h) }));
}

/**
 * Labels one message of each kind: the one that will arrive last, so that the label stays with it.
 * The wires fan out from the writer, so the free side of the outermost one is toward the instances.
 */
export function drawMessageTags(
  pen: Pen,
  flights: readonly PlacedFlight[],
  layout: ClusterLayout,
  display: ClusterDisplay,
  hasHint: boolean,
  groupName: Rect | null,
): void {
  if (flights.length === 0) return;
  const area = insetRect(layout.bands, 2);
  const taken = [
    ...obstaclesOf(layout),
    ...(groupName ? [groupName] : []),
    ...flights.map(({ x, y, valueBox }) => valueBox ?? rect(x - 9, y - 9, 18, 18)),
  ];
  const labeled = new Set<string>();
  const label = (placed: PlacedFlight, isHint: boolean): boolean => {
    const { flight, isLost } = placed;
    const kind = isLost ? 'lost' : flight.kind;
    if (labeled.has(kind)) return false;
    const wordings = isHint ? hintsOf(placed, layout) : wordingsOf(placed, display.messageLabels);
    const tag = wordings
      .flatMap((text) => tagPlaces(pen, placed, text, isHint))
      .find(({ box }) => encloses(area, box) && !taken.some((other) => overlaps(other, box)));
    if (!tag) return false;
    labeled.add(kind);
    taken.push(tag.box);
    const tone: Tone = isLost ? 'fail' : MESSAGE_GLYPHS[glyphKindOf(flight)].color;
    pen.withOwner(String(flight.id), 1, () =>
      drawTag(redoPen(pen, placed.isDurable), tag.text, tag.box, tone),
    );
    return true;
  };
  // The hint is long, and the lowest wire has the most space beside it.
  if (hasHint && !flights.some(({ isLost }) => isLost))
    flights.toSorted((a, b) => b.y - a.y).some((placed) => label(placed, true));
  for (const placed of flights.toSorted((a, b) => b.flight.dueUs - a.flight.dueUs))
    label(placed, false);
}
