/** Judges the writer's hexagon: its sectors, its number and its outline. */

import { hasTiles } from '../../../analysis/cluster/tiles/has-tiles.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import {
  findSlotAssignment,
  readQuorumOf,
  writeQuorumOf,
} from '../../../sim/aurora/volume/membership.ts';
import { type Quorum, satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { groupIds, membershipOf } from '../claims/run-copy.testkit.ts';
import { faultOf } from './engine.testkit.ts';
import {
  COLORS,
  type Fact,
  type Frame,
  fact,
  namedGroup,
  shapeOf,
  textOf,
} from './frame.testkit.ts';

type Unit = 'acks' | 'replies' | 'nodes up';

const setsOf = (quorum: Quorum): readonly Quorum[] =>
  'k' in quorum ? [quorum] : 'and' in quorum ? quorum.and : quorum.or;
const membersOf = (quorum: Quorum): readonly string[] =>
  'k' in quorum ? quorum.of : [...new Set(setsOf(quorum).flatMap(membersOf))];

/** Several hexagons have their sets' names in place of a unit, so those are not read. */
function readUnit(frame: Frame): Unit | undefined {
  const text = textOf(frame, 'seat:.needed') ?? '';
  if (/\bup\b/.test(text)) return 'nodes up';
  if (text.includes('repl')) return 'replies';
  const isWriting = getCurrentWriter(frame.world).state === 'open' && frame.log.replies.size === 0;
  return text.includes('ack') || isWriting ? 'acks' : undefined;
}

/** A step counts its own write. Otherwise, it is the group's last record, or the oldest that waits. */
function countedLsns({ world, log, records, follows }: Frame, id: number): readonly number[] {
  const own = records.findLast(({ group }) => group === id);
  if (follows && own) return [own.lsn];
  const { groups, volume } = getCurrentWriter(world).context;
  const { boxcar, points } = groups.at(id)!;
  const waiting = log.records.filter(({ lsn, group }) => group === id && lsn > volume.vcl);
  const isUnsent = !records.some(({ kind }) => kind === 'commit') || boxcar.length > 0;
  return [
    boxcar[0]?.prevSegmentLsn ?? points.tail,
    waiting[0]?.lsn ?? [],
    // With many nodes, the count stays with its write when another reaches the same group.
    own && hasTiles(world.network.cluster.config) ? own.lsn : [],
    isUnsent ? Infinity : [],
  ].flat();
}

/** Returns each set of members that the hexagon may count. */
function trueCounts(frame: Frame, unit: Unit, group: number, ids: readonly string[]) {
  if (unit === 'nodes up') return [ids.filter((id) => !faultOf(frame.world, id))];
  if (unit === 'replies') return [ids.filter((id) => frame.log.replies.has(id))];
  const { members, points } = getCurrentWriter(frame.world).context.groups.at(group)!;
  return countedLsns(frame, group).map((lsn) =>
    ids.filter((id) => (points.scl[members.indexOf(id as SegmentId)] ?? 0) >= lsn),
  );
}

function* judgeSet(
  frame: Frame,
  owner: string,
  unit: Unit,
  group: number,
  set: Quorum,
): Iterable<Fact> {
  const { world, shapes } = frame;
  const [ids, of] = [membersOf(set), `group ${group}`];
  const seatOf = (id: string) =>
    owner + findSlotAssignment(membershipOf(world, group), id as SegmentId)?.slot;
  const sectorOf = (id: string) => shapeOf(frame, 'path', `${seatOf(id)}.sector`);
  const solid = ids.filter(
    (id) => sectorOf(id)?.fill === (unit === 'nodes up' ? COLORS.tick : COLORS.ack),
  );
  // An ack that arrived after the quorum is pale, and is left out of the number.
  const counted = ids.filter((id) => solid.includes(id) || shapes.has(`${seatOf(id)}.late`));
  yield fact(`hexagon ${unit}`, of, counted, ...trueCounts(frame, unit, group, ids));
  const number = textOf(frame, `${owner}.count`) ?? textOf(frame, `${owner}.needed`);
  if (number) yield fact('hexagon number', of, Number.parseInt(number, 10), solid.length);
  if (!world.network.blocked.length)
    yield fact(
      'hexagon faults',
      of,
      ids.filter((id) => sectorOf(id)?.dash),
      ids.filter((id) => faultOf(world, id)),
    );
  if (unit !== 'acks') return;
  const isGreen = shapeOf(frame, 'path', `${owner}.outline`)?.stroke === COLORS.ackStroke;
  for (const some of [solid, counted])
    yield fact(
      'hexagon quorum',
      of,
      isGreen,
      satisfiesQuorum(set, (id) => some.includes(id)),
    );
}

/** One hexagon that stands for several sets shows the worst if all are needed, and else the best. */
function judgeDecidingSet(
  frame: Frame,
  unit: Unit,
  group: number,
  quorum: Quorum,
): readonly Fact[] {
  const judged = trueCounts(frame, unit, group, membersOf(quorum)).flatMap((counted) => {
    const scoreOf = (set: Quorum): number =>
      (satisfiesQuorum(set, (id) => counted.includes(id)) ? 100 : 0) +
      membersOf(set).filter((id) => counted.includes(id)).length;
    const deciding = ('or' in quorum ? Math.max : Math.min)(...setsOf(quorum).map(scoreOf));
    return setsOf(quorum)
      .filter((set) => scoreOf(set) === deciding)
      .map((set) => [...judgeSet(frame, 'seat:', unit, group, set)]);
  });
  return (
    judged.find((facts) => facts.every(({ drawn, allowed }) => allowed.includes(drawn))) ??
    judged[0]!
  );
}

export function* judgeHexagon(frame: Frame): Iterable<Fact> {
  const { world, shapes } = frame;
  const [unit, group] = [readUnit(frame), groupIds(world).length > 1 ? namedGroup(frame) : 0];
  if (!shapes.has('seat:.outline') || !unit || group === undefined) return;
  const quorum = (unit === 'replies' ? readQuorumOf : writeQuorumOf)(membershipOf(world, group));
  const sets = setsOf(quorum);
  if (sets.length > 1 && !shapes.has('seat1:.outline'))
    yield* judgeDecidingSet(frame, unit, group, quorum);
  else
    for (const [k, set] of sets.entries())
      yield* judgeSet(frame, `seat${k || ''}:`, unit, group, set);
}
