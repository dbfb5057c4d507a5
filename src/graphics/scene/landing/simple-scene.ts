import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import {
  findHostView,
  isDownOrDestroyed,
  isNodeReachable,
  nodeStatus,
} from '../../../status/components/machines.ts';
import type { DisplayItem, Measure, Rect, Scene } from '../drawing/display.ts';
import { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { shades } from '../theme/shades.ts';
import { Tracer } from '../travel/route.ts';
import { drawClient } from './client.ts';
import { drawThirds } from './ground.ts';
import { CARD_SLOTS, type LandingLayout } from './layout.ts';
import { drawOthers, otherHosts } from './others.ts';
import type { drawPage } from './page.ts';
import { drawNodeCard, type NodeCard, type NodeCardLabel } from './plate.ts';
import { drawQuorum, type Seat } from './quorum.ts';
import type { LandingDisplayOptions, LandingMoment } from './simple-moment.ts';
import { drawTags, lsnRange } from './tags.ts';
import { type Tally, tallyOf } from './tally.ts';
import { drawTravellers, drawWave, type LandingRoutes } from './travellers.ts';
import { wiresOf } from './wires.ts';

/** Records that have a place on every plate. */
const PLACES = 12;

/** The member of each place, in slot order. */
export const membersInSlots = ({ group }: Pick<LandingMoment, 'group'>): readonly SegmentView[] =>
  CARD_SLOTS.flatMap((slot) => group.segments.find((segment) => segment.slot === slot) ?? []);

/** Whose copy stands at each place, in slot order; '' where a rule does with fewer copies. */
export const hostsInSlots = ({ group }: Pick<LandingMoment, 'group'>): readonly string[] =>
  CARD_SLOTS.map((slot) => group.segments.find((member) => member.slot === slot)?.host ?? '');

/** The plate of a copy. */
export function segmentCardRect(
  moment: Pick<LandingMoment, 'group'>,
  { cards }: LandingLayout,
  segment: string,
): Rect | undefined {
  const member = membersInSlots(moment).find(({ id }) => id === segment);
  return member && cards[hostsInSlots(moment).indexOf(member.host)];
}

/** The newest records that any copy holds, oldest first. */
export function newest(segments: readonly SegmentView[]): readonly Lsn[] {
  const lsns = segments.flatMap(({ recent, ahead }) => [
    ...recent,
    ...ahead.flatMap(({ first, last }) => [first, last]),
  ]);
  return [...new Set(lsns)].sort((a, b) => a - b).slice(-PLACES);
}

/** One node is labeled as the example of its kind. During a step, the node that stored the write first shows LSNs. */
function labelsOf(moment: LandingMoment): ReadonlyMap<string | undefined, NodeCardLabel> {
  const { write, stepping } = moment;
  const segments = membersInSlots(moment);
  const first = stepping ? segments.find(({ host }) => host === write?.storedBy) : undefined;
  const example = [segments[0], segments.at(-1)].find((segment) => segment !== first);
  const labels = new Map<string | undefined, NodeCardLabel>();
  labels.set(example?.host, { kind: 'name', wordings: ['storage node'] });
  if (first && write) {
    const range = lsnRange(write);
    const wordings = write.stages.length === 3 ? [`SCL ${first.scl}`] : [`LSN ${range}`, range];
    labels.set(first.host, { kind: 'lsn', wordings });
  }
  return labels;
}

function buildNodeCards(moment: LandingMoment, { slots }: Tally): readonly NodeCard[] {
  const { view, write, page, selectedLsn } = moment;
  const labels = labelsOf(moment);
  const segments = membersInSlots(moment);
  const places = newest(segments);
  const fresh = (!page && write?.records) || [];
  return segments.map((segment) => {
    const host = findHostView(view, segment.host);
    const seat = slots.find(({ host }) => host === segment.host);
    const away = host && !isNodeReachable(host) ? nodeStatus(host) : null;
    const off = host !== undefined && isDownOrDestroyed(host);
    const acked = seat?.state === 'acked';
    const label = labels.get(segment.host);
    return { name: segment.host, away, off, segment, places, fresh, acked, selectedLsn, label };
  });
}

function seatState({ page }: LandingMoment, { slots }: Tally, card: NodeCard): Seat['state'] {
  if (page?.segment === card.segment.id) return 'read';
  if (card.away) return 'down';
  return slots.find(({ host }) => host === card.name)?.state ?? 'missing';
}

/** Machines, client and quorum: what an event may change. */
export function actorItems(
  moment: LandingMoment,
  layout: LandingLayout,
  routes: LandingRoutes,
  pen: Pen,
): readonly DisplayItem[] {
  const tally = tallyOf(moment);
  const cards = buildNodeCards(moment, tally);
  const places = hostsInSlots(moment);
  for (const card of cards) {
    const k = places.indexOf(card.name);
    const box = layout.cards[k];
    const wire = routes.wires[k];
    if (!box || !wire) continue;
    const up = card.away === null;
    const stroke = { stroke: pen.colors.wire, width: 1.25, ...(up ? {} : { dash: [3, 5] }) };
    pen.for(card.name, 1, () => {
      pen.poly('wire', 'edge', wire.samples, stroke);
      drawNodeCard(pen, card, box, layout);
    });
  }
  drawOthers(pen, otherHosts(moment.view, places, layout), layout);
  drawClient(pen, moment, layout);
  const seats = cards.map((card) => ({
    slot: card.segment.slot,
    name: card.name,
    state: seatState(moment, tally, card),
    acked: card.acked,
  }));
  drawQuorum(pen, layout, seats, tally);
  return pen.items;
}

/** The ways that messages take in a picture of this layout. */
export function buildLandingRoutes(layout: LandingLayout): LandingRoutes {
  const { client, writer } = layout;
  const clientRoute = new Tracer().to(client.x, client.y).to(client.x, writer.y).route();
  return { wires: wiresOf(layout), client: clientRoute };
}

/**
 * The simple stage, frame by frame: the ground is made for a layout, plates and quorum for an event, and only
 * what moves for every frame.
 */
export function createLandingScene(measure: Measure) {
  let grounded: {
    layout: LandingLayout;
    theme: string;
    ground: readonly DisplayItem[];
    routes: LandingRoutes;
  } | null = null;
  let acted: { moment: LandingMoment; actors: readonly DisplayItem[] } | null = null;
  return {
    /** `withPage`: what draws a page, which is wanted long after the first picture. */
    frame(
      moment: LandingMoment,
      layout: LandingLayout,
      options: LandingDisplayOptions,
      withPage?: typeof drawPage,
    ) {
      const colors = shades(options.theme);
      const isFresh = grounded?.layout !== layout || grounded.theme !== options.theme;
      if (grounded === null || isFresh) {
        const pen = new Pen(colors, measure);
        drawThirds(pen, layout);
        grounded = {
          layout,
          theme: options.theme,
          ground: pen.items,
          routes: buildLandingRoutes(layout),
        };
        acted = null;
      }
      const { ground, routes } = grounded;
      const isNew = acted?.moment !== moment;
      if (acted === null || isNew) {
        acted = { moment, actors: actorItems(moment, layout, routes, new Pen(colors, measure)) };
      }
      const pen = new Pen(colors, measure);
      const hosts = hostsInSlots(moment);
      drawWave(pen, moment, layout, options);
      drawTravellers(pen, moment, hosts, routes, layout, options);
      drawTags(pen, moment, hosts, routes, layout, options);
      const { page, selectedLsn } = moment;
      const card = page && segmentCardRect(moment, layout, page.segment);
      if (page && card) withPage?.(pen, page, layout, card, selectedLsn);
      const size = { width: layout.widthPx, height: layout.heightPx, background: colors.stage };
      const scene: Scene = { ...size, ground, actors: acted.actors, front: pen.items };
      return { scene, dirty: { ground: isFresh, actors: isFresh || isNew, front: true } };
    },
  };
}
