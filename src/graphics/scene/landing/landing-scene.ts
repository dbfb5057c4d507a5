/**
 * Draws the landing page's scene: a client, the instances, and the six storage nodes of a protection
 * group around a hexagon that counts acks toward the write quorum (SIGMOD'17 §2.1).
 *
 * A `LandingMoment` is the state to draw, and a `LandingLayout` gives the positions. This file
 * assembles the three layers: AZs (`zones.ts`) in the ground layer, the nodes, instances, client
 * and hexagon (`node-card.ts`, `instance-card.ts`, `client.ts`, `quorum.ts`) in the actor layer,
 * and in-flight messages (`flights.ts`, `tags.ts`) in front.
 */
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import {
  findHostView,
  isDownOrDestroyed,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/nodes.ts';
import type { DisplayItem, MeasureText, Rect, Scene } from '../drawing/display-list.ts';
import { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { type AckTally, servedPage, tallyAcks } from './ack-tally.ts';
import { drawChips, layoutChips } from './chips.ts';
import { drawLandingClient } from './client.ts';
import { drawQuorumRipple, drawVisibleFlights, type LandingRoutes } from './flights.ts';
import { drawInstanceCard } from './instance-card.ts';
import { seatedInstances } from './instances.ts';
import type { LandingDisplayOptions, LandingMoment } from './landing-moment.ts';
import { CARD_SLOTS, type LandingLayout } from './layout.ts';
import { drawNodeCard, type NodeCard, type NodeCardLabel } from './node-card.ts';
import { drawPage } from './page.ts';
import { drawGroupName, drawQuorumHexagon, type QuorumSlot } from './quorum.ts';
import { drawMessageTags, formatWriteLsnRange } from './tags.ts';
import { buildInstanceRoutes, buildWireRoutes } from './wires.ts';
import { drawZoneLabels } from './zone-labels.ts';
import { drawZones } from './zones.ts';

/** The maximum number of records shown on a node card. */
const MAX_RECENT_RECORDS = 12;

/** Returns the group's segments in slot order. */
export const segmentsInSlotOrder = ({
  group,
}: Pick<LandingMoment, 'group'>): readonly SegmentView[] =>
  CARD_SLOTS.flatMap((slot) => group.segments.find((segment) => segment.slot === slot) ?? []);

/**
 * Returns the host ID of each slot, in slot order. The ID is empty if the quorum model leaves the
 * slot unused.
 */
export const hostsInSlotOrder = ({ group }: Pick<LandingMoment, 'group'>): readonly string[] =>
  CARD_SLOTS.map((slot) => group.segments.find((member) => member.slot === slot)?.host ?? '');

/** Returns the bounds of the card of the node that holds a segment. */
export function segmentCardRect(
  moment: Pick<LandingMoment, 'group'>,
  { cards }: LandingLayout,
  segment: string,
): Rect | undefined {
  const member = segmentsInSlotOrder(moment).find(({ id }) => id === segment);
  return member && cards[hostsInSlotOrder(moment).indexOf(member.host)];
}

/** Returns the latest LSNs that any of the segments holds, oldest first. */
export function recentLsnsOf(segments: readonly SegmentView[]): readonly Lsn[] {
  const lsns = segments.flatMap(({ recent, ahead }) => [
    ...recent,
    ...ahead.flatMap(({ first, last }) => [first, last]),
  ]);
  return [...new Set(lsns)].sort((a, b) => a - b).slice(-MAX_RECENT_RECORDS);
}

/**
 * Returns the extra labels of the node cards, by host. One node is labeled "storage node" as an
 * example. While the user steps through a write, the first node to store the write is labeled with
 * its LSNs or SCL.
 */
function cardLabels(moment: LandingMoment): ReadonlyMap<string | undefined, NodeCardLabel> {
  const { write, stepping } = moment;
  const segments = segmentsInSlotOrder(moment);
  const first = stepping ? segments.find(({ host }) => host === write?.storedBy) : undefined;
  const example = [segments[1], segments.at(-1)].find((segment) => segment !== first);
  const labels = new Map<string | undefined, NodeCardLabel>();
  labels.set(example?.host, { kind: 'name', alternatives: ['storage node', 'storage'] });
  if (first && write) {
    const range = formatWriteLsnRange(write);
    const alternatives = write.stages.length === 3 ? [`SCL ${first.scl}`] : [`LSN ${range}`, range];
    labels.set(first.host, { kind: 'lsn', alternatives });
  }
  return labels;
}

function buildNodeCards(moment: LandingMoment, { slots }: AckTally): readonly NodeCard[] {
  const { view, write, page, selectedLsn } = moment;
  const labels = cardLabels(moment);
  const segments = segmentsInSlotOrder(moment);
  const recentLsns = recentLsnsOf(segments);
  const writeLsns = (!page && write?.records) || [];
  return segments.map((segment) => {
    const host = findHostView(view, segment.host);
    const meterSlot = slots.find(({ host }) => host === segment.host);
    const downStatus = host && !isNodeReachable(host) ? nodeStatus(host) : null;
    const isPoweredOff = host !== undefined && isDownOrDestroyed(host);
    const acked = meterSlot?.state === 'acked';
    const label = labels.get(segment.host);
    return {
      name: segment.host,
      downStatus,
      isPoweredOff,
      segment,
      recentLsns,
      writeLsns,
      acked,
      selectedLsn,
      label,
    };
  });
}

function slotState(
  moment: LandingMoment,
  { slots }: AckTally,
  card: NodeCard,
): QuorumSlot['state'] {
  if (card.downStatus) return 'down';
  if (servedPage(moment)?.segment === card.segment.id) return 'read';
  return slots.find(({ host }) => host === card.name)?.state ?? 'missing';
}

/**
 * Draws the nodes, instances, client and quorum hexagon. This layer changes only when a simulation
 * event occurs.
 */
export function buildActorLayer(
  moment: LandingMoment,
  layout: LandingLayout,
  routes: LandingRoutes,
  pen: Pen,
): readonly DisplayItem[] {
  const tally = tallyAcks(moment);
  const cards = buildNodeCards(moment, tally);
  const hosts = hostsInSlotOrder(moment);
  for (const card of cards) {
    const k = hosts.indexOf(card.name);
    const box = layout.cards[k];
    const wire = routes.wires[k];
    if (!box || !wire) continue;
    const up = card.downStatus === null;
    const stroke = { stroke: pen.colors.wire, width: 1.25, ...(up ? {} : { dash: [3, 5] }) };
    pen.withOwner(card.name, 1, () => {
      pen.poly('wire', 'edge', wire.samples, stroke);
      drawNodeCard(pen, card, box, layout);
    });
  }
  drawZoneLabels(pen, moment, layout);
  drawChips(pen, layoutChips(moment, hosts, layout));
  drawLandingClient(pen, moment, layout);
  for (const instance of seatedInstances(moment)) drawInstanceCard(pen, moment, instance, layout);
  // The count may leave out the acks of failed nodes. The filled sectors must not outnumber it.
  const acked = cards.filter((card) => card.acked);
  const counted = [
    ...acked.filter((card) => !card.downStatus),
    ...acked.filter((card) => card.downStatus),
  ].slice(0, tally.acked);
  const slots = cards.map((card) => ({
    slot: card.segment.slot,
    name: card.name,
    state: slotState(moment, tally, card),
    acked: counted.includes(card),
  }));
  drawQuorumHexagon(pen, layout, slots, tally);
  if (moment.view.groups.length > 1) drawGroupName(pen, layout, moment.group.id);
  return pen.items;
}

/** Builds the routes that messages take in a layout. */
export function buildLandingRoutes(layout: LandingLayout): LandingRoutes {
  const wires = buildWireRoutes(layout);
  const routesIn = (az: Az) => buildInstanceRoutes(layout, az, wires);
  return { wires, instances: { A: routesIn('A'), B: routesIn('B'), C: routesIn('C') } };
}

/**
 * Creates a renderer for the landing scene. It caches the ground layer per layout and theme, and
 * the actor layer per moment, so only the front layer is rebuilt on every frame.
 */
export function createLandingScene(measure: MeasureText) {
  let groundCache: {
    layout: LandingLayout;
    theme: string;
    ground: readonly DisplayItem[];
    routes: LandingRoutes;
  } | null = null;
  let actorCache: { moment: LandingMoment; actors: readonly DisplayItem[] } | null = null;
  return {
    frame(moment: LandingMoment, layout: LandingLayout, options: LandingDisplayOptions) {
      const colors = sceneColors(options.theme);
      const isGroundDirty = groundCache?.layout !== layout || groundCache.theme !== options.theme;
      if (groundCache === null || isGroundDirty) {
        const pen = new Pen(colors, measure);
        drawZones(pen, layout);
        groundCache = {
          layout,
          theme: options.theme,
          ground: pen.items,
          routes: buildLandingRoutes(layout),
        };
        actorCache = null;
      }
      const { ground, routes } = groundCache;
      const isNewMoment = actorCache?.moment !== moment;
      if (actorCache === null || isNewMoment) {
        actorCache = {
          moment,
          actors: buildActorLayer(moment, layout, routes, new Pen(colors, measure)),
        };
      }
      const pen = new Pen(colors, measure);
      const hosts = hostsInSlotOrder(moment);
      drawQuorumRipple(pen, moment, layout, options);
      drawVisibleFlights(pen, moment, hosts, routes, layout, options);
      drawMessageTags(pen, moment, hosts, routes, layout, options);
      const [page, { selectedLsn }] = [servedPage(moment), moment];
      const card = page && segmentCardRect(moment, layout, page.segment);
      if (page && card) drawPage(pen, page, layout, card, selectedLsn);
      const size = { width: layout.widthPx, height: layout.heightPx, background: colors.stage };
      const scene: Scene = { ...size, ground, actors: actorCache.actors, front: pen.items };
      return {
        scene,
        dirty: { ground: isGroundDirty, actors: isGroundDirty || isNewMoment, front: true },
      };
    },
  };
}
