/** The player and the account skip storage's routine events, which must change none of their facts. */
import { expect, it } from 'vitest';
import { ClientRecorder } from '../../analysis/account/clients/client-recorder.ts';
import { fuzzedRun } from '../../analysis/account/clients/random-runs.testkit.ts';
import { ClusterRecorder } from '../../analysis/account/cluster/cluster-recorder.ts';
import { LagRecorder } from '../../analysis/account/machines/lag-recorder.ts';
import { MachineRecorder } from '../../analysis/account/machines/machine-recorder.ts';
import { tellRun } from '../../analysis/account/words/tell-run.ts';
import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import { isRoutineEvent } from '../../analysis/events/routine-event.ts';
import { LifecycleReader } from '../../analysis/requests/lifecycle-reader.ts';
import { WriteIndex } from '../../analysis/writes/write-index.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import { createTerabyteRun } from '../../scenario/terabyte-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { sqlAct } from '../../sim/aurora/script-builders.ts';
import { AppendLog } from '../../sim/engine/containers/append-log.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { SeededRng } from '../../verify/fuzz/seeded-rng.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { accountFeedOf } from './account-feed.ts';

const CHECK_COUNT = 8;

/** `toEqual` cannot see the private fields of a log. */
const plain = (facts: unknown): unknown =>
  JSON.parse(JSON.stringify(facts, (_, each) => (each instanceof AppendLog ? [...each] : each)));

/** Random faults and typed writes, on a cluster that repairs itself soon. */
function randomRun({ scenario }: Run, seed: number): Run {
  const rng = new SeededRng(seed);
  const { hosts } = createWorld({ scenario, seed, interventions: [] }).network.cluster;
  const node = (): string => rng.pick(hosts) ?? 'A1';
  const acts = (): readonly [Act, ...Act[]] => [
    { op: 'crash', target: node() },
    { op: 'crash', target: node() },
    { op: 'lose', target: node() },
    { op: 'restore', target: node() },
    { op: 'crash', target: rng.pick(['W', 'R1']) },
    { op: 'drop-next', target: node() },
    { op: rng.pick(['crash-zone', 'restore-zone'] as const), az: 'C' },
    sqlAct(101, 'cluster', {
      kind: 'update',
      table: { database: 'shop', table: 'orders' },
      set: [{ column: 'item', value: 'mango' }],
      where: [{ column: 'id', is: '=', value: 7 }],
    }),
  ];
  const interventions = Array.from({ length: 8 }, (_, k) => ({
    at: { timeUs: millis(100 + 300 * k), n: 0 },
    act: rng.pick(acts()),
  }));
  const detection = { ...scenario.config.detection, segmentUs: seconds(1) };
  const config = { ...scenario.config, detection };
  return { scenario: { ...scenario, config, lengthUs: seconds(8) }, seed, interventions };
}

const PROFILES = ['swarm', 'writer-crash', 'holes', 'housekeeping', 'corruption', 'scattered'];

it.each([
  ...[1, 2, 3, 4, 5, 6].map(
    (seed) => ['10 GB', seed, () => randomRun(createHomeRun(), seed)] as const,
  ),
  ...[1, 2, 3].map((seed) => ['1 TB', seed, () => randomRun(createTerabyteRun(), seed)] as const),
  ...PROFILES.map((id) => [id, 1, () => fuzzedRun(id, 1)] as const),
])('finds the same facts as readers that take every event (%s, seed %i)', (_, _seed, createRun) => {
  const run = createRun();
  const handle = createPlayer(new FakeFrames(), run);
  const { player } = handle;
  const feed = accountFeedOf(handle);
  feed.state.subscribe(() => {});
  const world = createWorld(run);
  const writes = new WriteIndex();
  const lifecycles = new LifecycleReader(hasTiles(run.scenario.config));
  const recorders = {
    clients: new ClientRecorder(),
    cluster: new ClusterRecorder(world),
    machines: new MachineRecorder(world),
    lags: new LagRecorder(),
  };
  let skippedCount = 0;
  for (let k = 1; k <= CHECK_COUNT; k++) {
    const timeUs = Math.round((run.scenario.lengthUs * k) / CHECK_COUNT);
    for (const event of world.runUntil(timeUs)) {
      if (isRoutineEvent(event)) skippedCount++;
      writes.read(event);
      lifecycles.read(event);
      for (const recorder of Object.values(recorders)) recorder.read(event, world, writes);
    }
    player.seek(endOfInstant(timeUs));
    const until = player.position();
    expect(plain(feed.accountAt(until)?.account)).toEqual(plain(tellRun(run, recorders, until)));
    // Two indexes drop finished writes at different moments, but their copies have none.
    expect(plain(player.writes().copy().all)).toEqual(plain(writes.copy().all));
    expect(player.lostCommitCount()).toBe(writes.lostCommits.count(world));
    expect(plain(player.lifecycles())).toEqual(plain(lifecycles.latest()));
  }
  expect(skippedCount).toBeGreaterThan(world.count / 10);
});
