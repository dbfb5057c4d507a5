/** What each kind of claim means, as an experiment. */

import { sum } from 'd3-array';
import { memoize } from '../../../base/memoize.ts';
import { clickActionFor } from '../../../scenario/acts/click-action.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import {
  clientIds,
  getActorState,
  getClient,
  getCurrentWriter,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { listFaults } from './causes.testkit.ts';
import type { Ledger } from './ledger.testkit.ts';
import {
  canInsert,
  canWrite,
  commitsUnaided,
  fateOfCommits,
  PROMPTLY_US,
  REPAIR_US,
  scan,
  servingInstances,
  workloadCommits,
} from './probes.testkit.ts';
import type { Claim, ClaimKind } from './read-claims.testkit.ts';
import { refuteReaders } from './readers.testkit.ts';
import { type Adviser, refuteAutomatic, refuteRemedy } from './remedies.testkit.ts';
import { countCopies, groupIds, RunCopy, trueCounts } from './run-copy.testkit.ts';
import { kill } from './runs.testkit.ts';

export interface Moment {
  readonly run: Run;
  readonly world: World;
  readonly ledger: Ledger;
  readonly advise: Adviser;
}

/** Says what happened instead, or is false if the claim held. */
export type Refutation = string | false;

/** A healthy commit takes about 1 ms. */
const NOTICEABLE_US = millis(10);
const STUCK_US = millis(100);

/**
 * A requested failover changes nothing until its orders arrive, but they overtake any probe. While
 * the writer's is in flight, this returns the same moment of a run without the request.
 */
function withoutOrdersInFlight({ run, world }: Moment): World {
  const order = world.pending.find(({ message, lost }) => message.type === 'SHUT_DOWN' && !lost);
  const interventions = run.interventions.filter(
    ({ act, at }) => act.op !== 'promote' || at.timeUs !== order?.sentUs,
  );
  if (interventions.length === run.interventions.length) return world;
  const copy = new RunCopy(createWorld(run));
  copy.world.reschedule(interventions);
  copy.run(world.position.timeUs);
  return copy.world;
}

function refuteCanCommit(moment: Moment): Refutation {
  const [world, { ledger }] = [withoutOrdersInFlight(moment), moment];
  if (!canWrite(world)) return 'a write to every group does not commit';
  if (!canInsert(world)) return 'an INSERT does not commit';
  const isStuck =
    world.network.cluster.config.workload.on &&
    ledger.longestWaitUs(world.position.timeUs) > seconds(1) &&
    !workloadCommits(new RunCopy(world), seconds(1));
  return isStuck && 'the workload has waited for a second, and commits nothing in the next';
}

function refuteWouldBlock({ world }: Moment, { groups = [] }: Claim): Refutation {
  const all = groupIds(world);
  const blocked = groups.length > 0 ? groups.map((group) => [group]) : [all];
  if (blocked.some((each) => commitsUnaided(world, each))) return 'a write to that group commits';
  const others = all.filter((group) => !groups.includes(group));
  return !others.some((group) => canWrite(world, [group])) && 'no write to another group commits';
}

const isAnyClientAt = (world: World, writer: string): boolean =>
  clientIds(world).some((id) => getClient(world, id).context.endpoint === writer);

/** A lock or an old address stops the clients, although a probe's write would commit. */
function areClientsStuck({ world, ledger }: Moment): boolean {
  const { timeUs } = world.position;
  const silentUs = Math.min(ledger.longestWaitUs(timeUs), timeUs - ledger.lastCommitUs);
  const copy = new RunCopy(world);
  if (workloadCommits(copy, Math.max(0, STUCK_US - silentUs)))
    return !isAnyClientAt(world, copy.world.network.endpoint);
  // A write can also wait in a connection's queue, behind a read that is looking for the writer.
  const queued = clientIds(copy.world).flatMap((id) => getClient(copy.world, id).context.queue);
  const statements = [...copy.statements, ...queued.map(({ statement }) => statement)];
  return silentUs > 0 || statements.some(({ kind }) => kind !== 'select');
}

/** Each probe that fails simulates a second, which is too slow for every group of a large volume. */
const MAX_PROBED_GROUPS = 8;
const sampleOf = (groups: readonly number[]): readonly number[] =>
  groups.filter((_, k) => k % Math.ceil(groups.length / MAX_PROBED_GROUPS) === 0);

function refuteStop(moment: Moment): Refutation {
  if (areClientsStuck(moment)) return false;
  const { world } = moment;
  const group = sampleOf(groupIds(world)).find((each) => commitsUnaided(world, [each]));
  return group !== undefined && `a write to PG ${group} commits`;
}

const refuteWait = ({ world, ledger }: Moment): Refutation =>
  !ledger.hasFailedWrite &&
  ledger.longestWaitUs(world.position.timeUs) < NOTICEABLE_US &&
  canWrite(world, groupIds(world), NOTICEABLE_US) &&
  commitsUnaided(world, groupIds(world)) &&
  'no write is waiting, and a new one commits at once';

function refuteCopies(
  { world, ledger }: Moment,
  { groups = [], groupCount = 1, count = 0, isPast }: Claim,
): Refutation {
  const matches = (group: number) =>
    isPast ? ledger.onceHad(group, count) : trueCounts(world, group).includes(count);
  const all = groupIds(world);
  // A group may have been added since a summary's moment.
  const total = isPast ? world.network.cluster.config.groups : all.length;
  const certain = all.filter((group) => trueCounts(world, group).every((each) => each === count));
  const isUnderstated =
    !isPast && groupCount !== 'every' && groupCount > 1 && certain.length > groupCount;
  const isTrue =
    !isUnderstated &&
    groups.every(matches) &&
    all.filter(matches).length >= (groupCount === 'every' ? total : groupCount);
  return (
    !isTrue && `the groups have ${groupIds(world).map((group) => countCopies(world, group))} copies`
  );
}

/** A click on a storage node must bring back a copy, and one on an instance or a zone a machine. */
function refutePrompt({ world }: Moment, { target = '' }: Claim): Refutation {
  const view = buildClusterView(world);
  const described: Record<string, readonly string[]> = {
    'a failed node': view.hosts.flatMap(({ id, state }) => (state === 'up' ? [] : id)),
    'a partitioned node': view.hosts.flatMap(({ id, isolated }) => (isolated ? id : [])),
    'the writer': [getCurrentWriter(world).context.id],
  };
  const ids = described[target] ?? [target.replace('AZ ', '')];
  const acts = ids.flatMap((id) => clickActionFor(view, id).act ?? []);
  if (acts.length === 0) return 'there is nothing to click';
  const countWorking = (now: World): number =>
    sum(groupIds(world), (group) => countCopies(now, group)) +
    view.instances.filter(
      ({ id }) => getActorState(now, id).state !== 'down' && !now.network.isolated.includes(id),
    ).length;
  const copy = new RunCopy(world).stopWorkload().act(...acts);
  for (let us = 0; us < PROMPTLY_US; us += NOTICEABLE_US) {
    if (countWorking(copy.world) > countWorking(world)) return false;
    copy.run(NOTICEABLE_US);
  }
  // A node may also help as a spare, which shows only after a repair.
  const unclicked = new RunCopy(world).stopWorkload();
  copy.run(REPAIR_US);
  unclicked.run(copy.nowUs - unclicked.nowUs);
  return (
    countWorking(copy.world) <= countWorking(unclicked.world) &&
    'the click brings back no copy and no instance'
  );
}

/** Several claims about a moment depend on this one experiment. */
const fateAt = memoize(({ world, ledger }: Moment) => fateOfCommits(world, ledger));

const refuteFate =
  (...expected: readonly ReturnType<typeof fateOfCommits>[]) =>
  (moment: Moment): Refutation => {
    const fate = fateAt(moment);
    return !expected.includes(fate) && `after restarts and a crash, the commits are ${fate}`;
  };

function refuteLost(moment: Moment, { count }: Claim): Refutation {
  const lostCount = moment.ledger.countLost(moment.world);
  if (count !== undefined && count !== lostCount) return `${lostCount} commits are lost`;
  return refuteFate('lost', 'unreadable')(moment);
}

function refuteCause({ world, ledger }: Moment, { fault = '', isPast }: Claim): Refutation {
  const faults = listFaults(world);
  const isTrue = faults.includes(fault) || (isPast && ledger.onceSuffered(fault));
  return !isTrue && `there is no “${fault}” among the faults: ${faults.join(', ')}`;
}

const someScan = (world: World, test: (result: ReturnType<typeof scan>) => boolean): boolean =>
  servingInstances(world).some((id) => test(scan(world, id)));

const REFUTERS: Record<ClaimKind, (moment: Moment, claim: Claim) => Refutation> = {
  'can-commit': refuteCanCommit,
  'would-block': refuteWouldBlock,
  stop: refuteStop,
  wait: refuteWait,
  copies: refuteCopies,
  'reads-work': (moment) =>
    !someScan(withoutOrdersInFlight(moment), ({ rows, isCutOff }) => !!rows || isCutOff) &&
    'no instance can read the table',
  'reads-fail': ({ world }) =>
    someScan(world, ({ rows, usedStorageUnaided }) => !!rows && usedStorageUnaided) &&
    'an instance reads the table from storage',
  readers: refuteReaders,
  kept: refuteFate('kept'),
  lost: refuteLost,
  cause: refuteCause,
  unrecoverable: refuteFate('lost', 'unreadable'),
  prompt: refutePrompt,
  breaks: ({ world }, { target = '', groups = [] }) =>
    commitsUnaided(new RunCopy(world).act(kill(target)).world, groups) &&
    'a write to that group commits without the node',
  remedy: refuteRemedy,
  automatic: refuteAutomatic,
  delayed: ({ world }) =>
    !canWrite(world, groupIds(world), REPAIR_US) && 'a write to every group never commits',
};

export const refute = (moment: Moment, claim: Claim): Refutation =>
  REFUTERS[claim.kind](moment, claim);
