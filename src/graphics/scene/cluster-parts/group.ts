/**
 * Draws a protection group as a hexagon with one sector per segment, showing the progress of a
 * write or a recovery toward its quorum (SIGMOD'17 §2.1). `quorum-sets.ts` evaluates the quorum.
 *
 * The other files in this folder draw the remaining parts of the cluster scene: database instances
 * (`instance.ts`), storage nodes (`storage-node.ts`), and each segment's log and status
 * (`segment-track.ts`, `segment-badge.ts`). Each draws part of a `ClusterView` with a `Pen`, at a
 * position that the layout has already computed.
 */
import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import type { RecoveryView } from '../../../sim/aurora/volume/control-views.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { plural } from '../../../text/format.ts';
import { hexagonPath, sectorPath, sectorSide } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import type { GroupHexagonLayout, HexagonLayout } from '../layout/layout-types.ts';
import {
  drawGroupHexagon,
  type HexagonCenterLabel,
  hexagonShapeFor,
  type SegmentAppearance,
  type SegmentSector,
  segmentSectorsOf,
} from '../lesson-diagrams/segments.ts';
import {
  type MemberSector,
  type QuorumSetStatus,
  recoveryQuorumSets,
  writeQuorumSets,
} from './quorum-sets.ts';

const SECTOR_STYLES: Readonly<Record<MemberSector['state'], SegmentAppearance>> = {
  acked: 'acked',
  stored: 'stored',
  sent: 'sent',
  missing: 'pending',
  down: 'dead',
  struck: 'empty',
};

/**
 * Returns the centers and radii of two or four small hexagons that fit inside the given hexagon.
 */
function layoutSubHexagons(count: number, { x, y, r }: HexagonLayout): readonly HexagonLayout[] {
  const [across, small] = count === 2 ? [0.4, 0.38] : [0.34, 0.3];
  const rows = count === 2 ? [-0.06] : [-0.34, 0.34];
  return rows.flatMap((down) =>
    [-1, 1].map((side) => ({ x: x + side * r * across, y: y + r * down, r: r * small })),
  );
}

const MEMBER_LETTER_MIN_RADIUS_PX = 30;
/** The minimum radius at which the caption "of 4 acks" fits between the sectors. */
const UNIT_MIN_RADIUS_PX = 100;

/**
 * Outlines the sectors of members that are being replaced: dashed for the old member, dotted for
 * the new one. Each gets its letter if the hexagon is large enough.
 */
function drawMembershipChanges(
  pen: Pen,
  { x, y, r }: HexagonLayout,
  { sectors }: QuorumSetStatus,
): void {
  for (const { slot, member, role } of sectors) {
    if (role === 'settled') continue;
    const tone = role === 'new' ? pen.colors.text : pen.colors.warnText;
    pen.path(`${role}-${member}`, 'mark', sectorPath(slot, hexagonShapeFor(r)), [x, y, 1], {
      stroke: tone,
      width: 1.75,
      dash: role === 'new' ? [1, 3] : [5, 3],
    });
    if (r < MEMBER_LETTER_MIN_RADIUS_PX) continue;
    const [a, b] = sectorSide(slot, r + 11);
    pen.text(`letter-${member}`, member, x + (a.x + b.x) / 2, y + (a.y + b.y) / 2 + 4.5, {
      face: 'name',
      fill: tone,
      align: 'center',
      role: 'detail',
    });
  }
}

function drawQuorumSet(
  pen: Pen,
  place: HexagonLayout,
  group: GroupView,
  quorumSet: QuorumSetStatus,
  label: HexagonCenterLabel,
  idPrefix: string,
): void {
  const segmentByMember = new Map(group.segments.map((segment) => [segment.member, segment]));
  const sectors = quorumSet.sectors.map(({ slot, member, state }): SegmentSector => {
    const segment = segmentByMember.get(member);
    const id = `${idPrefix}${segment?.id ?? member}`;
    return { id, slot, host: segment?.host ?? '', appearance: SECTOR_STYLES[state] };
  });
  drawGroupHexagon(pen, place, sectors, label);
  drawMembershipChanges(pen, place, quorumSet);
}

/** Returns the center label: the number of acks or, during a recovery, of replies. */
function ackCountLabel(
  { writesOk }: GroupView,
  { acked, needed, hasQuorum }: QuorumSetStatus,
  isRecovering: boolean,
  r: number,
): HexagonCenterLabel {
  const value = String(acked);
  const status = needed === null ? undefined : `of ${needed}`;
  if (isRecovering) return { value, caption: plural(acked, 'reply', 'replies'), status, hasQuorum };
  const caption = plural(acked, 'ack');
  if (hasQuorum && writesOk) return { value, caption, status: 'durable', hasQuorum };
  return status && r >= UNIT_MIN_RADIUS_PX
    ? { value, caption: `${status} acks` }
    : { value, caption, status };
}

/** Draws a protection group that has no writes yet, labeled with its number of healthy segments. */
function drawIdleGroup(pen: Pen, view: ClusterView, group: GroupView, place: HexagonLayout): void {
  const idleStyle = ({ state }: SegmentView): SegmentAppearance =>
    state === 'absent' ? 'empty' : 'idle';
  const sectors = segmentSectorsOf({ view, group }, idleStyle).map((sector, k) => {
    return { ...sector, id: group.segments[k]?.id ?? sector.host };
  });
  const caption = plural(group.healthy, 'copy', 'copies');
  drawGroupHexagon(pen, place, sectors, { value: String(group.healthy), caption });
}

/**
 * Returns the quorum sets to draw: those of the recovery in progress, or else those of the group's
 * latest record. Empty before the first write.
 */
function displayedQuorumSets(group: GroupView, recovery: RecoveryView | null) {
  if (recovery) return recoveryQuorumSets(group, recovery);
  return group.meter ? writeQuorumSets(group, group.meter) : [];
}

/**
 * Draws the focused protection group as a hexagon that shows which segments have the latest record
 * or, during recovery, which have responded. During a membership change, each quorum set gets its
 * own small hexagon.
 */
export function drawFocusedGroup(
  pen: Pen,
  view: ClusterView,
  group: GroupView,
  place: HexagonLayout,
): void {
  const recovery = findRecoveringInstance(view)?.recovery ?? null;
  const quorumSets = displayedQuorumSets(group, recovery);
  const [only, second] = quorumSets;
  if (!only) {
    drawIdleGroup(pen, view, group, place);
    return;
  }
  const labelOf = (quorumSet: QuorumSetStatus, { r }: HexagonLayout): HexagonCenterLabel =>
    ackCountLabel(group, quorumSet, recovery !== null, r);
  if (!second) {
    drawQuorumSet(pen, place, group, only, labelOf(only, place), '');
    return;
  }
  drawQuorumSetsOutline(pen, place, quorumSets);
  const places = layoutSubHexagons(quorumSets.length, place);
  for (const [k, subHexagon] of places.entries()) {
    const quorumSet = quorumSets[k];
    if (!quorumSet) continue;
    const idPrefix = quorumSet.members.join('');
    pen.withOwner(`${pen.owner}.${idPrefix}`, 1, () =>
      drawQuorumSet(
        pen,
        subHexagon,
        group,
        quorumSet,
        labelOf(quorumSet, subHexagon),
        `${idPrefix}:`,
      ),
    );
  }
}

/**
 * Draws the outer hexagon around several quorum sets, and the operator ("and" or "or") that joins
 * them.
 */
function drawQuorumSetsOutline(
  pen: Pen,
  { x, y, r }: HexagonLayout,
  quorumSets: readonly QuorumSetStatus[],
): void {
  const { colors } = pen;
  pen.path('around', 'seal', hexagonPath(r + 1), [x, y, 1], {
    fill: colors.surface,
    stroke: colors.lineStrong,
    width: 1.25,
  });
  // Four small hexagons leave no space for the operator label.
  if (quorumSets.length > 2) return;
  const joiner = quorumSets[1]?.operator ?? '';
  pen.text('joiner', joiner, x, y + r * 0.62, {
    face: 'dense',
    fill: colors.muted,
    align: 'center',
  });
}

/**
 * Draws a protection group as a small hexagon: filled if it is focused, with a dashed border if it
 * cannot accept writes.
 */
export function drawSmallGroup(
  pen: Pen,
  { id, x, y, r }: GroupHexagonLayout,
  { writesOk }: GroupView,
  isFocused: boolean,
): void {
  const { colors } = pen;
  pen.withOwner(`group:${id}`, 1, () => {
    const edge = writesOk
      ? { stroke: isFocused ? colors.text : colors.lineStrong, width: 1.25 }
      : { stroke: colors.failStroke, width: 1.75, dash: [3, 2] };
    const fill = isFocused ? colors.text : colors.surface;
    pen.path('small', 'seal', hexagonPath(r), [x, y, 1], { fill, ...edge });
  });
}

/** Names the focused protection group, above the small hexagons and next to the large one. */
export function drawFocusedGroupName(
  pen: Pen,
  { id }: GroupView,
  large: HexagonLayout,
  places: readonly GroupHexagonLayout[],
): void {
  const [first] = places;
  if (!first) return;
  const side = Math.sign(first.x - large.x);
  pen.text(
    'group-name',
    `PG ${id}`,
    large.x + side * (large.r * 0.866 + 16),
    first.y - first.r - 7,
    {
      face: 'name',
      fill: pen.colors.text,
      align: side > 0 ? 'left' : 'right',
    },
  );
}

/** Draws "+N" for the protection groups that do not fit. */
export function drawHiddenGroupCount(
  pen: Pen,
  places: readonly GroupHexagonLayout[],
  hiddenCount: number,
): void {
  const [first, last] = [places[0], places.at(-1)];
  if (!first || !last || hiddenCount <= 0) return;
  const x = Math.max(...places.map((place) => place.x)) + last.r + 8;
  pen.text('more-groups', `+${hiddenCount}`, x, (first.y + last.y) / 2 + 4.5, {
    face: 'dense',
    fill: pen.colors.muted,
  });
}
