/** Judges the volume map. It finds a mark's group from its position, as a reader does. */

import { minIndex } from 'd3-array';
import { center } from '../../../graphics/scene/drawing/geometry.ts';
import { getCurrentWriter, getSegment } from '../../../sim/aurora/view/view-actors.ts';
import { groupIds, membershipOf } from '../claims/run-copy.testkit.ts';
import { faultOf, isAnnulled, isDurable } from './engine.testkit.ts';
import { COLORS, type Fact, type Frame, fact, shapeOf, textOf } from './frame.testkit.ts';

type GroupAt = (x: number) => number;

const membersOf = ({ world }: Frame, group: number) =>
  membershipOf(world, group).places.map(({ member }) => member);

function* judgeLosses(frame: Frame, groupAt: GroupAt): Iterable<Fact> {
  // A copy behind a cut link may or may not count, because gossip can still carry its records.
  if (frame.world.network.blocked.length > 0) return;
  const drawn = new Map<number, string>();
  for (const item of frame.shapes.values())
    if (item.kind === 'text' && item.id.startsWith('map.lost-count'))
      drawn.set(groupAt(item.x), item.text);
  for (const id of groupIds(frame.world)) {
    const lost = membersOf(frame, id).filter((member) => faultOf(frame.world, member)).length;
    if (lost > 0 || drawn.has(id)) yield fact('map loss', `group ${id}`, drawn.get(id), lost);
  }
}

function* judgeCells(frame: Frame, groupAt: GroupAt): Iterable<Fact> {
  const { shapes, world, log, isAboutHealing } = frame;
  const groupsIn = (color: string) =>
    [...shapes.values()].flatMap((item) =>
      item.kind === 'rect' && item.id.startsWith('map.cell') && item.fill === color
        ? groupAt(center(item).x)
        : [],
    );
  const [pending, durable] = [groupsIn(COLORS.redo), groupsIn(COLORS.ack)];
  const live = log.records.filter((record) => !isAnnulled(world, record));
  for (const id of pending)
    yield fact(
      'map pending',
      `group ${id}`,
      live.some((each) => each.group === id && !isDurable(world, each)),
      true,
    );
  for (const id of durable)
    yield fact(
      'map durable',
      `group ${id}`,
      live.some((each) => each.group === id && isDurable(world, each)),
      true,
    );
  for (const { group } of getCurrentWriter(world).context.volume.pending)
    yield fact(
      'map lit',
      `group ${group}`,
      [...pending, ...durable].includes(group),
      !isAboutHealing,
    );
}

function* judgeRoute(frame: Frame, groupAt: GroupAt): Iterable<Fact> {
  const text = textOf(frame, 'map.route') ?? '';
  const [, page, named, nodes = ''] = /page (\d+), in group (\d+), whose ([^.]*)/.exec(text) ?? [];
  if (!page) return;
  const group = Math.floor(Number(page) / frame.world.network.cluster.config.pagesPerGroup);
  const outlined = groupAt(center(shapeOf(frame, 'rect', 'map.route-column')!).x);
  const hosts = membersOf(frame, group).map((id) => getSegment(frame.world, id).context.host);
  yield fact(
    'map route',
    text,
    [named, outlined, nodes.match(/[ABC]\d+/g)?.sort()],
    [group, group, hosts.sort()],
  );
}

export function* judgeMap(frame: Frame): Iterable<Fact> {
  const xs = shapeOf(frame, 'lines', 'map.columns')?.points.filter((_, k) => k % 4 === 0);
  if (!xs && !frame.hasTiles) return;
  yield fact('map columns', 'the volume', xs?.length, groupIds(frame.world).length);
  const groupAt: GroupAt = (x) => minIndex(xs ?? [], (each) => Math.abs(each - x));
  for (const judge of [judgeLosses, judgeCells, judgeRoute]) yield* judge(frame, groupAt);
}
