import { expect, it } from 'vitest';
import {
  presetWith,
  recordClients,
  type TimedActs,
} from '../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../analysis/account/compute-account.ts';
import { measureAuroraOutcome } from '../../analysis/lab/rules/aurora-outcome.ts';
import { driveSandbox } from '../../app/sandbox/stepping.testkit.ts';
import {
  ORDER_IDS,
  readOrderAct,
  statementAct,
  writeWordAct,
} from '../../lessons/captions/stepper/word-acts.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { createSixCopiesRun } from '../../scenario/six-copies-run.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';

const WORD = 'quince';
const ORDERS = ORDER_IDS.slice(0, 4);
const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const END_MS = 2_000;

const each = (ms: number, op: 'crash' | 'restore' | 'lose', targets: string): TimedActs => [
  ms,
  ...targets.split(' ').map((target) => ({ op, target })),
];

function runOf(script: readonly TimedActs[], mutation: MutationName = 'three-writes'): Run {
  const { config } = createSixCopiesRun().scenario;
  const workload = { ...config.workload, on: false };
  return presetWith('quiet', script, { ...config, workload, mutations: [mutation] });
}

function openAt(run: Run, ms: number) {
  const { player, frames } = driveSandbox(run, endOfInstant(millis(ms)));
  const lostCount = (): number => {
    while (player.state() === 'seeking') frames.advance(100, 100);
    return player.lostCommitCount();
  };
  return { player, lostCount };
}

/** Restarts the writer, and counts the orders that no longer have the word. */
function countByReading(script: readonly TimedActs[]): number {
  // The first statement finds that its connection is gone.
  const reconnect: TimedActs = [3_000, statementAct({ kind: 'commit' }, 'W')];
  const reads: TimedActs = [4_000, ...ORDERS.map((id) => readOrderAct(id, 'W'))];
  const restart = [each(END_MS + 1, 'crash', 'W'), each(END_MS + 2, 'restore', 'W')];
  const world = createWorld(runOf([...script, ...restart, reconnect, reads]));
  const rows: string[] = [];
  while (world.hasEventBy(endOfInstant(millis(6_000)))) {
    const envelope = world.step()?.envelope;
    if (envelope?.type === 'REPLY' && envelope.message.result?.kind === 'rows')
      rows.push(JSON.stringify(envelope.message.result));
  }
  expect(rows).toHaveLength(ORDERS.length);
  return rows.filter((row) => !row.includes(WORD)).length;
}

/** One commit reaches all six nodes, and three more reach only A2, B2 and C2. */
const COMMITS: readonly TimedActs[] = [
  [1, writeWordAct(ORDERS[0]!, WORD)],
  each(50, 'crash', 'A1 B1 C1'),
  [60, ...ORDERS.slice(1).map((id) => writeWordAct(id, WORD))],
];
const RESTART = each(600, 'restore', 'A1 B1 C1');
const DESTROY = each(500, 'lose', 'A2 B2 C2');
const LATER_WRITE: TimedActs = [1_200, writeWordAct(ORDERS[0]!, `${WORD}s`)];

it.each<[string, readonly TimedActs[], number]>([
  ['their disks are destroyed', [DESTROY, RESTART], 3],
  ['a later record is stored above the gap', [DESTROY, RESTART, LATER_WRITE], 3],
  ['their nodes die first', [each(400, 'crash', 'A2 B2 C2'), DESTROY, RESTART], 3],
  ['one disk survives', [each(500, 'lose', 'A2 B2'), RESTART, LATER_WRITE], 0],
])('counts the commits that a read misses when %s', (_, faults, lost) => {
  const script = [...COMMITS, ...faults];
  const run = runOf(script);
  const accountAt = (ms: number) => computeAccount(run, endOfInstant(millis(ms))).outcomes.lost;
  expect({
    read: countByReading(script),
    atOnce: accountAt(501),
    account: accountAt(END_MS),
    lab: measureAuroraOutcome(run, millis(END_MS)).lost,
    live: openAt(run, END_MS).lostCount(),
  }).toEqual({ read: lost, atOnce: lost, account: lost, lab: lost, live: lost });
});

it('follows a seek, and forgets the commits of a future that an action replaced', () => {
  const { player, lostCount } = openAt(runOf([...COMMITS, DESTROY]), END_MS);
  expect(lostCount()).toBe(3);
  player.seek(endOfInstant(millis(55)));
  expect(lostCount()).toBe(0);
  for (const target of NODES) player.intervene({ op: 'lose', target });
  player.seek(endOfInstant(millis(END_MS)));
  expect(lostCount()).toBe(1);
});

it('agrees with the account after a fork far into a busy run', () => {
  const { player, lostCount } = openAt(createSixCopiesRun(), END_MS);
  expect(lostCount()).toBe(0);
  player.seek(endOfInstant(millis(1_500)));
  expect(lostCount()).toBe(0);
  expect(player.count()).toBeGreaterThan(2_048);
  for (const target of NODES) player.intervene({ op: 'lose', target });
  for (const at of [END_MS, 1_600].map(millis).map(endOfInstant)) {
    player.seek(at);
    expect(lostCount()).toBe(computeAccount(player.run(), at).outcomes.committed);
  }
});

/** Returns the time at which the writer acknowledges each commit. */
function commitTimesMs(run: Run): readonly number[] {
  const times: number[] = [];
  recordClients(run, END_MS, ({ timeUs, notes }) => {
    if (notes.some(({ type }) => type === 'commit-returned')) times.push(timeUs / 1_000);
  });
  return times;
}

it('does not count a record that is still on its way to a disk', () => {
  const slow = NODES.map((target) => ({ op: 'slow', target, on: true }) as const);
  const run = runOf([[0, ...slow], COMMITS[0]!], 'ack-before-persist');
  expect(openAt(run, commitTimesMs(run)[0]!).lostCount()).toBe(0);
});

it('counts a commit whose disks are destroyed while its last ack is in flight', () => {
  const commitMs = commitTimesMs(runOf(COMMITS))[1]!;
  const run = runOf([...COMMITS, each(commitMs - 0.01, 'lose', 'A2 B2 C2')]);
  expect(recordClients(run, 500).outcomes).toMatchObject({ committed: 2, lost: 1 });
  expect(openAt(run, 500).lostCount()).toBe(1);
});
