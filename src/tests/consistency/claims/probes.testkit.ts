/** Experiments on a copy of a run. They use only the simulator, and no code that describes it. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { QueryReply } from '../../../sim/aurora/messages/messages.ts';
import {
  insertOrdersStatement,
  partitionAct,
  selectAllOrdersStatement,
  sqlAct,
} from '../../../sim/aurora/script-builders.ts';
import { buildHealthView } from '../../../sim/aurora/view/health/health-view.ts';
import {
  getActorState,
  getCurrentWriter,
  getInstance,
  instanceIds,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { AZS, CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import {
  FIRST_CONSOLE_SESSION,
  isConsoleSession,
} from '../../../sim/database/statements/connections.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import type { Ledger } from './ledger.testkit.ts';
import { groupIds, RunCopy, segmentsOf } from './run-copy.testkit.ts';
import { kill, restart } from './runs.testkit.ts';

const PROBE_SESSION = FIRST_CONSOLE_SESSION + 5;
const MAX_SERIAL_FETCHES = 16;
/** A probe's statement takes less than this in a healthy cluster. */
const STATEMENT_US = millis(20);
/** Long enough for gossip and retransmissions, but not for the sandbox's failover or repair. */
export const PROMPTLY_US = seconds(2);

/** Long enough for a failover, and for several copies in a row once they have been requested. */
export const REPAIR_US = seconds(20);

/** The longest that the cluster needs to notice a failure, and to replace an instance or a copy. */
export const healingTimeUs = ({ network }: World): Micros =>
  seconds(8) +
  3 * network.cluster.config.detection.segmentUs +
  26 * network.cluster.config.detection.instanceUs;

/** Writes one record to each of the groups, and runs the copy until they commit. */
export function write(copy: RunCopy, groups: readonly number[], timeoutUs: Micros): boolean {
  const untilUs = copy.nowUs + timeoutUs;
  const lsns = new Set<number>();
  const isCommitted = ({ envelope: { message, to }, notes }: AuroraEvent): boolean => {
    if (
      message.type === 'RAW' &&
      message.pages.length === groups.length &&
      to === copy.world.network.endpoint
    )
      for (const note of notes) if (note.type === 'commit-queued') lsns.add(note.lsn);
    return notes.some((note) => note.type === 'commit-returned' && lsns.has(note.lsn));
  };
  // A writer ignores the records while it recovers, or has yet to fetch their pages.
  for (
    let waitUs = millis(2);
    copy.nowUs < untilUs;
    waitUs = Math.min(Math.ceil(1.5 * waitUs), seconds(2))
  ) {
    // During a long wait, a workload can evict the pages that the last attempt fetched.
    for (const us of waitUs > seconds(1) ? [STATEMENT_US, waitUs] : [waitUs]) {
      copy.act({ op: 'records', groups });
      if (copy.run(Math.max(0, Math.min(us, untilUs - copy.nowUs)), isCommitted)) return true;
    }
    // An attempt fetches only one missing page, so a large volume needs one for each group.
    if (lsns.size === 0 && groups.length > MAX_SERIAL_FETCHES)
      copy.act(...groups.map((group): Act => ({ op: 'records', groups: [group] })));
  }
  return false;
}

export const canWrite = (
  world: World,
  groups = groupIds(world),
  timeoutUs = PROMPTLY_US,
): boolean => write(new RunCopy(world).stopWorkload(), groups, timeoutUs);

/**
 * Sends a statement on a new connection. A failover that starts a moment later can cut it off, which
 * says nothing about the moment of the claim.
 */
function ask(world: World, endpoint: string, statement: Statement, timeoutUs: Micros) {
  const copy = new RunCopy(world).stopWorkload().act(sqlAct(PROBE_SESSION, endpoint, statement));
  const seen: { reply?: QueryReply; fetchedPages: number; isCutOff?: true } = { fetchedPages: 0 };
  copy.run(timeoutUs, ({ envelope: { message, to, lost }, notes, timeUs }) => {
    if (
      timeUs - world.position.timeUs < STATEMENT_US &&
      notes.some(({ type }) => type === 'failover' || type === 'epoch-raised')
    )
      seen.isCutOff = true;
    if (lost) return false;
    if (message.type === 'PAGE' && to === endpoint) seen.fetchedPages++;
    if (message.type !== 'REPLY' || message.session !== PROBE_SESSION) return false;
    seen.reply = message;
    return !(message.refused && endpoint === CLUSTER_ENDPOINT);
  });
  const { reply, fetchedPages } = seen;
  const hasChanged = fingerprint(copy.world) !== fingerprint(world);
  return {
    isCommitted: !!reply?.commit,
    rows: reply?.result?.kind === 'rows' ? reply.result.rows : null,
    isCutOff: !!seen.isCutOff,
    usedStorageUnaided: fetchedPages > 0 && !hasChanged,
    statements: copy.statements,
  };
}

/** Unlike a bare record, an INSERT needs the cluster endpoint, pages and undo. */
export function canInsert(world: World, timeoutUs = PROMPTLY_US): boolean {
  const insert = insertOrdersStatement([[999, 'probe']]);
  const { isCommitted, isCutOff } = ask(world, CLUSTER_ENDPOINT, insert, timeoutUs);
  return isCommitted || isCutOff;
}

/** True if the workload's own connections get a commit, which a row lock can prevent. */
export const workloadCommits = (copy: RunCopy, timeoutUs: Micros): boolean =>
  copy.run(timeoutUs, ({ notes }) =>
    notes.some((note) => note.type === 'commit-returned' && !isConsoleSession(note.session ?? 0)),
  );

/** Changes when a machine starts or stops, a writer takes over, or a copy joins or catches up. */
const fingerprint = (world: World): string =>
  JSON.stringify([
    world.network.endpoint,
    [...world.network.cluster.hosts, ...instanceIds(world)].map(
      (id) => getActorState(world, id).state,
    ),
    [...getCurrentWriter(world).context.groups].map(({ membership }) => membership),
    groupIds(world).map((group) => segmentsOf(world, group).map(({ state }) => state)),
  ]);

/** True if a write commits although nothing has healed. */
export function commitsUnaided(world: World, groups: readonly number[]): boolean {
  const copy = new RunCopy(world).stopWorkload();
  return write(copy, groups, seconds(1)) && fingerprint(copy.world) === fingerprint(world);
}

/** The table is larger than the sandbox's buffer caches, so a scan needs pages from storage. */
export const scan = (world: World, instance: string) =>
  ask(
    world,
    instance,
    selectAllOrdersStatement(),
    world.network.lossPpm > 0 ? 4 * REPAIR_US : 2 * PROMPTLY_US,
  );

/** An instance in a partitioned zone is left out, although a client in that zone can reach it. */
export const servingInstances = (world: World): readonly string[] =>
  buildHealthView(world).instances.flatMap(({ id, state, isolated }) =>
    state === 'open' && !isolated ? id : [],
  );

/** Returns a copy in which every fault has been undone, except that a destroyed disk stays empty. */
export function healed(world: World): RunCopy {
  const { cluster, blocked } = world.network;
  const copy = new RunCopy(world).stopWorkload();
  // Gossip comes first. Under a broken rule, a recovery that overtook it would itself lose commits.
  const waiting = instanceIds(world).filter((id) => getInstance(world, id).state === 'recovering');
  copy.act(
    { op: 'control', on: false },
    ...waiting.map(kill),
    { op: 'loss', ppm: 0 },
    ...blocked.map(({ from, to }) => partitionAct([from], [to], false)),
    ...AZS.map((az): Act => ({ op: 'isolate-zone', az, on: false })),
    ...cluster.hosts.map(restart),
  );
  copy.run(seconds(1));
  const empty = groupIds(world)
    .flatMap((group) => segmentsOf(copy.world, group))
    .filter(({ state }) => state === 'absent');
  return copy
    .act({ op: 'control', on: true })
    .act(
      ...instanceIds(world).map(restart),
      ...empty.map(
        ({ context }): Act => ({ op: 'replace', target: context.id, reason: 'suspected' }),
      ),
    );
}

/**
 * Restarts everything, crashes every instance, and reads the table. `unreadable` means that
 * recovery cannot read the volume, and `lost` that the volume lacks a confirmed commit.
 */
export function fateOfCommits(world: World, ledger: Ledger): 'kept' | 'lost' | 'unreadable' {
  const copy = healed(world);
  const instances = instanceIds(copy.world);
  copy.act(...instances.map(kill)).act(...instances.map(restart));
  const isOpen = write(copy, groupIds(world), REPAIR_US);
  if (ledger.isTruncatedIn(copy.world)) return 'lost';
  const { id, recovery } = getCurrentWriter(copy.world).context;
  // Without spare nodes, recovery can find every commit and still never get its write quorum.
  const hasPages = (group: number) =>
    segmentsOf(copy.world, group).some(
      ({ state, context }) => context.kind === 'full' && !['absent', 'hydrating'].includes(state),
    );
  if (!isOpen)
    return recovery?.isRangeRecorded && groupIds(world).every(hasPages) ? 'kept' : 'unreadable';
  const read = scan(copy.world, id);
  if (!read.rows) return 'unreadable';
  return ledger.matches(read.rows, [...copy.statements, ...read.statements]) ? 'kept' : 'lost';
}
