import { describe, expect, it } from 'vitest';
import { READ_RETRY_DELAY_US } from '../../sim/aurora/client/load-generator.ts';
import { actAt, TestCluster } from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { REPLICA_IDS, zoneOfInstance } from '../../sim/aurora/volume/topology.ts';
import { isApplicationClient } from '../../sim/database/statements/connections.ts';
import { createHomeRun } from '../home-run.ts';
import { PRESETS } from '../presets.ts';
import type { Run } from '../run.ts';
import { createTerabyteRun } from '../terabyte-run.ts';
import { addInstanceAct } from './click-action.ts';

const add = (id: string): Act => addInstanceAct(zoneOfInstance(id, {}));
const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const cut = (target: string, on: boolean): Act => ({ op: 'isolate', target, on });

type Script = readonly (readonly [second: number, ...Act[]])[];

/** Runs a script, and notes from the wire which instance returned rows to the workload, and when. */
function play({ scenario, seed }: Run, script: Script, untilS: number, engine?: EngineVersion) {
  const acts = script.flatMap(([second, ...each]) => each.map((act) => actAt(second * 1_000, act)));
  const answers: { from: string; second: number }[] = [];
  const cluster = new TestCluster({ ...scenario.config, ...(engine && { engine }) }, acts, {
    seed,
  });
  cluster.watch(({ envelope: { message, from, to }, timeUs }) => {
    if (message.type === 'REPLY' && message.result?.kind === 'rows' && isApplicationClient(to))
      answers.push({ from, second: timeUs / 1e6 });
  });
  cluster.runTo(untilS * 1_000);
  const answersIn = (fromS: number, toS = untilS) =>
    answers.filter(({ second }) => fromS < second && second <= toS).map(({ from }) => from);
  const readers = (fromS: number, toS?: number) => [...new Set(answersIn(fromS, toS))].sort();
  return { cluster, answersIn, readers };
}

describe.each([
  ['10 GB', createHomeRun()],
  ['1 TB', createTerabyteRun()],
])('the reads at %s', (_, run) => {
  it('reach a new replica within five seconds, and first', () => {
    const { cluster, answersIn, readers } = play(run, [[0.5, add('R2')]], 8);
    const [joined] = cluster.notesOf('read-targets');
    expect(joined!.replicas).toEqual(['R1', 'R2']);
    expect(joined!.atUs).toBeLessThan(5_500_000);
    expect(answersIn(joined!.atUs / 1e6)[0]).toBe('R2');
    expect(readers(4)).toEqual(['R1', 'R2']);
  });

  it('reach all of 15 replicas, whose shares match their answers', () => {
    const { cluster, answersIn, readers } = play(run, [[0, ...REPLICA_IDS.slice(1).map(add)]], 12);
    expect(readers(0)).toEqual(REPLICA_IDS.toSorted());
    const answers = answersIn(cluster.notesOf('read-targets').at(-1)!.atUs / 1e6);
    const [writer, ...replicas] = buildClusterView(cluster.kernel).instances;
    expect(writer!.readShare).toBeUndefined();
    for (const { id, readShare } of replicas)
      expect(readShare).toEqual({
        reads: answers.filter((from) => from === id).length,
        total: answers.length,
      });
  });

  it('move to the other replicas after a kill, at the cost of one retry', () => {
    const script: Script = [
      [0, add('R2'), add('R3')],
      [4, kill('R1')],
    ];
    const { cluster, readers, answersIn } = play(run, script, 9);
    const failures = cluster.notesOf('read-failed');
    expect(failures).toMatchObject([{ instance: 'R1' }]);
    expect(cluster.notesOf('read-retried')).toMatchObject([
      { from: 'R1', atUs: failures[0]!.atUs + READ_RETRY_DELAY_US },
    ]);
    expect(readers(4)).toEqual(['R2', 'R3']);
    expect(answersIn(0)).toHaveLength(play(run, [], 9).answersIn(0).length);
  });

  it.each([
    ['killed', kill('R1'), restart('R1')],
    ['cut off', cut('R1', true), cut('R1', false)],
  ])('go to the writer while the only replica is %s, and then return', (_, fault, repair) => {
    const { readers } = play(
      run,
      [
        [1, fault],
        [3, repair],
      ],
      7,
    );
    expect(readers(1.01, 3)).toEqual(['W']);
    expect(readers(5)).toEqual(['R1']);
  });

  it('stop only while the target of each failover restarts, and end at the instance that is a replica', () => {
    const script: Script = [
      [1, kill('W')],
      [21, restart('W')],
      [24, kill('R1')],
      [45, restart('R1')],
    ];
    const { readers } = play(run, script, 48);
    for (const killedAt of [1, 24]) {
      for (const second of [0, 2, 4, 19])
        expect(readers(killedAt + second, killedAt + second + 2)).not.toEqual([]);
      expect(readers(killedAt + 7.1, killedAt + 17)).toEqual([]);
    }
    expect(readers(22, 24)).toEqual(['W']);
    expect(readers(46)).toEqual(['R1']);
  });

  it('still stop with R1 in engine 11', () => {
    expect(
      play(
        run,
        [
          [0, add('R2')],
          [1, kill('R1')],
        ],
        6,
        11,
      ).readers(1.01),
    ).toEqual([]);
  });
});

describe('the first screen', () => {
  const run = createHomeRun();

  it.each([
    ['R1', []],
    ['W', [kill('R1')]],
  ])('reads from %s while three dead nodes stop its writes', (reader, acts) => {
    const { cluster, readers } = play(run, [[1, kill('A1'), kill('B1'), kill('C1'), ...acts]], 12);
    expect(cluster.notesOf('commit-returned').at(-1)!.atUs).toBeLessThan(1_010_000);
    expect(readers(10)).toEqual([reader]);
  });

  it('evicts pages only from the lowest-numbered replica that is open', () => {
    const script: Script = [
      [0, add('R2'), add('R3')],
      [8, kill('R1')],
      [14, restart('R1')],
    ];
    const fetches = play(run, script, 20)
      .cluster.notesOf('page-admitted')
      .filter(({ instance }) => instance !== 'W');
    const fetchers = (fromS: number, toS: number) =>
      new Set(
        fetches
          .filter(({ atUs }) => atUs > fromS * 1e6 && atUs < toS * 1e6)
          .map((each) => each.instance),
      );
    expect(fetchers(3, 5)).toEqual(new Set(['R1', 'R2', 'R3']));
    expect(fetchers(5, 8)).toEqual(new Set(['R1']));
    expect(fetchers(9, 14)).toEqual(new Set(['R2']));
    expect(fetchers(16, 20)).toEqual(new Set(['R1']));
  });
});

it('gives every preset the events of engine 11, until a fault', () => {
  const runs = [createTerabyteRun(), ...PRESETS.map((scenario) => ({ scenario, seed: 41 }))];
  for (const { scenario, seed } of runs) {
    const hashOf = (engine: EngineVersion) =>
      new TestCluster({ ...scenario.config, engine }, [], { seed }).runEvents(6_000).kernel.hash();
    expect(hashOf(12), scenario.id).toBe(hashOf(11));
  }
});
