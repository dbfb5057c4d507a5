import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display.ts';
import { polar } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { drawZones } from '../../../graphics/scene/landing/ground.ts';
import { type SegmentSector, segmentSectorsOf } from '../../../graphics/scene/world/copies.ts';
import { drawInstance } from '../../../graphics/scene/world/instance.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import {
  drawGroupDiagram,
  drawGroupFlights,
  type GroupDiagramLayout,
  groupHostIds,
  instanceLabel,
  layoutGroupDiagram,
  groupDiagramBoxes as placesOfGroup,
} from '../../../graphics/scene/world/strung-group.ts';
import { currentWriter, isDownOrDestroyed } from '../../../status/components/machines.ts';
import { formatList, plural } from '../../../text/format.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';
import { drawHalf, type Half, halvesOf, placesOfHalves } from './halves.ts';
import { type ClientReplyKind, drawClientReply } from './heard.ts';
import { holdersOf, isTorn, neededIn, reachedBy } from './holders.ts';

/** A group that hangs together, or its two halves. */
interface Stage {
  readonly intact: GroupDiagramLayout | null;
  readonly halves: readonly Half[];
}

const stageOf = (moment: Moment, viewport: QuestionViewport): Stage =>
  isTorn(moment)
    ? { intact: null, halves: halvesOf(moment.view, viewport) }
    : { intact: layoutGroupDiagram(moment.view, viewport), halves: [] };

/** Who has the row, and who knows nothing of it. */
function sectorsAt(moment: Moment): readonly SegmentSector[] {
  const holders = holdersOf(moment);
  return segmentSectorsOf(moment, (segment) => (holders.includes(segment) ? 'safe' : 'empty'));
}

/** What the client of an instance was told of the row; null for one that is not asked. */
function clientReplyAt(id: string, moment: Moment): ClientReplyKind | null {
  if (id === 'W') return moment.write?.stages.length === 5 ? 'committed' : 'waits';
  if (currentWriter(moment.view)?.id !== id) return null;
  const reached = reachedBy(id, moment);
  return holdersOf(moment).some((segment) => reached.includes(segment)) ? 'found' : 'missing';
}

/** The client of whoever a group hangs from, and what it heard. */
function drawClient(
  pen: Pen,
  { instances: [lead], clientsY: y }: GroupDiagramLayout,
  moment: Moment,
  { narrow, scale }: QuestionViewport,
  { side, aside }: { readonly side: 1 | -1; readonly aside: number },
): void {
  const reply = lead && clientReplyAt(lead.instance.id, moment);
  if (!reply) return;
  const { instance, box } = lead;
  const x = box.x + box.w / 2 + aside;
  const sizePx = narrow ? 13 : Math.max(15, Math.round(19 * scale));
  pen.withOwner('client-0', 1, () => {
    if (!isDownOrDestroyed(instance))
      pen.lines('way', 'edge', [x, y + 9, x, box.y], { stroke: pen.colors.wire, width: 1.25 });
    drawClientReply(pen, { x, y }, reply, { side, sizePx });
  });
}

/** One half: the instance that reaches it, its strings, and its copies. */
function drawSide(pen: Pen, half: Half, moment: Moment, viewport: QuestionViewport): void {
  const { colors } = pen;
  const { instances, wires, side, slots } = half;
  const sectors = sectorsAt(moment);
  for (const { instance, box } of instances) {
    const dead = isDownOrDestroyed(instance);
    sectors.forEach(({ slot, appearance, host }, i) => {
      if (dead || !slots.includes(slot)) return;
      const stroke = appearance === 'safe' ? colors.ackStroke : colors.lineStrong;
      const samples = wires[i]?.samples ?? [];
      pen.withOwner(host, 1, () => pen.poly('string', 'edge', samples, { stroke, width: 1.5 }));
    });
    const isWriter = currentWriter(moment.view) === instance;
    const name = instanceLabel(instance, isWriter);
    const isRecovering = instance.state === 'recovering';
    pen.withOwner(instance.id, 1, () =>
      drawInstance(pen, box, { name, isWriter, dead, isRecovering }),
    );
  }
  // On phones what both clients heard stands between them.
  const beside = viewport.narrow
    ? ({ side: side < 0 ? 1 : -1, aside: 16 * side } as const)
    : { side, aside: 0 };
  drawClient(pen, half, moment, viewport, beside);
  const mine = sectors.filter(({ slot }) => slots.includes(slot));
  const { length } = holdersOf(moment).filter(({ slot }) => slots.includes(slot));
  pen.withOwner('group', 1, () => drawHalf(pen, half, mine, length));
}

/** The row that nobody knows any more falls between the halves. */
function drawLost(pen: Pen, { toScreen, narrow, scale }: QuestionViewport): void {
  const { colors } = pen;
  const [cx, top, bottom, r] = narrow ? [195, 232, 338, 10] : [720, 286, 452, 19];
  const [from, to] = [toScreen(cx - 3, top), toScreen(cx + 5, bottom)];
  const points = [to.x, to.y, (from.x + to.x) / 2, (from.y + to.y) / 2, from.x, from.y];
  const tail = { kind: 'tail', id: 'lost.tail', role: 'tail', points } as const;
  pen.items.push({ ...tail, stroke: colors.redo, width: 1.4 * r * scale });
  const turned = [114, 204, 294, 24].flatMap((degrees) => {
    const { x, y } = polar(degrees, r * scale, to);
    return [x, y];
  });
  pen.poly(
    'lost',
    'drama',
    turned,
    { fill: colors.redo, stroke: colors.redoStroke, width: 1.5 },
    true,
  );
}

function drawActors(
  pen: Pen,
  { intact, halves }: Stage,
  moment: Moment,
  viewport: QuestionViewport,
): void {
  for (const half of halves) drawSide(pen, half, moment, viewport);
  if (moment.lost !== null) drawLost(pen, viewport);
  if (!intact) return;
  const { length } = holdersOf(moment);
  const hasQuorum = length >= neededIn(moment.group);
  const centerLabel = {
    value: String(length),
    caption: plural(length, 'copy', 'copies'),
    hasQuorum,
  };
  drawGroupDiagram(pen, intact, viewport, {
    sectors: sectorsAt(moment),
    centerLabel,
    singleClient: true,
  });
  drawClient(pen, intact, moment, viewport, { side: viewport.narrow ? -1 : 1, aside: 0 });
}

const placesOf = ({ intact, halves }: Stage, moment: Moment): Readonly<Record<string, Rect>> =>
  intact ? placesOfGroup(intact, sectorsAt(moment)) : placesOfHalves(halves, sectorsAt(moment));

function described(moment: Moment): string {
  const holders = holdersOf(moment).map(({ host }) => host);
  const torn = isTorn(moment)
    ? 'Six storage nodes, partitioned into two halves'
    : 'Six storage nodes';
  return `${torn}. The new row is on ${formatList(holders) || 'none of them'}.`;
}

/** A group that is torn in two: those who have a row, and those who never heard of it. */
export const threePicture = (measure: MeasureText): DrawMoment =>
  layered(measure, {
    layout: stageOf,
    ground: (pen, { intact }, { narrow, toScreen }) => {
      const center = intact?.hexagon ?? toScreen(narrow ? 195 : 720, narrow ? 322 : 424);
      drawZones(pen, { center, narrow, zones: [], short: true });
    },
    actors: drawActors,
    front: (pen, { intact, halves }, { view, group }, display) => {
      for (const each of intact ? [intact] : halves)
        drawGroupFlights(pen, view, each, groupHostIds(group), display, 1.7);
    },
    places: placesOf,
    hitTargets: (stage, moment) => powerHitTargets(moment.view, placesOf(stage, moment)),
    describe: described,
  });
