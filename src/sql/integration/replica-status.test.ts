import { describe, expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { createScriptedCluster, type ScriptStep } from './cluster.testkit.ts';

const ADD = "INSERT INTO orders VALUES (7, 'tea')";
const STATUS = `SELECT replica_lag_in_milliseconds, last_update_timestamp
  FROM information_schema.replica_host_status WHERE server_id = 'R1'`;
const ISOLATE = { op: 'isolate', target: 'R1', on: true } as const;
const CRASH: Act = { op: 'crash', target: 'R1' };
const partition = (from: string, to: string, on = true): Act => ({
  op: 'partition',
  from: [from],
  to: [to],
  on,
});

/**
 * Returns R1's lag and timestamp, in whole seconds, as `endpoint` reports them at each time in
 * `atSeconds`.
 */
async function statusAt(
  endpoint: string,
  steps: readonly ScriptStep[],
  atSeconds: readonly number[],
) {
  const queries = atSeconds.map((s): ScriptStep => [s * 1_000, STATUS, 120, endpoint]);
  const { cluster, replies } = await createScriptedCluster([...steps, ...queries]);
  cluster.runTo(Math.max(...atSeconds) * 1_000 + 500);
  return (replies.filter(Array.isArray) as string[][][])
    .flat()
    .map(([lagMs, timestamp]) => [
      Math.round(Number(lagMs) / 1_000),
      Number(timestamp?.slice(17, 19)),
    ]);
}

describe.each(['W', 'R1'])('replica_host_status on %s', (endpoint) => {
  it('advances the timestamp of a live replica in an idle cluster', async () => {
    expect(await statusAt(endpoint, [], [5, 6, 45])).toEqual([
      [0, 5],
      [0, 6],
      [0, 45],
    ]);
  });

  it.each<[string, ScriptStep[]]>([
    ['in an idle cluster', [[5_500, ISOLATE]]],
    [
      'that misses a write',
      [
        [5_500, ISOLATE],
        [6_000, ADD],
      ],
    ],
    [
      'that can still send feedback',
      [
        [1, 'BEGIN; SELECT * FROM orders WHERE id = 7', 102, 'R1'],
        [10, ADD],
        [5_200, partition('W', 'R1')],
        [5_300, 'DELETE FROM orders WHERE id = 7'],
      ],
    ],
  ])('stops the timestamp of a partitioned replica %s', async (_, steps) => {
    expect(await statusAt(endpoint, steps, [5, 25, 45])).toEqual([
      [0, 5],
      [20, 5],
      [40, 5],
    ]);
  });

  it.each([partition('W', 'R1'), partition('R1', 'W')])(
    'advances the timestamp again after %j heals',
    async (fault) => {
      const steps: ScriptStep[] = [
        [500, fault],
        [7_000, { ...fault, on: false } as Act],
      ];
      expect(await statusAt(endpoint, steps, [2, 10])).toEqual([
        [2, 0],
        [0, 10],
      ]);
    },
  );

  it('shows no lag once a replica has caught up', async () => {
    const steps: ScriptStep[] = [
      [1, ISOLATE],
      [10, ADD],
      [10_000, { ...ISOLATE, on: false }],
    ];
    expect(await statusAt(endpoint, steps, [20])).toEqual([[0, 20]]);
  });

  it('does not mistake a slow replica for a dead one', async () => {
    const slow: Act = { op: 'slow', target: 'R1', on: true };
    expect(await statusAt(endpoint, [[1, slow]], [9])).toEqual([[0, 9]]);
  });

  it('does not leave the client waiting if the instance crashes during the query', async () => {
    const { cluster } = await createScriptedCluster([
      [1, ISOLATE],
      [100, STATUS, 120, endpoint],
      [120, { op: 'crash', target: endpoint }],
    ]);
    const problems: unknown[] = [];
    cluster.watch(
      ({ envelope }) => envelope.type === 'REPLY' && problems.push(envelope.message.problem),
    );
    cluster.runTo(1_000);
    expect(problems).toEqual([expect.stringContaining('was lost')]);
  });
});

it('stops the timestamp of a dead replica in an idle cluster', async () => {
  expect(await statusAt('W', [[5_500, CRASH]], [5, 45])).toEqual([
    [0, 5],
    [40, 5],
  ]);
});

it('patching the writer waits for a running replica_host_status query', async () => {
  const { cluster, replies } = await createScriptedCluster([
    [1, CRASH],
    [100, STATUS],
    [120, { op: 'patch', target: 'W' }],
  ]);
  cluster.runTo(1_000);
  expect(replies).toEqual([[expect.any(Array)]]);
  expect(cluster.notesOf('writer-patch').at(-1)?.state).toBe('done');
});
