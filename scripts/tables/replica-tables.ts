/** Prints the tables of replica lag in `docs/model.md`: beside MySQL's, and beside the paper's. */
import { max, mean, median, range } from 'd3-array';
import { ADD_PAIRED_REPLICA } from '../../src/scenario/acts/click-action.ts';
import { APPLIER_CHOICES, BURST_RATES, burstAct } from '../../src/scenario/compare/burst.ts';
import { createComparedTimeline, pairedReplicaOf } from '../../src/scenario/compare/fair-faults.ts';
import { createHomeRun } from '../../src/scenario/home-run.ts';
import { createWorld } from '../../src/scenario/open.ts';
import { PRESETS } from '../../src/scenario/presets.ts';
import type { Run } from '../../src/scenario/run.ts';
import { endOfInstant, type Micros, seconds } from '../../src/sim/engine/time.ts';

const SEEDS = range(1, 6);
const BURST_AT_US = seconds(25);
const END_US = seconds(27);

const burstRun = (seed: number, perSecond: number, appliers: number): Run => ({
  ...createHomeRun(),
  seed,
  interventions: [
    { at: endOfInstant(0), act: ADD_PAIRED_REPLICA },
    { at: endOfInstant(BURST_AT_US), act: burstAct(perSecond, appliers) },
  ],
});

function* mysqlLagsUs(run: Run): Generator<Micros> {
  for (const { timeUs, notes } of createComparedTimeline(run).kernel.runUntil(END_US))
    for (const note of notes)
      if (note.type === 'replica-applied' && timeUs > BURST_AT_US) yield note.lagUs;
}

function* auroraLagsUs(
  run: Run,
  replica = pairedReplicaOf(run),
  [fromUs, toUs] = [BURST_AT_US, END_US],
): Generator<Micros> {
  let commits: { readonly lsn: number; readonly atUs: Micros }[] = [];
  const world = createWorld(run);
  for (const _ of world.runUntil(fromUs));
  for (const { timeUs, notes } of world.runUntil(toUs))
    for (const note of notes) {
      if (note.type === 'commit-returned') commits.push({ lsn: note.lsn, atUs: timeUs });
      if (note.type !== 'read-view' || note.replica !== replica) continue;
      yield* commits.filter(({ lsn }) => lsn <= note.to).map(({ atUs }) => timeUs - atUs);
      commits = commits.filter(({ lsn }) => lsn > note.to);
    }
}

function formatWorstLag(lagsUs: (seed: number) => Iterable<Micros>): string {
  const ms = (median(SEEDS, (seed) => max(lagsUs(seed))) ?? Number.NaN) / 1_000;
  return `${ms.toLocaleString('en', { maximumSignificantDigits: 2 })} ms`;
}

for (const perSecond of BURST_RATES) {
  const cells = [
    ...APPLIER_CHOICES.map((appliers) =>
      formatWorstLag((seed) => mysqlLagsUs(burstRun(seed, perSecond, appliers))),
    ),
    formatWorstLag((seed) => auroraLagsUs(burstRun(seed, perSecond, 1))),
  ];
  console.log(`| ${perSecond.toLocaleString('en')} | ${cells.join(' | ')} |`);
}

const busy = PRESETS.find(({ id }) => id === 'busy') ?? PRESETS[0];
/** The loads of Table 4 in the 2017 paper. */
const PAPER_RATES = [1_000, 2_000, 5_000, 10_000];

const means = PAPER_RATES.map((perSecond) => {
  const workload = { ...busy.config.workload, perSecond, readPermille: 0 };
  const scenario = { ...busy, config: { ...busy.config, connections: 64, workload } };
  const lagsUs = [...auroraLagsUs({ scenario, seed: 1, interventions: [] }, 'R1', [0, seconds(1)])];
  return ((mean(lagsUs) ?? Number.NaN) / 1_000).toFixed(2);
});
console.log(`\n| Redoscope (ms) | ${means.join(' | ')} |`);
