/** Moves the player to the start of the request that the stepper follows next. */

import { startRowRead } from '../../analysis/requests/row/row-read.ts';
import { maxDeliveryUs, scaleToCluster } from '../../analysis/requests/slowdown.ts';
import { followWrite, startWrite } from '../../analysis/requests/write/write-lifecycle.ts';
import { finalFate } from '../../analysis/requests/write/write-outcome.ts';
import { deepEqual } from '../../base/json-values.ts';
import { ORDER_IDS, readOrderAct } from '../../lessons/captions/stepper/word-acts.ts';
import { selectAct } from '../../lessons/kit/uncached-rows.ts';
import { MAX_INTERVENTIONS } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { comparePositions, type Micros, millis, seconds } from '../../sim/engine/time.ts';
import {
  findInstanceView,
  isNodeReachable,
  runningReplicas,
} from '../../status/components/nodes.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { currentWorkload } from '../run/workload.ts';
import { findRowUncachedOnReplica } from '../selectors/uncached-row.ts';
import { chooseReplica } from './choose-replica.ts';
import { idleSession } from './sessions.ts';

/** A look-ahead stops after this many events, which limits its cost in a busy cluster. */
const MAX_SEARCH_EVENTS = 20_000;
const MAX_WAIT_FOR_WRITE_US = seconds(2);
/** The search for the workload's next read covers at least this time and this many transactions. */
const READ_SEARCH = { us: millis(15), transactions: 6 };
/** Of 15 replicas that open together, the last waits about three seconds for a read. */
const MAX_FIRST_READ_US = seconds(5);

/** Even an idle cluster has an event this often. */
export const MAX_IDLE_US = seconds(5);

/** Scales a time limit to the speed of the cluster at the playhead. */
export const scaled = (player: RunPlayer, limitUs: Micros): Micros =>
  player.inspect((world) => scaleToCluster(world, limitUs));

/** Yields the events of a copy of the run, in which `act` replaces all future acts. */
export function* eventsAhead(
  player: RunPlayer,
  spanUs: number,
  act: Act | null = null,
): Generator<AuroraEvent> {
  const fork = player.fork(act);
  const endUs = player.position().timeUs + spanUs;
  for (let left = MAX_SEARCH_EVENTS; left > 0; left--) {
    const event = fork.step();
    if (!event || event.timeUs > endUs) return;
    yield event;
  }
}

/** Yields the cached events in which a writer started a write, the latest first. */
export function* recentWrites(player: RunPlayer): Generator<AuroraEvent> {
  const { from } = player.cachedRange();
  for (let count = player.count(); count >= from; count--) {
    const event = player.eventAt(count);
    if (event && startWrite(event)?.isAccepted) yield event;
  }
}

/** A search is `canceled` if the user plays, seeks or leaves while it runs. */
export type SearchResult = 'found' | 'none' | 'canceled';

/** Seeks to the first event that matches. If there is none, returns to where it started. */
export async function seekTo(
  player: RunPlayer,
  spanUs: number,
  test: (event: AuroraEvent) => boolean,
): Promise<SearchResult> {
  const from = player.position();
  const toUs = from.timeUs + spanUs;
  let isFound = false;
  let count: number;
  // A breakpoint also ends a seek, which says nothing about the event that is sought.
  do {
    count = player.count();
    player.seekUntil(toUs, (event) => {
      isFound = test(event);
      return isFound;
    });
    if (!(await player.settled())) return 'canceled';
    if (isFound) return 'found';
  } while (player.count() > count && player.position().timeUs < toUs);
  player.seek(from);
  return (await player.settled()) ? 'none' : 'canceled';
}

/**
 * True if the write that starts at the playhead would be a poor example: it changes no row, or it
 * went to a replaced writer and is about to be sent again.
 */
function isWorthSkipping(player: RunPlayer): boolean {
  const first = player.eventAt(player.count());
  let write = first && startWrite(first);
  for (const event of eventsAhead(player, MAX_WAIT_FOR_WRITE_US)) {
    if (!write) break;
    write = followWrite(write, event);
    const second = write.steps[1];
    if (second) return second.kind === 'asked' || finalFate(write)?.client === 'uncommitted';
  }
  return false;
}

const MAX_SKIPPED_WRITES = 10;

export async function seekToNextWrite(player: RunPlayer): Promise<SearchResult> {
  const spanUs = MAX_WAIT_FOR_WRITE_US + player.inspect(maxDeliveryUs);
  const seekToWrite = () => seekTo(player, spanUs, (event) => !!startWrite(event));
  let result = await seekToWrite();
  if (result === 'none') return submitWrite(player) ? seekToWrite() : result;
  for (
    let left = MAX_SKIPPED_WRITES;
    left > 0 && result === 'found' && isWorthSkipping(player);
    left--
  )
    result = await seekToWrite();
  return result === 'canceled' ? result : 'found';
}

/** Submits a write in a run without a workload. Returns false if no client could send it. */
function submitWrite(player: RunPlayer): boolean {
  const act: Act = { op: 'write', count: 1 };
  for (const event of eventsAhead(player, MAX_WAIT_FOR_WRITE_US, act)) {
    if (!startWrite(event)) continue;
    player.intervene(act);
    return true;
  }
  return false;
}

function isRowLookup(event: AuroraEvent): boolean {
  const statement = startRowRead(event)?.statement;
  return statement?.kind === 'select' && statement.where.length === 1;
}

function readSearchUs(player: RunPlayer): number {
  const { on, perSecond } = currentWorkload(player);
  return Math.max(
    READ_SEARCH.us,
    on ? Math.ceil(seconds(READ_SEARCH.transactions) / perSecond) : 0,
  );
}

/** Returns the event in which a replica will soon request a page that has redo records to apply. */
function findUpcomingRead(player: RunPlayer, from?: string): AuroraEvent | undefined {
  const replicas = from ? [from] : runningReplicas(player.view()).map(({ id }) => id);
  const requests = new Map<string, AuroraEvent>();
  for (const event of eventsAhead(player, readSearchUs(player)))
    for (const note of event.notes) {
      if (note.type === 'page-requested' && isRowLookup(event) && replicas.includes(note.instance))
        requests.set(`${note.instance} ${note.page}`, event);
      const request =
        note.type === 'page-base' &&
        note.records.length > 0 &&
        requests.get(`${note.instance} ${note.page}`);
      if (request) return request;
    }
  return undefined;
}

/** Sends a query in a copy of the run, and returns the notes of the event in which it arrives. */
export function notesOnArrival(player: RunPlayer, query: Act): readonly AuroraNote[] {
  const act = { ...query, session: idleSession(player) };
  for (const event of eventsAhead(player, player.inspect(maxDeliveryUs), act))
    if (startRowRead(event)?.session === act.session) return event.notes;
  return [];
}

/** True if the instance would ask storage for a page as soon as the query arrives. */
export const missesCache = (player: RunPlayer, query: Act): boolean =>
  notesOnArrival(player, query).some(({ type }) => type === 'page-requested');

/** The steps follow a read's first page, which is the row's only once the pages above it are cached. */
async function awaitUpperPages(player: RunPlayer, id: string): Promise<SearchResult> {
  if (findInstanceView(player.view(), id)?.cache.some(({ kind }) => kind === 'leaf'))
    return 'found';
  return seekTo(player, MAX_FIRST_READ_US, ({ notes }) =>
    notes.some((note) => note.type === 'replied' && note.instance === id),
  );
}

/**
 * Moves to the arrival of the workload's next read of a changed page, if one comes soon. Otherwise,
 * it reads a row that a replica has not cached, or else a whole table. `from` names the replica.
 */
export async function seekToStorageRead(player: RunPlayer, from?: string): Promise<SearchResult> {
  if (from && (await awaitUpperPages(player, from)) === 'canceled') return 'canceled';
  const upcoming = findUpcomingRead(player, from);
  if (upcoming) {
    // A later act of the run can prevent the read.
    const result = await seekTo(
      player,
      readSearchUs(player),
      (event) => comparePositions(event, upcoming) === 0 && deepEqual(event.notes, upcoming.notes),
    );
    if (result !== 'none') return result;
  }
  const replica =
    chooseReplica(player, from) ?? runningReplicas(player.view()).find(isNodeReachable);
  if (!replica) return 'none';
  const changed = findRowUncachedOnReplica(player, replica)?.readAct ?? [];
  const lookups = [changed, ORDER_IDS.map((id) => readOrderAct(id, replica.id))].flat();
  const lookup = lookups.find((act) => missesCache(player, act));
  if (lookup) return sendQuery(player, lookup);
  const [table] = player
    .run()
    .scenario.config.volume.databases.flatMap(({ name, tables }) =>
      tables.map(({ create }) => ({ ...create.name, database: name })),
    );
  if (!table) return 'none';
  return sendQuery(player, selectAct({ table, where: [] }, replica.id));
}

/**
 * Sends a statement on an idle session, after the acts in `setup`, and moves to its arrival. The acts
 * in `later` stay in the run.
 */
export async function sendQuery(
  player: RunPlayer,
  query: Act,
  setup: readonly Act[] = [],
  later: readonly Intervention[] = [],
): Promise<SearchResult> {
  const [at, session] = [player.position(), idleSession(player)];
  const added = [...setup, { ...query, session }].map((act) => ({ at, act }));
  const { interventions } = player.run();
  // After stepping back, the statement and the kills during it are still part of the run.
  if (!interventions.some((each) => deepEqual(each, added.at(-1)))) {
    if (interventions.length + added.length > MAX_INTERVENTIONS) return 'none';
    player.interveneAll([...added, ...later], at);
  }
  if (!(await player.settled())) return 'canceled';
  const arrives = ({ envelope }: AuroraEvent): boolean =>
    envelope.type === 'QUERY' && envelope.message.session === session;
  const isAccepted = (event: AuroraEvent): boolean =>
    arrives(event) && event.notes.some(({ type }) => type === 'statement');
  const spanUs = player.inspect(maxDeliveryUs);
  // A restarted instance refuses the session's old connection, and the client reconnects at once.
  const result = await seekTo(player, spanUs, isAccepted);
  return result === 'none' ? seekTo(player, spanUs, arrives) : result;
}
