/** Judges that a picture of one group's rows shows nothing of another group. */

import { segmentsOf } from '../claims/run-copy.testkit.ts';
import { type Fact, type Frame, fact, namedGroup } from './frame.testkit.ts';

export function* judgeOpenedGroup(frame: Frame): Iterable<Fact> {
  const { world, shapes, row, records, follows, log, openedGroup: group } = frame;
  if (group === null) return;
  const [of, { config, hosts }] = [`group ${group}`, world.network.cluster];
  const nodes = segmentsOf(world, group).map(({ context }) => context.host);
  for (const node of hosts.filter((id) => shapes.has(`${id}.plate`)))
    yield fact('opened node', of, node, ...nodes);
  yield fact('opened hexagon', of, namedGroup(frame) ?? group, group);
  if (row) yield fact('opened page', of, Math.floor(row.page / config.pagesPerGroup), group);
  if (follows === 'write' && records.length > 0)
    yield fact('opened step', of, group, ...records.map((each) => each.group));
  const request = [...shapes.values()]
    .flatMap((shape) =>
      shape.kind === 'text' && shape.id.startsWith('clients.request') ? shape.text : [],
    )
    .join(' ');
  // Every statement of the sweep names a row, and the client omits only one that is out of view.
  if (request && !shapes.has('line.order'))
    yield fact('opened client', `${request} in ${of}`, row !== null, true);
  const commits = [...shapes.values()].some(
    (shape) =>
      shape.kind === 'text' &&
      shape.id.startsWith('clients.news') &&
      shape.text.includes('committed'),
  );
  if (commits)
    yield fact(
      'opened commit',
      of,
      log.records.some((each) => each.group === group),
      true,
    );
}
