/** Judges the picture of an entry about a replica, by the driver's notes and the replica's own. */

import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { SpacetimeClaim } from '../../../analysis/spacetime/claim.ts';
import type { SpacetimeDiagram } from '../../../graphics/scene/spacetime/diagram.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { MAX_FEW_INSTANCES } from '../../../status/components/nodes.ts';
import { check, checkText, type Verdict } from '../metrics/verdict.testkit.ts';
import { notesOf } from './judge.testkit.ts';

type Events = readonly AuroraEvent[];
type Read = NonNullable<SpacetimeClaim['read']>;

/** The instance that an entry names has a lane of its own, however many there are. */
export function* judgeLanes({ layout }: SpacetimeDiagram, { title }: AccountEntry) {
  const { lanes, view } = layout;
  const named = title.match(/\bR\d+\b/g) ?? [];
  for (const id of named.length === 1 ? named : [])
    if (view.instances.some((each) => each.id === id))
      yield checkText('own lane', lanes.forActor(id)?.name, id);
  const shared = lanes.all.find(({ id }) => id === 'replicas');
  const own = lanes.all.filter(({ kind }) => kind === 'instance');
  const unseen = layout.history.events.filter(({ actor }) => shared?.actors.includes(actor));
  if (shared && own.length < MAX_FEW_INSTANCES) yield checkText('nothing unseen', unseen.length, 0);
  if (shared)
    yield checkText('shared lane', shared.name, `${view.instances.length - own.length} more`);
}

function* judgeFailure({ layout }: SpacetimeDiagram, { failedAt, answer }: Read, events: Events) {
  const queries = layout.messages.filter(({ message }) => message.kind === 'query');
  const [first, last] = [queries[0]?.message, queries.at(-1)?.message];
  const hasFailed = notesOf(events, 'read-failed').some(({ instance }) => instance === failedAt);
  yield check('failed read', hasFailed && queries[0]?.to.name === failedAt, `${failedAt}`);
  const to = answer?.by;
  if (!to || !first || !last) return;
  const isRetried = notesOf(events, 'read-retried').some(
    (each) => each.to === to && each.us <= last.sentUs,
  );
  yield check('retry', isRetried && queries.at(-1)?.to.id === to, to);
  const reply = events.find(
    ({ envelope: { message, from }, timeUs }) =>
      message.type === 'REPLY' &&
      from === to &&
      message.session === last.session &&
      timeUs > last.sentUs,
  );
  yield checkText('retry time', answer.waitedUs, reply && reply.timeUs - first.sentUs);
}

function* judgeFirstRead({ layout }: SpacetimeDiagram, read: Read, events: Events) {
  const id = read.answer?.by;
  if (!id) return;
  const query = events.find(
    ({ envelope: { message, to, from } }) =>
      message.type === 'QUERY' && to === id && from.startsWith('app'),
  )?.envelope;
  const reply = layout.messages.find(({ message }) => message.kind === 'reply')?.message;
  const isDrawn = layout.messages.some(({ message }) => message.order === query?.order);
  yield check('first read', isDrawn && reply?.from === id && !reply.isError, id);
  if (!query || !reply) return;
  yield checkText('first read time', read.answer.waitedUs, reply.dueUs - query.sentUs);
  const pages = notesOf(events, 'page-admitted').filter(
    ({ instance, us }) => instance === id && query.sentUs <= us && us <= reply.dueUs,
  );
  yield checkText('first fetch', read.pages.join(), pages.map(({ page }) => page).join());
  const kinds = layout.messages.map(({ message }) => message.kind);
  if (read.pages.length > 0)
    yield check(
      'fetch drawn',
      kinds.includes('page-request') && kinds.includes('page'),
      `${kinds}`,
    );
}

/** `events` start at the entry, and end with its picture. */
export function* judgeRead(diagram: SpacetimeDiagram, events: Events): Iterable<Verdict> {
  const read = diagram.layout.options.excerpt?.claim.read;
  if (read) yield* (read.failedAt ? judgeFailure : judgeFirstRead)(diagram, read, events);
}
