import { median, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { addInstanceAct } from '../../scenario/acts/click-action.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { createWorld } from '../../scenario/open.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { ORDERS_TABLE, sqlAct } from '../../sim/aurora/script-builders.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { presetWith, type TimedActs } from './clients/record-clients.testkit.ts';
import { computeAccount } from './compute-account.ts';
import { compare, kill, restart } from './without/without.testkit.ts';
import { caveatsOfEntries, listLines } from './words/list-lines.ts';

const home = (...script: TimedActs[]): Run => ({
  ...presetWith('one-row', script),
  seed: createHomeRun().seed,
});
const add = (count: number): Act[] =>
  range(count).map((k) => addInstanceAct((['C', 'A', 'B'] as const)[k % 3] ?? 'C'));
const cut = (on: boolean): Act => ({ op: 'isolate', target: 'R1', on });
const slow = (on: boolean): Act => ({ op: 'slow', target: 'R1', on });

function read(run: Run, ms: number) {
  const account = computeAccount(run, endOfInstant(millis(ms)));
  const plain = (text: string) => text.replace(/\s/g, ' ');
  return {
    ...account,
    titles: account.entries.map(({ title }) => title),
    lines: listLines(account.entries).map(plain),
    summary: plain(`${account.summary?.headline} ${account.summary?.detail}`),
    stops: account.reads.filter(({ kind }) => kind === 'stopped'),
  };
}

describe('a killed replica', () => {
  const run = home([300, kill('R1')], [1_500, restart('R1')]);

  it('costs one read, and causes no outage', () => {
    const { lines, stops, reads, readRoutes, summary } = read(run, 1_400);
    expect(lines[0]).toBe('One read failed. The rest moved to the writer. Writes continued.');
    expect([stops, reads.length > 0, readRoutes?.failed.length]).toEqual([[], true, 1]);
    expect(summary).toContain('One read failed. Reads now go to the writer.');
  });

  it('has no effect on reads until one is sent', () => {
    expect(read(run, 301)).toMatchObject({
      reads: [],
      summary: expect.not.stringMatching(/read/i),
    });
  });

  it('gets the reads back after its restart', () => {
    expect(read(run, 3_000).lines[1]).toMatch(/as a replica\. Reads returned to R1\.$/);
  });

  it('keeps its failed read if other actions come first', () => {
    const { lines } = read(home([300, kill('R1')], [301, kill('A1')]), 1_400);
    expect(lines.map((line) => line.includes('One read failed'))).toEqual([true, false]);
  });

  it('does not send the rest to a replica that was killed just after it', () => {
    const { lines } = read(home([300, ...add(2)], [4_500, kill('R1')], [4_501, kill('R2')]), 8_000);
    for (const line of lines.slice(1))
      expect(line).toMatch(/^One read failed\. The rest moved to R3\./);
  });

  it('makes no outage of the user’s own failed read', () => {
    const select = sqlAct(101, 'R1', {
      kind: 'select',
      table: ORDERS_TABLE,
      columns: 'all',
      where: [],
      limit: 1,
    });
    expect(read(home([300, kill('R1')], [900, select]), 4_000).stops).toEqual([]);
  });

  it('is what leaving out either action changes', () => {
    expect(compare(run, 0, 3_000)).toMatchObject({
      headline: 'Without killing replica R1, no read fails.',
      detail: 'With it, one read failed.',
    });
    expect(compare(run, 1, 3_000)).toMatchObject({
      headline: 'Without restarting replica R1, all reads go to the writer.',
      detail: 'With it, they went to R1.',
    });
  });
});

it('moves the reads of a replica that is cut off, without a failure', () => {
  const run = home([300, cut(true)], [1_500, cut(false)]);
  const { lines, readRoutes } = read(run, 3_000);
  expect(lines).toEqual(['Reads moved to the writer.', 'Reads returned to R1. Writes continued.']);
  expect(readRoutes?.failed.length).toBe(0);
  expect(compare(run, 0, 3_000).headline).toBe('Without cutting off replica R1, reads stay at R1.');
});

it('gives a stop of reads to the action that took out the last instance', () => {
  const { lines, stops } = read(
    home([300, kill('R1')], [1_300, kill('W')], [3_000, restart('W')]),
    5_000,
  );
  expect(stops).toMatchObject([{ isOpen: false, count: 0 }]);
  expect(lines.map((line) => /Reads stopped for 1\.\d s/.test(line))).toEqual([
    false,
    true,
    false,
    false,
  ]);
});

describe('an added replica', () => {
  it('is not blamed for the reads that fail because all storage is down', () => {
    const nodes = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].map(kill);
    const run = home([300, ...add(1)], [5_000, ...nodes], [5_001, addInstanceAct('A')]);
    const { lines, readRoutes } = read(run, 10_000);
    expect(readRoutes?.failed.length).toBeGreaterThan(0);
    expect(lines.at(-1)).not.toMatch(/failed|moved/);
    expect(lines.at(-2)).toMatch(/failed|moved/);
  });

  it('takes a share of the reads only once it has answered one', () => {
    const run = home([300, ...add(1)]);
    expect(read(run, 3_000).lines[0]).toMatch(/^R2 is still starting\./);
    expect(read(run, 3_305).lines[0]).toMatch(/^R2 opened after 3\.0 s and copied no data\./);
    expect(read(run, 4_500).lines[0]).toMatch(
      /^R2 opened after 3\.0 s, copied no data, and took a share of the reads\./,
    );
    expect(compare(run, 0, 4_500)).toMatchObject({
      headline: 'Without adding a replica in zone C, all reads go to R1.',
      detail: 'With it, they went to R1 and R2.',
    });
  });

  it('has a caveat for its time, but not in its entry', () => {
    const [starting, open] = [3_000, 4_500].map((ms) => read(home([300, ...add(1)]), ms));
    expect(caveatsOfEntries(starting?.entries ?? [])).toEqual([]);
    expect(caveatsOfEntries(open?.entries ?? []).join()).toContain('AWS takes minutes');
    expect(open?.lines.join()).not.toContain('AWS');
  });

  it('shares one entry with the additions next to it', () => {
    const { titles, lines } = read(home([300, ...add(2)], [5_000, kill('R1')]), 7_000);
    expect(titles).toEqual(['Added two replicas', 'Killed replica R1']);
    expect(lines[0]).toMatch(
      /^R2 and R3 each opened after 3\.0 s, copied no data, and took a share/,
    );
    expect(lines[1]).toMatch(/^One read failed\. The rest moved to R2 and R3\./);
  });

  it('keeps its own entry in a link that predates the quick launch', () => {
    const acts = (['C', 'A'] as const).map((az): Act => ({ op: 'add-instance', az }));
    expect(read(home([300, ...acts]), 400).titles).toHaveLength(2);
  });

  it('is told from the additions beyond the limit', () => {
    const { lines, entries } = read(home([300, ...add(16)]), 3_400);
    expect(lines[0]).toMatch(/^14 replicas each opened .* Aurora refused two\./);
    expect(new Set(entries[0]?.starts?.map(({ machine }) => machine)).size).toBe(14);
  });
});

describe('a failover’s restart', () => {
  const KILL: TimedActs = [3_500, kill('W')];

  it('stops the reads of one replica for as long as no client gets an answer', () => {
    const { lines, summary, stops, readRoutes, failovers } = read(home(KILL), 22_000);
    const restarting = failovers[0]?.phases.find(({ kind }) => kind === 'restarting');
    const answers = readRoutes?.answered.slice(0).map(({ timeUs }) => timeUs) ?? [];
    const next = answers.findIndex((us) => us > (restarting?.fromUs ?? 0));
    expect(stops).toMatchObject([{ toUs: answers[next], count: 0 }]);
    expect(stops[0]?.fromUs).toBeGreaterThan(answers[next - 1] ?? Infinity);
    expect(answers[next]).toBeGreaterThan(restarting?.toUs ?? Infinity);
    for (const text of [lines[0], summary]) expect(text).toContain('Reads stopped for 11 s.');
  });

  it('stops no reads if there is a second replica', () => {
    const { lines, summary, stops } = read(home([100, ...add(1)], KILL), 22_000);
    expect(stops).toEqual([]);
    expect(lines[1]).toContain('Reads moved to R2.');
    expect(summary).toContain('Reads continued, except for one that failed.');
  });

  it('is named while it lasts, and by the line of a kill that ends it', () => {
    const run = home(KILL, [12_000, kill('R1')]);
    expect(read(run, 11_900).summary).toMatch(
      /R1 is restarting as the writer\. Noticing [\d.]+ s, restarting [\d.]+ s so far\. Reads stopped\./,
    );
    expect(read(run, 12_100).lines[1]).toMatch(/^It was restarting as the writer\./);
  });
});

describe('two failovers', () => {
  const script: TimedActs[] = [
    [1_000, kill('W')],
    [10_000, restart('W')],
    [13_000, kill('R1')],
  ];

  it('leave the reads at W on engine 12, whose target does not restart', () => {
    const run = { ...presetWith('one-row', script, { engine: 12 }), seed: createHomeRun().seed };
    const { lines, stops, summary } = read(run, 22_000);
    expect(stops).toEqual([]);
    expect(lines.map((line) => line.split('. ').at(-1))).toEqual([
      'Reads continued.',
      'Reads stayed at R1.',
      'Reads moved to W.',
      'Reads continued.',
      'Reads stayed at W.',
    ]);
    expect(summary).toContain('Reads continued.');
  });

  it('stop the reads that engine 11 sends to R1', () => {
    const { lines, stops, summary } = read(presetWith('one-row', script, { engine: 11 }), 22_000);
    for (const text of [lines[3], summary]) expect(text).toContain('Reads sent to R1 stopped.');
    expect(stops.at(-1)?.caveat).toBe('for those sent to R1');
  });
});

it('gives a slowed replica’s lag, as the replica measured it', () => {
  const run = home([1_000, slow(true)], [4_000, slow(false)]);
  const [world, lagsMs] = [createWorld(run), [] as number[]];
  while (world.hasEventBy(endOfInstant(millis(4_000))))
    for (const note of world.step()?.notes ?? [])
      if (note.type === 'read-view' && world.position.timeUs > millis(1_000))
        lagsMs.push(note.lagUs / 1_000);
  const [slowed = '', restored] = read(run, 6_000).lines;
  const [, before, after] =
    /^Its lag rose from (.+) ms to (.+) ms, but commits do not wait for it\.$/.exec(slowed) ?? [];
  expect(Number(after)).toBeCloseTo(median(lagsMs) ?? 0, 1);
  expect(Number(after) / Number(before)).toBeGreaterThan(5);
  expect(restored).toMatch(new RegExp(`^Its lag fell from ${after} ms to 0\\.\\d ms\\.$`));
});
