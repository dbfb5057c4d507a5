/** Chooses the faults that Compare offers, the statements between them, and the moment of each. */
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import type { BaselineAct } from '../../../sim/mysql/act.ts';
import {
  actorsInZone,
  INSTANCE_IDS,
  REPLICA_ACTORS,
  REPLICA_DISKS,
  ZONES,
} from '../../../sim/mysql/topology.ts';
import type { SeededRng } from '../seeded-rng.ts';
import { SELECT_INSERTED } from './client-ledger.ts';
import type { ObservedRun } from './observed-run.ts';

const INSTANCES = Object.values(INSTANCE_IDS);
const SESSION_COUNT = 4;
const BURST_RATE = 1_500;
const REPLICA_SESSION = FIRST_CONSOLE_SESSION + SESSION_COUNT;

/** The steps of failovers, recoveries and resyncs, which last too briefly for a random gap to hit. */
const MILESTONES = new Set(
  'HELLO ROLE LOG_READ OPEN PREPARE READY SYNC COPIED SYNCED IN_SYNC GIVE_UP SILENCE SERVER_STARTED REPLAY STEP_DOWN TAKE_OVER BOOTED RESTORE STARTED SEND_BINLOG BINLOG COPY_ANEW'.split(
    ' ',
  ),
);
const TIMEOUTS = new Set(['SILENCE', 'GIVE_UP', 'TIMEOUT', 'STILL_DOWN', 'SERVER_STARTED']);

const shortGapUs = (rng: SeededRng): Micros => rng.below(rng.pick([20, 500, 3_000, 30_000]));

export const machinesOf = ({ hasReplica }: ObservedRun): readonly string[] => [
  ...ZONES.flatMap(actorsInZone),
  ...(hasReplica ? REPLICA_ACTORS : []),
];

function chooseFault(run: ObservedRun, rng: SeededRng): BaselineAct {
  const down = machinesOf(run).filter((id) => run.stateOf(id) === 'down');
  const dead = rng.pick(down);
  if (dead && rng.chancePermille(250 + 120 * down.length)) return { op: 'restore', target: dead };
  if (rng.chancePermille(150))
    return {
      op: rng.pick(['crash-zone', 'restore-zone']),
      az: run.hasReplica ? rng.pick(['A', 'B', 'C']) : rng.pick(['A', 'B']),
    };
  const target = rng.pick([...machinesOf(run), ...INSTANCES, ...INSTANCES]) ?? INSTANCE_IDS.A;
  if (rng.chancePermille(250)) return { op: 'slow', target, on: rng.chancePermille(800) };
  return { op: down.includes(target) ? 'restore' : 'crash', target };
}

function injectFault(run: ObservedRun, rng: SeededRng): void {
  // Two separate faults seldom hit both of the replica's disks.
  if (run.hasReplica && rng.chancePermille(60))
    for (const target of REPLICA_DISKS) run.act({ op: 'crash', target });
  else run.act(chooseFault(run, rng));
}

function sendStatements(run: ObservedRun, rng: SeededRng): void {
  // A client retries for a minute, which costs many events and seldom finds anything.
  const isOpen = INSTANCES.some((id) => run.stateOf(id) === 'open');
  if (!isOpen && rng.chancePermille(850)) return;
  for (let count = rng.between(1, SESSION_COUNT); count > 0; count--) {
    const inserts = Array.from({ length: rng.pick([1, 1, 4]) }, () => run.ledger.nextInsert());
    const session = FIRST_CONSOLE_SESSION + rng.below(SESSION_COUNT);
    run.submit(session, rng.chancePermille(200) ? [SELECT_INSERTED] : inserts);
  }
}

function addReplica(run: ObservedRun, rng: SeededRng): void {
  const [launchUs, bytes] = [rng.pick([millis(10), seconds(3)]), rng.pick([1, 1, 5e8, 10e9])];
  run.act({ op: 'add-replica', launchUs, bytes });
  run.hasReplica = true;
}

/** Queries the replica while its appliers are busy, also with a burst. */
function loadReplica(run: ObservedRun, rng: SeededRng): void {
  if (rng.chancePermille(300)) {
    const [perSecond, appliers] = [rng.pick([600, 1_500]), rng.pick([1, 4, 4])];
    run.act({ op: 'write', count: rng.between(2, 40), perSecond, appliers });
  }
  sendStatements(run, rng);
  for (let count = rng.between(0, 6); count > 0; count--) {
    run.wait(millis(30), ({ notes }) => notes.some(({ type }) => type === 'replica-applied'));
    run.submit(REPLICA_SESSION, [SELECT_INSERTED], true);
  }
}

/** Resizes the log, and stops in the middle of a burst, so that the next fault finds a backlog. */
function fillLog(run: ObservedRun, rng: SeededRng): void {
  const [count, logMb] = [rng.between(5, 120), rng.pick([1, 8, 64, 256, 1_000])];
  run.act({ op: 'write', count, perSecond: BURST_RATE, logMb });
  run.wait(rng.below(Math.ceil(seconds(count) / BURST_RATE)));
}

/** Stops shortly before a timeout fires. On Compare's slow clock, a click can do the same. */
function approachTimeout(run: ObservedRun, rng: SeededRng): void {
  const timer = rng.pick(run.world.pending.filter(({ type }) => TIMEOUTS.has(type)));
  const bootUs = rng.pick([0, millis(100)]);
  if (timer) run.wait(Math.max(0, timer.atUs - run.nowUs - bootUs - shortGapUs(rng)));
}

function pause(run: ObservedRun, rng: SeededRng): void {
  const kind = rng.pick(['short', 'short', 'milestone', 'milestone', 'timeout', 'long', 'long']);
  if (kind === 'timeout') approachTimeout(run, rng);
  else if (kind === 'long') run.wait(rng.below(seconds(rng.pick([1, 3, 10, 45, 150]))));
  else if (kind === 'short') run.wait(shortGapUs(rng));
  else
    for (let count = rng.between(1, 5); count > 0; count--) {
      run.wait(seconds(40), ({ envelope }) => MILESTONES.has(envelope.type));
      if (rng.chancePermille(300)) sendStatements(run, rng);
    }
}

export function disturb(run: ObservedRun, rng: SeededRng, addsReplica: boolean): void {
  // No run of an older engine resizes the log.
  const { flushesGradually } = run.world.network.setup.config;
  for (let count = rng.between(2, 20); count > 0; count--) {
    if (addsReplica && !run.hasReplica && rng.chancePermille(500)) addReplica(run, rng);
    if (flushesGradually && rng.chancePermille(150)) fillLog(run, rng);
    if (rng.chancePermille(600)) {
      (run.hasReplica ? loadReplica : sendStatements)(run, rng);
      run.wait(shortGapUs(rng));
    }
    injectFault(run, rng);
    pause(run, rng);
  }
}
