/** Judges the tiles: each copy's square, and each repair between two of them. */

import type { Point, RectItem } from '../../../graphics/scene/drawing/display-list.ts';
import { center, contains } from '../../../graphics/scene/drawing/geometry.ts';
import type { Segment } from '../../../sim/aurora/storage/segment.ts';
import { getCurrentWriter, getSegment } from '../../../sim/aurora/view/view-actors.ts';
import { readQuorumOf, writeQuorumOf } from '../../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { seconds } from '../../../sim/engine/time.ts';
import { groupIds, membershipOf, segmentsOf } from '../claims/run-copy.testkit.ts';
import { faultOf, isAnnulled, isDurable, isLinkCut } from './engine.testkit.ts';
import { COLORS, type Fact, type Frame, fact, shapeOf, textOf } from './frame.testkit.ts';
import { trueLine } from './line.testkit.ts';

/** Each state's fill, outline and mark. The picture's key would repeat a swap of two colors. */
const LOOKS = {
  idle: [COLORS.copy],
  new: [COLORS.text],
  awaited: [COLORS.card, COLORS.redoStroke],
  pending: [COLORS.redo, COLORS.redoStroke],
  durable: [COLORS.ack],
  down: [COLORS.failStroke],
  destroyed: [COLORS.card, COLORS.failStroke, 'dashed'],
  'no quorum': [COLORS.card, COLORS.failStroke, 'slash'],
  source: [COLORS.gossip],
  target: [COLORS.card, COLORS.gossipStroke],
  behind: [COLORS.card, COLORS.gossipStroke, 'dashed'],
  rebuilt: [COLORS.gossipStroke, COLORS.gossipStroke, 'check'],
};
type State = keyof typeof LOOKS;
export const SQUARE_STATES = Object.keys(LOOKS);
const STATE_BY_LOOK = new Map(Object.entries(LOOKS).map(([state, look]) => [look.join(), state]));
const REBUILT_US = seconds(30);

function readState({ shapes }: Frame, { id, fill, stroke, dash }: RectItem): string {
  const marks = ['slash', 'check'].filter((mark) => shapes.has(`${id}-${mark}`));
  const look = [fill, stroke, dash && 'dashed', ...marks].filter(Boolean).join();
  return STATE_BY_LOOK.get(look) ?? look;
}

/** Returns the copy from which a segment can now receive its pages. */
function sourceOf({ world, log }: Frame, { id, host, hydration }: Segment): Segment | undefined {
  const asked = hydration && log.copySources.get(id);
  if (!asked || faultOf(world, id) || faultOf(world, asked)) return undefined;
  const source = getSegment(world, asked).context;
  return isLinkCut(world, host, source.host) ? undefined : source;
}

/** A copy behind a cut link may or may not count, because gossip can still carry its records. */
function hasQuorums({ world }: Frame, group: number, countsCutLinks: boolean): boolean {
  const membership = membershipOf(world, group);
  const counts = (id: string): boolean =>
    !faultOf(world, id) &&
    (countsCutLinks ||
      world.network.blocked.length === 0 ||
      !isLinkCut(
        world,
        getCurrentWriter(world).context.id,
        getSegment(world, id as SegmentId).context.host,
      ));
  return [writeQuorumOf, readQuorumOf].every((of) => satisfiesQuorum(of(membership), counts));
}

function restingState({ world, log }: Frame, { id, group }: Segment): State {
  if (getSegment(world, id).state === 'catchingUp') return 'behind';
  if (world.position.timeUs - (log.copiedUs.get(id) ?? -Infinity) < REBUILT_US) return 'rebuilt';
  const isGrown = group >= world.network.cluster.config.groups;
  return isGrown && group === groupIds(world).at(-1) ? 'new' : 'idle';
}

function writtenState({ world }: Frame, { id, scl, aboveGap }: Segment, record: LogRecord): State {
  if (isAnnulled(world, record)) return 'idle';
  if (record.lsn <= scl || aboveGap.some(({ lsn }) => lsn === record.lsn))
    return isDurable(world, record) ? 'durable' : 'pending';
  return getSegment(world, id).state === 'catchingUp' ? 'behind' : 'awaited';
}

/** Returns each record that the group's squares may show, and undefined if they may show none. */
function shownRecords(frame: Frame, group: number): readonly (LogRecord | undefined)[] {
  const { records, follows, shapes } = frame;
  if (follows === 'read' || frame.isAboutHealing) return [undefined];
  const lastOf = (write: readonly LogRecord[]) => write.findLast((each) => each.group === group);
  const own = lastOf(records);
  if (own) return [own];
  const waiting = trueLine(frame).map(lastOf).find(Boolean);
  return shapes.has('line.order') ? [waiting] : [waiting, undefined];
}

const squareId = ({ host, id }: Segment): string => `${host}.copy-${id}`;

function* judgeGroup(frame: Frame, group: number, segments: readonly Segment[]): Iterable<Fact> {
  const sources = segments.map((each) => sourceOf(frame, each));
  const quorums = [true, false].map((countsCutLinks) => hasQuorums(frame, group, countsCutLinks));
  const records = shownRecords(frame, group);
  function statesOf(segment: Segment): readonly State[] {
    const fault = faultOf(frame.world, segment.id);
    if (fault) return [fault];
    if (segment.hydration) return ['target'];
    if (sources.includes(segment)) return ['source'];
    const resting = quorums.map((has) => (has ? restingState(frame, segment) : 'no quorum'));
    return records.flatMap((record) => (record ? writtenState(frame, segment, record) : resting));
  }
  for (const segment of segments) {
    const square = shapeOf(frame, 'rect', squareId(segment));
    if (square) yield fact('square', square.id, readState(frame, square), ...statesOf(segment));
  }
}

function* judgeRepair(frame: Frame, target: Segment): Iterable<Fact> {
  const [source, owner] = [sourceOf(frame, target), `repair:${target.id}`];
  if (!source || !target.hydration) return;
  const points = shapeOf(frame, 'poly', `${owner}.way`)?.points ?? [];
  const pointAt = (k: number): Point => ({ x: points.at(k) ?? NaN, y: points.at(k + 1) ?? NaN });
  const [start, end] = [pointAt(0), pointAt(-2)];
  for (const [segment, point] of [
    [source, start],
    [target, end],
  ] as const) {
    const box =
      shapeOf(frame, 'rect', squareId(segment)) ?? shapeOf(frame, 'rect', `${segment.host}.plate`);
    yield fact('repair end', `${owner} at ${segment.id}`, box && contains(box, point), true);
  }
  const { chunk, chunks, chunkUs, sinceUs } = target.hydration;
  const copied =
    (chunk + (sinceUs === null ? 0 : (frame.world.position.timeUs - sinceUs) / chunkUs)) / chunks;
  const traveler = shapeOf(frame, 'rect', `${owner}.traveler`);
  const fromStart = ({ x, y }: Point) => Math.hypot(x - start.x, y - start.y);
  const share = traveler ? fromStart(center(traveler)) / fromStart(end) : NaN;
  yield fact('repair progress', `${owner} at ${share}`, Math.abs(share - copied) < 0.02, true);
}

export function* judgeTiles(frame: Frame): Iterable<Fact> {
  const { world, shapes, hasTiles } = frame;
  if (!hasTiles) return;
  const groups = groupIds(world).map((id) => segmentsOf(world, id).map(({ context }) => context));
  const [all, items] = [groups.flat(), [...shapes.values()]];
  for (const [id, segments] of groups.entries()) yield* judgeGroup(frame, id, segments);
  for (const segment of all.filter(({ hydration }) => hydration))
    yield* judgeRepair(frame, segment);
  const ways = items.filter(({ id }) => /^repair:.*\.way$/.test(id));
  yield fact(
    'repairs',
    'the volume',
    ways.length,
    all.filter((each) => sourceOf(frame, each)).length,
  );
  const squares = items.filter(({ id, role }) => role === 'pip' && id.includes('.copy-'));
  for (const node of world.network.cluster.hosts) {
    const own = all.filter(({ host }) => host === node).map(squareId);
    const drawn = squares.filter(({ of }) => of === node).map(({ id }) => id);
    const number = textOf(frame, `${node}.copies`)?.match(/^\d+/);
    yield number
      ? fact('copies', node, number, own.length)
      : fact('copies', node, drawn.sort(), own.sort());
  }
}
