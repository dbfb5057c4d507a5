import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryView } from '../../../sim/aurora/volume/view-change.ts';
import { findRecoveringInstance } from '../../../status/components/machines.ts';
import { plural } from '../../../text/format.ts';
import { outlinePath, sectorPath, sideOf } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import type { GroupPlace, HexagonPlace } from '../layout/layout-types.ts';
import {
  drawGroupHexagon,
  type Middle,
  type SegmentAppearance,
  type SegmentSector,
  segmentSectorsOf,
  shapeOf,
} from '../world/copies.ts';
import {
  type MemberSector,
  type QuorumReading,
  readingsOf,
  recoveryQuorumSets,
} from './quorum-readings.ts';

const LOOKS: Readonly<Record<MemberSector['state'], SegmentAppearance>> = {
  acked: 'safe',
  stored: 'stored',
  sent: 'sent',
  missing: 'waits',
  down: 'dead',
  struck: 'empty',
};

/** Middles and size of two or four hexagons that share the place of one. */
function placesFor(count: number, { x, y, r }: HexagonPlace): readonly HexagonPlace[] {
  const [across, small] = count === 2 ? [0.4, 0.38] : [0.34, 0.3];
  const rows = count === 2 ? [-0.06] : [-0.34, 0.34];
  return rows.flatMap((down) =>
    [-1, 1].map((side) => ({ x: x + side * r * across, y: y + r * down, r: r * small })),
  );
}

const LETTERED_PX = 30;
const COUNTED_PX = 28;
const WORDED_PX = 84;
/** From this radius, "of 4 acks" fits between the sectors. */
const UNIT_PX = 100;

/** Where a place changes hands the old member is dashed and the new one dotted, each with its letter beside it. */
function drawChanges(pen: Pen, { x, y, r }: HexagonPlace, { sectors }: QuorumReading): void {
  for (const { slot, member, part } of sectors) {
    if (part === 'settled') continue;
    const tone = part === 'new' ? pen.colors.text : pen.colors.warnText;
    pen.path(`${part}-${member}`, 'mark', sectorPath(slot, shapeOf(r)), [x, y, 1], {
      stroke: tone,
      width: 1.75,
      dash: part === 'new' ? [1, 3] : [5, 3],
    });
    if (r < LETTERED_PX) continue;
    const [a, b] = sideOf(slot, r + 11);
    pen.text(`letter-${member}`, member, x + (a.x + b.x) / 2, y + (a.y + b.y) / 2 + 4.5, {
      face: 'name',
      fill: tone,
      align: 'center',
      role: 'detail',
    });
  }
}

/** A number alone is larger; the smallest hexagons have no room for one. */
function fitting(middle: Middle, { r }: HexagonPlace): Middle {
  if (r < COUNTED_PX) return { ...middle, big: '' };
  return middle.small === undefined ? { ...middle, bigPx: Math.round(r * 0.58) } : middle;
}

function drawReading(
  pen: Pen,
  place: HexagonPlace,
  group: GroupView,
  reading: QuorumReading,
  middle: Middle,
  idPrefix: string,
): void {
  const hosts = new Map(group.segments.map((segment) => [segment.member, segment]));
  const sectors = reading.sectors.map(({ slot, member, state }): SegmentSector => {
    const segment = hosts.get(member);
    const id = `${idPrefix}${segment?.id ?? member}`;
    return { id, slot, host: segment?.host ?? '', appearance: LOOKS[state] };
  });
  drawGroupHexagon(pen, place, sectors, fitting(middle, place));
  drawChanges(pen, place, reading);
}

/** How many have answered, of how many that have to. */
function middleOf(
  { writesOk }: GroupView,
  { acked, needed, sealed }: QuorumReading,
  opens: boolean,
  r: number,
): Middle {
  const safe = sealed && (opens || writesOk);
  const unit = opens || r < UNIT_PX ? '' : ' acks';
  const small = safe && !opens ? 'durable' : needed === null ? '' : `of ${needed}${unit}`;
  return { big: String(acked), sealed: safe, ...(r < WORDED_PX || small === '' ? {} : { small }) };
}

/** A group to which nothing was written yet: what there is of it. */
function drawIdle(
  pen: Pen,
  view: ClusterView,
  group: GroupView,
  place: HexagonPlace,
  isSmall: boolean,
): void {
  const idle = ({ state }: SegmentView): SegmentAppearance =>
    state === 'absent' ? 'empty' : 'rest';
  const sectors = segmentSectorsOf({ view, group }, idle).map((sector, k) => {
    return { ...sector, id: group.segments[k]?.id ?? sector.host };
  });
  const small = isSmall ? {} : { small: plural(group.healthy, 'copy', 'copies') };
  drawGroupHexagon(pen, place, sectors, fitting({ big: String(group.healthy), ...small }, place));
}

/** What the hexagon tells: who has answered a recovery, or who has the newest record; nothing before the first. */
function displayedQuorumSets(group: GroupView, recovery: RecoveryView | null) {
  if (recovery) return recoveryQuorumSets(group, recovery);
  return group.meter ? readingsOf(group, group.meter) : [];
}

/**
 * The group at hand: who has its newest record, or has answered whoever opens the volume. While members change
 * there is one hexagon for each set that has to agree.
 */
export function drawGroup(
  pen: Pen,
  view: ClusterView,
  group: GroupView,
  place: HexagonPlace,
): void {
  const isSmall = place.r < WORDED_PX;
  const recovery = findRecoveringInstance(view)?.recovery ?? null;
  const readings = displayedQuorumSets(group, recovery);
  const [only, second] = readings;
  if (!only) {
    drawIdle(pen, view, group, place, isSmall);
    return;
  }
  const middle = (reading: QuorumReading, { r }: HexagonPlace): Middle =>
    middleOf(group, reading, recovery !== null, r);
  if (!second) {
    drawReading(pen, place, group, only, middle(only, place), '');
    return;
  }
  drawAround(pen, place, readings);
  const places = placesFor(readings.length, place);
  for (const [k, at] of places.entries()) {
    const reading = readings[k];
    if (!reading) continue;
    const idPrefix = reading.members.join('');
    pen.for(`${pen.owner}.${idPrefix}`, 1, () =>
      drawReading(pen, at, group, reading, middle(reading, at), `${idPrefix}:`),
    );
  }
}

/** All the sets together, and how they are joined. */
function drawAround(pen: Pen, { x, y, r }: HexagonPlace, readings: readonly QuorumReading[]): void {
  const { colors } = pen;
  pen.path('around', 'seal', outlinePath(r + 1), [x, y, 1], {
    fill: colors.surface,
    stroke: colors.lineStrong,
    width: 1.25,
  });
  // Four of them leave no room for words.
  if (readings.length > 2) return;
  const joiner = readings[1]?.joiner ?? '';
  pen.text('joiner', joiner, x, y + r * 0.62, {
    face: 'dense',
    fill: colors.muted,
    align: 'center',
  });
}

/** A group among the others: full the one at hand, dashed and crossed one that cannot be written. */
export function drawSmallGroup(
  pen: Pen,
  { id, x, y, r }: GroupPlace,
  { writesOk }: GroupView,
  isAtHand: boolean,
): void {
  const { colors } = pen;
  pen.for(`group:${id}`, 1, () => {
    const edge = writesOk
      ? { stroke: isAtHand ? colors.text : colors.lineStrong, width: 1.25 }
      : { stroke: colors.failStroke, width: 1.75, dash: [3, 2] };
    const fill = isAtHand ? colors.text : colors.surface;
    pen.path('small', 'seal', outlinePath(r), [x, y, 1], { fill, ...edge });
  });
}

/** How many groups found no room beside the others. */
export function drawMoreGroups(pen: Pen, places: readonly GroupPlace[], more: number): void {
  const [first, last] = [places[0], places.at(-1)];
  if (!first || !last || more <= 0) return;
  const x = Math.max(...places.map((place) => place.x)) + last.r + 8;
  pen.text('more-groups', `+${more}`, x, (first.y + last.y) / 2 + 4.5, {
    face: 'dense',
    fill: pen.colors.muted,
  });
}
