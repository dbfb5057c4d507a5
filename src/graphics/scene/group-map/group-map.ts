/**
 * Shows which storage nodes hold each protection group (SIGMOD'17 §2.2). As in the cluster picture, a
 * band is an Availability Zone and a row is a machine, but here a column is a protection group. The
 * path from the chosen page to its six nodes has one color.
 */
import { formatList } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import type { ClusterTarget, FrameDisplay } from '../cluster/display.ts';
import { drawCard, drawLabels } from '../cluster/machine.ts';
import { DASH, font } from '../cluster/marks.ts';
import { drawnMessages, dropTargets } from '../cluster/messages/drop-targets.ts';
import { machineTargets, zoneTarget } from '../cluster/targets.ts';
import { drawBand, drawZoneLabel } from '../cluster/zones.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { flightPathFraction } from '../drawing/flight-progress.ts';
import { drawGlyph, drawLostMessageMark } from '../drawing/glyphs.ts';
import type { Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
import type { GroupMapData } from './data.ts';
import { type GroupMapLayout, layoutGroupMap } from './layout.ts';
import { drawBeams, drawVolume } from './volume.ts';

const machinesOf = ({ cluster }: GroupMapData) =>
  cluster.zones.flatMap(({ instances, nodes }) => [...instances, ...nodes]);

function drawZones(
  pen: Pen,
  { zones, isWide, nodeX, bands, em }: GroupMapLayout,
  data: GroupMapData,
): void {
  for (const [k, zone] of data.cluster.zones.entries()) {
    const place = zones[k];
    if (!place) continue;
    pen.withOwner(`zone:${zone.az}`, 1, () => {
      drawBand(pen, place, zone.failure?.name === 'down');
      drawZoneLabel(pen, zone, place, true);
    });
  }
  const style = { face: font(Math.max(12, em - 2), 600), fill: pen.colors.muted };
  if (isWide) pen.text('heading', 'Storage nodes', nodeX, bands.y - em / 2, style);
}

function drawMachines(pen: Pen, { machines, wires }: GroupMapLayout, data: GroupMapData): void {
  const { pageStroke, failStroke } = pen.colors;
  for (const { node, route } of wires) {
    const style =
      node.health === 'up' ? { stroke: pageStroke, width: 2 } : { stroke: failStroke, dash: DASH };
    pen.withOwner(`wire:${data.cluster.writerId}-${node.id}`, 1, () =>
      pen.poly('wire', 'edge', route.samples, style),
    );
  }
  for (const machine of machinesOf(data)) {
    const place = machines.get(machine.id);
    if (!place) continue;
    const shown = machine.health === 'up' ? { ...machine, note: null } : machine;
    pen.withOwner(machine.id, 1, () => {
      drawCard(pen, shown, place, false);
      drawLabels(pen, shown, 'names' in machine ? machine.names : [machine.id], place, true);
    });
  }
}

const placeMessages = (
  { wires }: GroupMapLayout,
  { cluster }: GroupMapData,
  { shownUs }: FrameDisplay,
) =>
  cluster.flights.flatMap((flight) => {
    const { kind, fromHost, toHost } = flight;
    const wire = wires.find(({ node }) => node.id === (kind === 'ack' ? fromHost : toHost));
    if (!wire || (kind !== 'redo' && kind !== 'ack')) return [];
    const fraction = flightPathFraction(flight, shownUs);
    return { flight, ...wire.route.pointAt(kind === 'ack' ? 1 - fraction : fraction) };
  });

/** Each group is one button that steps through its pages, so the keyboard need not pass forty. */
const pageTargets = (
  { groups }: GroupMapLayout,
  { chosen }: GroupMapData,
): readonly ClusterTarget[] =>
  groups.flatMap(({ id, box: whole, pages }) => {
    const targets = pages.map(({ no, box, chooses }) => ({
      id: `page:${no}`,
      name: `Choose page ${no}`,
      entity: null,
      chooses,
      isPointerOnly: true,
      ...box,
    }));
    const next = targets[(pages.findIndex(({ no }) => no === chosen.page) + 1) % pages.length];
    if (!next) return [];
    const name = `${next.name}, in protection group ${id}`;
    return [{ ...next, ...whole, id: `group:${id}`, name, isPointerOnly: false }, ...targets];
  });

function hitTargets(layout: GroupMapLayout, data: GroupMapData): readonly ClusterTarget[] {
  if (!data.isPlaced) return pageTargets(layout, data);
  return [
    ...pageTargets(layout, data),
    ...data.cluster.zones.flatMap((zone, k) => {
      const place = layout.zones[k];
      return (place && zoneTarget(zone, place)) ?? [];
    }),
    ...machinesOf(data).flatMap((each) => machineTargets(each, layout.machines.get(each.id))),
  ];
}

/** Besides the machines, the boxes are the chosen `piece` of the volume and the column of its `nodes`. */
function boxes(
  { groups, columns, machines, zones, area }: GroupMapLayout,
  { chosen, isPlaced }: GroupMapData,
): Record<string, Rect> {
  const piece = groups[chosen.group]?.box ?? area;
  if (!isPlaced) return { piece };
  const cards = Object.fromEntries([...machines].map(([id, { box }]) => [id, box]));
  const bands = Object.fromEntries(zones.map(({ az, band }) => [`zone:${az}`, band]));
  return { ...bands, piece, nodes: columns[chosen.group] ?? area, ...cards };
}

function describe(data: GroupMapData, { holders }: GroupMapLayout): string {
  const { groups, chosen, isPlaced, written, databases } = data;
  const volume = `A volume of ${groups.flat().length} pages is split into ${groups.length} protection groups. Page ${chosen.page} is in group ${chosen.group}.`;
  if (!isPlaced) return volume;
  const sharing = databases.filter((_, k) =>
    groups[chosen.group]?.some(({ database }) => database === k),
  );
  return [
    volume,
    `That group is on the storage nodes ${formatList(holders.map(({ node }) => node.id))}.`,
    written && `${quoteWord(written.word)} has reached ${written.holders.length} of them.`,
    sharing.length > 0 && `It holds pages of ${formatList(sharing)}.`,
    ...machinesOf(data).map(({ id, health, status }) => health !== 'up' && `${id}: ${status}.`),
  ]
    .filter(Boolean)
    .join(' ');
}

export function createGroupMapRenderer(measure: MeasureText): DiagramRenderer<GroupMapData> {
  let messages: ReturnType<typeof placeMessages> = [];
  const render = createLayeredRenderer<GroupMapData, GroupMapLayout>(measure, {
    layout: layoutGroupMap,
    drawActors(pen, layout, data) {
      if (data.isPlaced) {
        drawZones(pen, layout, data);
        drawBeams(pen, layout, data);
        drawMachines(pen, layout, data);
      }
      drawVolume(pen, layout, data);
    },
    drawFront(pen, layout, data, display) {
      messages = placeMessages(layout, data, display);
      for (const { flight, x, y } of messages)
        pen.withOwner(`flight:${flight.id}`, 1, () => {
          if (flight.droppedUs === undefined)
            drawGlyph(pen, flight.kind, x, y, { scale: layout.em / 12 });
          else drawLostMessageMark(pen, x, y, 1);
        });
    },
    hitTargets,
    boxes,
    describe,
  });
  return (...frame) => ({
    ...render(...frame),
    messageTargets: () => dropTargets(drawnMessages(messages, 1)),
  });
}
