/** Checks what the account says about reads, with up to 15 replicas, against a capture of the wire. */

import { cross, range, sum } from 'd3-array';
import { expect, it } from 'vitest';
import { addInstanceAct } from '../../scenario/acts/click-action.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { AZS } from '../../sim/aurora/volume/topology.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { spellCount } from '../../text/format.ts';
import { SeededRng } from '../../verify/fuzz/seeded-rng.ts';
import { WriteIndex } from '../writes/write-index.ts';
import type { Account, AccountEntry } from './account.ts';
import { presetWith, type TimedActs } from './clients/record-clients.testkit.ts';
import { WireOracle } from './clients/wire-oracle.testkit.ts';
import { periodAt } from './machines/machine.ts';
import { RunRecording } from './run-recording.ts';

const END_MS = 5_000;
const WRITE_LIMIT_US = millis(50);

/** Adds replicas, and then kills, cuts off and restores instances and zones. Every fifth run has 15. */
function randomRun(seed: number): Run {
  const rng = new SeededRng(seed);
  const added = seed % 5 === 0 ? 14 : rng.below(6);
  const additions = range(added).map((k): Act => {
    const act = addInstanceAct(AZS[(k + 2) % 3] ?? 'C');
    return act.op === 'add-instance' ? { ...act, launchUs: millis(100) } : act;
  });
  const instances = ['W', ...range(1, added + 2).map((k) => `R${k}`)];
  const undo = new Map<string, Act>();
  let ms = 800;
  const faults = range(7).map((): TimedActs => {
    ms += rng.pick([5, 40, 300, 600]) ?? 0;
    const [target = 'W', az = 'B'] = [rng.pick(instances), rng.pick(AZS)];
    const pairs: readonly (readonly [string, Act, Act])[] = [
      [target, { op: 'crash', target }, { op: 'restore', target }],
      [target, { op: 'crash', target }, { op: 'restore', target }],
      [target, { op: 'isolate', target, on: true }, { op: 'isolate', target, on: false }],
      ['zone', { op: 'crash-zone', az }, { op: 'restore-zone', az }],
    ];
    const [key = '', fault, remedy] = rng.pick(pairs) ?? [];
    const act = undo.get(key) ?? fault;
    if (!undo.delete(key) && remedy) undo.set(key, remedy);
    return act ? [ms, act] : [ms];
  });
  const { workload } = presetWith('one-row', []).scenario.config;
  const config = { workload: { ...workload, perSecond: 40, readPermille: 700 } };
  return { ...presetWith('one-row', [[200, ...additions], ...faults], config), seed };
}

/** Requests failovers, adds replicas and kills machines, often before the previous step has ended. */
function randomFailovers(seed: number, engine: 12 | 13): Run {
  const rng = new SeededRng(seed);
  let ms = 200;
  const script = range(6).map((): TimedActs => {
    ms += rng.pick([8, 40, 300, 1_300]) ?? 0;
    const [target = 'W', az = 'C'] = [rng.pick(['W', 'R1', 'R1', 'R2']), rng.pick(AZS)];
    const acts = rng.pick<Act[]>([
      [{ op: 'promote', target: null }],
      [{ op: 'promote', target: null }],
      [{ op: 'add-instance', az, launchUs: millis(400) }],
      [{ op: 'add-instance', az, launchUs: millis(400) }],
      [{ op: 'crash', target }],
      [{ op: 'crash', target }],
      [{ op: 'restore', target }],
      [{ op: 'crash', target: `${az}1` }],
      ['A2', 'B2', 'C2', 'C1'].map((node) => ({ op: 'crash', target: node })),
    ]);
    return [ms, ...(acts ?? [])];
  });
  const { workload, detection } = presetWith('one-row', []).scenario.config;
  const config = {
    workload: { ...workload, perSecond: 40, readPermille: 700 },
    detection: { ...detection, heartbeatUs: millis(100), instanceUs: millis(500) },
    engine,
  };
  return { ...presetWith('one-row', script, config), seed };
}

function record(run: Run) {
  const [world, oracle] = [createWorld(run), new WireOracle()];
  const index = new WriteIndex();
  const recording = RunRecording.start(run, createWorld(run));
  const end = endOfInstant(millis(END_MS));
  while (world.hasEventBy(end)) {
    const event = world.step();
    if (!event) continue;
    oracle.read(event);
    index.read(event);
    recording.read(event, world, index);
  }
  recording.markReached(end);
  return { oracle, account: recording.accountAt(end) };
}

const namesIn = (text = ''): readonly string[] => text.match(/\b(R\d+|W)\b/g) ?? [];

/** Returns the reads that an entry reports as failed. */
const countFailed = ({ consequence }: AccountEntry): number =>
  range(1, 100).find((count) =>
    new RegExp(`(^|\\. )${spellCount(count, 'read')} failed`, 'i').test(consequence),
  ) ?? 0;

function expectTrueEntry({ at, consequence, action }: AccountEntry, oracle: WireOracle): void {
  const later = oracle.answeredReads.filter(({ endUs }) => endUs > at.timeUs);
  const servers = later.map(({ server }) => server);
  for (const sentence of consequence.split('. ')) {
    const served =
      /(.*)took (?:a share of )?the reads|[Rr]eads (?:returned|stayed) (?:to|at) (.*)/.exec(
        sentence,
      );
    expect(servers, sentence).toEqual(
      expect.arrayContaining([...namesIn(served?.[1] ?? served?.[2])]),
    );
    if (/Reads continued|moved to/.test(sentence)) expect(later, sentence).not.toEqual([]);
    const moved = namesIn(/moved to (.*)/.exec(sentence)?.[1]);
    if (moved.length > 0)
      expect(
        moved.some((id) => servers.includes(id)),
        sentence,
      ).toBe(true);
    const act = action?.interventions[0]?.act;
    if (act?.op === 'crash') expect(moved, sentence).not.toContain(act.target);
  }
}

/** Returns what an entry says that the rest of the account, or the wire, contradicts. */
function findContradictions(entry: AccountEntry, account: Account, oracle: WireOracle): string[] {
  const { at, consequence, starts = [] } = entry;
  const nextUs = account.entries.find((each) => each.at.timeUs > at.timeUs)?.at.timeUs ?? Infinity;
  const spanOf = (id: string, us: number) =>
    periodAt(account.machines.find((each) => each.id === id)?.spans ?? [], us);
  const replicas = oracle.answeredReads.filter(
    ({ server, sentUs, endUs }) =>
      sentUs > at.timeUs && endUs < nextUs && spanOf(server, endUs)?.role === 'replica',
  );
  const stop = account.writes.find(({ kind, toUs }) => kind === 'stopped' && toUs >= at.timeUs);
  const state = account.states.findLast((each) => each.at.timeUs <= at.timeUs);
  const denials: readonly (readonly [RegExp, boolean])[] = [
    [/moved to the writer\.|Reads stayed at \w+\./, replicas.length > 0],
    [/resumed .* later/, !!entry.machines && (stop?.fromUs ?? Infinity) > at.timeUs],
    [/Still no writer/, consequence.includes('opened as the writer')],
    [
      /[Ss]till starting/,
      starts.some(({ machine }) => spanOf(machine, account.untilUs)?.status.name === 'recovering'),
    ],
    [
      /Writes stayed stopped/,
      !state?.conditions.some(({ kind, writes }) => writes !== 'commit' && kind !== 'reconnecting'),
    ],
  ];
  return denials.flatMap(([pattern, isFalse]) =>
    isFalse && pattern.test(consequence) ? `${entry.title}: ${consequence} (${pattern})` : [],
  );
}

it('contradicts neither itself nor the wire around failovers', () => {
  // Only on engine 12 does a requested failover leave the old writer running.
  const said = cross(range(1, 21), [12, 13] as const).flatMap(([seed, engine]) => {
    const { oracle, account } = record(randomFailovers(seed, engine));
    for (const entry of account.entries) {
      expectTrueEntry(entry, oracle);
      expect.soft(findContradictions(entry, account, oracle), `seed ${seed}`).toEqual([]);
    }
    return account.entries.map(({ consequence }) => consequence);
  });
  for (const words of ['and then to R', 'restarted as a replica', 'after a stop', 'cannot finish'])
    expect(said.join(' ')).toContain(words);
}, 120_000);

it('agrees with the reads on the wire', () => {
  const said = range(1, 21).map((seed) => {
    const { oracle, account } = record(randomRun(seed));
    const { entries, readRoutes, reads } = account;
    expect(oracle.contradictions(account, account.untilUs, WRITE_LIMIT_US), `seed ${seed}`).toEqual(
      [],
    );
    const failed = readRoutes?.failed.slice(0) ?? [];
    // The driver has yet to receive the report of a failure at the very end.
    const failedOnWire = oracle.failedReads.filter(({ endUs }) => endUs < millis(END_MS - 1));
    // A connection itself resends a read that the writer has refused.
    const writers = failedOnWire.flatMap(({ server, needsWriter }) => (needsWriter ? server : []));
    const atReplicas = (ids: readonly string[]) => ids.filter((id) => !writers.includes(id)).sort();
    expect(atReplicas(failed.map(({ value }) => value)), `seed ${seed}`).toEqual(
      atReplicas(failedOnWire.map(({ server }) => server)),
    );
    for (const entry of entries) expectTrueEntry(entry, oracle);
    // A line about stopped writes omits the count.
    const reported = sum(entries, countFailed);
    const isComplete =
      entries.every(({ tone }) => tone !== 'stopped') &&
      reads.every(({ kind }) => kind !== 'stopped');
    expect(reported, `seed ${seed}`).toBeLessThanOrEqual(failedOnWire.length);
    if (isComplete) expect(reported, `seed ${seed}`).toBe(failedOnWire.length);
    if (seed % 5 === 0)
      expect(new Set(oracle.answeredReads.map(({ server }) => server)).size).toBeGreaterThanOrEqual(
        15,
      );
    return entries.map(({ consequence }) => consequence).join(' ');
  });
  for (const words of [
    'The rest moved to R',
    'moved to the writer',
    'Reads continued',
    'Reads stopped',
    'took a share',
  ])
    expect(said.join(' ')).toContain(words);
}, 120_000);
