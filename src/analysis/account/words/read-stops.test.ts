import { describe, expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { presetWith, type TimedActs } from '../clients/record-clients.testkit.ts';
import { computeAccount } from '../compute-account.ts';
import { compare } from '../without/without.testkit.ts';

/** Until engine 12, the workload has no driver that sends its reads to another instance. */
const home = (...script: TimedActs[]): Run => ({
  ...presetWith('one-row', script, { engine: 11 }),
  seed: createHomeRun().seed,
});
const cut = (on = true): Act => ({ op: 'isolate', target: 'R1', on });
const accountOf = (run: Run, ms: number) => computeAccount(run, endOfInstant(millis(ms)));

/** Returns the times at which R1's replies reached a client, from the engine's events alone. */
function repliesOfReplica(run: Run, ms: number): readonly number[] {
  const [world, times] = [createWorld(run), [] as number[]];
  while (world.hasEventBy(endOfInstant(millis(ms)))) {
    const event = world.step();
    if (event?.accepted && event.envelope.type === 'REPLY' && event.envelope.from === 'R1')
      times.push(event.timeUs);
  }
  return times;
}

describe('a replica that is cut off', () => {
  const run = home([1_000, cut()]);
  const reconnected = home([1_000, cut()], [3_000, cut(false)]);

  it('answers no reads, although the client’s reads succeed at the writer', () => {
    const { summary, entries, reads } = accountOf(run, 10_000);
    expect(repliesOfReplica(run, 10_000).at(-1)).toBeLessThan(millis(1_000));
    expect(summary?.headline).toBe(
      'Writes continued, but R1 has answered no reads for 9.0\u00a0s. No commit was lost.',
    );
    expect(summary?.detail).toBe(
      'Action: cut off replica R1. Replica R1 was unavailable. After 66\u00a0ms, the client moved its reads to the writer.',
    );
    expect(entries[0]?.consequence).toBe(
      'R1 has answered no reads for 9.0\u00a0s. After 66\u00a0ms, the client moved its reads to the writer.',
    );
    expect(reads.at(-1)).toMatchObject({ count: 48, detours: [{ replica: 'R1', isOpen: true }] });
  });

  it('gets its reads back once it is reconnected', () => {
    const { summary, entries, reads } = accountOf(reconnected, 4_000);
    const [detour] = reads.flatMap(({ detours = [] }) => detours);
    // The first reply is to the read that timed out, and the client discards it.
    const [, answered] = repliesOfReplica(reconnected, 4_000).filter((us) => us > millis(1_000));
    expect(detour).toMatchObject({ isOpen: false, toUs: answered });
    expect(reads.at(-1)).toMatchObject({ fromUs: answered, kind: 'normal' });
    expect(reads.at(-1)?.detours).toBeUndefined();
    expect(summary?.headline).toMatch(/but R1 answered no reads for 2\.\d\u00a0s\./);
    expect(summary?.detail).toMatch(/moved its reads to the writer\./);
    expect(entries[1]?.consequence).toMatch(/^Reads returned to R1 \d+\u00a0ms later\./);
  });

  it('is still silent in the summary of a later outage', () => {
    const { summary } = accountOf(
      home([1_000, cut()], [2_000, { op: 'crash', target: 'W' }]),
      4_000,
    );
    expect(summary?.detail).toMatch(/R1 has answered no reads for 3\.0\u00a0s\./);
  });

  it('is what leaving out either action changes', () => {
    expect(compare(run, 0, 4_000)).toMatchObject({
      headline: 'Without cutting off replica R1, reads do not move to the writer.',
      detail: 'With it, R1 has answered no reads for 3.0\u00a0s.',
    });
    expect(compare(reconnected, 1, 4_000)).toMatchObject({
      headline: 'Without reconnecting replica R1, reads stay at the writer.',
      detail: expect.stringMatching(
        /^R1 has answered no reads for 3\.0\u00a0s\. With it, R1 answered no/,
      ),
    });
  });
});

it('says that reads to a killed replica fail until it is back, because the client stays with it', () => {
  const run = home(
    [1_000, { op: 'crash', target: 'R1' }],
    [3_000, { op: 'restore', target: 'R1' }],
  );
  const { summary, entries, reads } = accountOf(run, 4_000);
  expect(reads.some(({ detours }) => detours)).toBe(false);
  expect(summary?.headline).toMatch(/reads sent to R1 stopped for 2\.2\u00a0s/);
  expect(entries[1]?.consequence).toBe(
    'Up after 102\u00a0ms, as a replica. Reads returned to R1 243\u00a0ms later.',
  );
});
