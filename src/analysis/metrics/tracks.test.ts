import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { addInstanceAct } from '../../scenario/acts/click-action.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import type { Account } from '../account/account.ts';
import { presetWith, type TimedActs } from '../account/clients/record-clients.testkit.ts';
import { computeAccount } from '../account/compute-account.ts';
import { findCommit, moveCursor } from './cursor.ts';
import { lanesOf } from './lanes.ts';
import { inOneLine, readMoment } from './moment.ts';
import { runFiguresOf } from './run-figures.ts';
import { buildTracks } from './tracks.ts';

const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const cutOff = (target: string, on = true): Act => ({ op: 'isolate', target, on });

const accountOf = (
  script: readonly TimedActs[],
  endMs: number,
  config: Partial<ClusterConfig> = {},
  preset = 'one-row',
) => computeAccount(presetWith(preset, script, config), endOfInstant(millis(endMs)));

const plain = (text: string): string => text.replaceAll('\u00a0', ' ');
const figures = (account: Account) =>
  Object.fromEntries(runFiguresOf(account).map(({ label, value }) => [label, plain(value)]));
const read = (account: Account, ms: number, track: 'commit' | 'copies' | 'lag') =>
  plain(inOneLine(readMoment(account, millis(ms))[track]));
const tracksOf = (account: Account) =>
  buildTracks(account, account.untilUs, (us) => Math.round((800 * us) / account.untilUs));
const laneLabels = (account: Account) =>
  Object.fromEntries(
    lanesOf(account).map(({ name, spans }) => [name, spans.map(({ label }) => label)]),
  );

describe('while a writer is open, and its clients have yet to reconnect', () => {
  it('blames a missing writer only until its successor has opened', () => {
    const account = accountOf([[500, cutOff('W')]], 21_000);
    expect(read(account, 17_000, 'commit')).toMatch(/: no writer\)$/);
    expect(read(account, 19_000, 'commit')).toMatch(/: clients reconnecting\)$/);
    expect(tracksOf(account).commits.held).toMatchObject([{ cause: 'no writer' }]);
  });

  it('never does so if the first write comes after a planned failover', () => {
    const account = accountOf([[500, { op: 'promote', target: 'R1' }]], 1_000, { engine: 12 });
    expect(read(account, 620, 'commit')).toMatch(/: clients reconnecting\)$/);
    expect(tracksOf(account).commits.held).toMatchObject([{ cause: 'clients reconnecting' }]);
  });
});

describe('after three kills, a restart and a failover', () => {
  const account = accountOf(
    [
      [300, kill('A1'), kill('B2')],
      [600, kill('C1')],
      [1_500, restart('A1')],
      [2_500, kill('W')],
    ],
    22_000,
  );
  const outages = account.writes.filter(({ kind }) => kind === 'stopped');

  it('has a write that waited through each outage, with its cause', () => {
    const { held } = tracksOf(account).commits;
    expect(held.map(({ fromUs, toUs }) => [fromUs, toUs])).toEqual(
      outages.map(({ fromUs, toUs }) => [fromUs, toUs]),
    );
    expect(held.map(({ cause }) => cause)).toEqual(['no write quorum', 'no writer']);
    expect(figures(account)).toMatchObject({
      'Longest wait': '18 s',
      'No reads for': '11 s',
      'Fewest copies up': '3 of 6',
    });
  });

  it('has the failover’s phases, in the list’s words', () => {
    const { phases, description } = tracksOf(account);
    const words = phases.map(({ labels }) => labels[0]).join(', ');
    expect(plain(words)).toMatch(/^noticing 6\.5 s, restarting 11 s, nothing to replay$/);
    const entry = account.entries.find(({ key }) => key.startsWith('failover'));
    for (const text of [entry?.consequence, description])
      expect(text?.toLowerCase()).toContain(words);
  });

  it('reads no earlier value during an outage', () => {
    expect(read(account, 1_400, 'commit')).toBe('781 ms so far (1 write waits: no write quorum)');
    expect(read(account, 1_400, 'copies')).toBe('3 of 6 (writes need 4)');
    expect(read(account, 1_400, 'lag')).toBe('– (no commits)');
    expect(read(account, 5_000, 'lag')).toBe('– (no writer)');
    expect(read(account, 15_000, 'lag')).toBe('R1 restarting');
    expect(read(account, 21_000, 'lag')).toBe('no replica');
  });

  it('draws no lag through an outage, or after the promotion', () => {
    const { lines, gaps } = tracksOf(account).lag;
    const pieces = lines[0]!.pieces.map((piece) => [piece[0]!.timeUs, piece.at(-1)!.timeUs]);
    for (const { fromUs, toUs } of outages)
      expect(pieces.filter(([from, to]) => from! < toUs && to! > fromUs)).toEqual([]);
    expect(pieces).toHaveLength(2);
    expect(gaps.map(({ label }) => label)).toEqual([
      'no commits',
      'no writer',
      'R1 restarting',
      'no replica',
    ]);
  });

  it('has a lane for each machine that something happened to', () => {
    expect(laneLabels(account)).toEqual({
      W: ['writer', 'down'],
      R1: ['replica', 'restarting', 'recovering', 'writer'],
      A1: ['up', 'down', 'restarting', 'catching up', 'up'],
      B2: ['up', 'down'],
      C1: ['up', 'down'],
    });
  });

  it('gives each entry the span of its consequence', () => {
    const spanOf = (title: string) => account.entries.find((each) => each.title === title)!.span;
    const endOf = (lane: string, label: string) =>
      lanesOf(account)
        .find(({ name }) => name === lane)!
        .spans.find((each) => each.label === label)!;
    expect(spanOf('Killed C1')).toEqual({ fromUs: 600_000, toUs: outages[0]!.toUs, isOpen: false });
    expect(spanOf('Restarted A1').toUs).toBe(endOf('A1', 'catching up').toUs);
    expect(spanOf('Aurora failed over to R1')).toMatchObject({
      fromUs: endOf('R1', 'restarting').fromUs,
      toUs: endOf('R1', 'recovering').toUs,
    });
  });

  it('moves a cursor by commits and by changes', () => {
    const latest = moveCursor(account, null, 2_000_000, ['commit', -1]);
    const earlier = moveCursor(account, latest, 2_000_000, ['commit', -1]);
    expect(earlier.timeUs).toBeLessThan(latest.timeUs);
    expect(moveCursor(account, earlier, 2_000_000, ['commit', 1])).toEqual(latest);
    expect(findCommit(account, latest.commit!.txn)).toBe(latest.commit);
    expect(moveCursor(account, latest, 2_000_000, ['change', 1]).timeUs).toBe(2_500_000);
    expect(moveCursor(account, latest, 2_000_000, ['end', 1]).timeUs).toBe(22_000_000);
  });
});

describe('a replica’s lag', () => {
  it('grows while the replica is cut off, and is measured again once it is back', () => {
    const away = accountOf([[1_000, cutOff('R1')]], 10_000);
    expect(read(away, 10_000, 'lag')).toMatch(/^R1 (8\.9|9\.0) s behind$/);
    expect(figures(away)['Max lag of R1']).toMatch(/^(8\.9|9\.0) s so far$/);
    const back = accountOf(
      [
        [1_000, cutOff('R1')],
        [5_000, cutOff('R1', false)],
      ],
      10_000,
    );
    expect(read(back, 4_000, 'lag')).toBe(read(away, 4_000, 'lag'));
    expect(read(back, 10_000, 'lag')).toMatch(/^R1 [01]\.\d ms$/);
  });

  it('has a gap while the replica is dead', () => {
    const account = accountOf(
      [
        [500, kill('R1')],
        [2_500, restart('R1')],
      ],
      4_000,
    );
    expect(read(account, 2_000, 'lag')).toBe('R1 down');
    expect(tracksOf(account).lag.lines[0]!.pieces).toHaveLength(2);
    expect(tracksOf(account).lag.gaps[0]).toMatchObject({ label: 'R1 down', fromUs: 500_000 });
  });

  it('is kept for each replica, and the slow one leads the readout', () => {
    const account = accountOf([[0, { op: 'slow', target: 'R1', on: true }]], 5_000, {
      replicas: 3,
    });
    const counts = tracksOf(account).lag.lines.map(({ pieces }) => pieces.flat().length);
    expect(counts.map((count) => count > 40)).toEqual([true, true, true]);
    expect(read(account, 5_000, 'lag')).toMatch(/^R1 [\d.]+ ms \(R2 .*, R3 .*\)$/);
  });
});

it('counts the writes that wait at 1 TB, and gives a dead zone one lane', () => {
  const script: readonly TimedActs[] = [
    [300, { op: 'crash-zone', az: 'C' }],
    [600, kill('A7')],
  ];
  const account = accountOf(script, 6_000, { connections: 4 }, 'terabyte');
  expect(figures(account)).toMatchObject({
    'Writes waiting': '4',
    'Longest wait': expect.stringMatching(/^\d\.\d s so far$/),
  });
  expect(read(account, 6_000, 'copies')).toMatch(
    /^3 of 6 \(in \d+ of 100 groups, writes need 4\)$/,
  );
  expect(laneLabels(account)).toEqual({ A7: ['up', 'down'], 'Zone C': ['up', '16 nodes down'] });
});

it('calls a node empty once it has restarted without its disk', () => {
  const account = accountOf(
    [
      [300, { op: 'lose', target: 'A1' }],
      [600, restart('A1')],
    ],
    1_000,
  );
  expect(laneLabels(account)).toEqual({ A1: ['up', 'destroyed', 'restarting', 'empty'] });
  expect(read(account, 1_000, 'copies')).toBe('5 of 6');
});

describe('with 15 replicas', () => {
  const zones = ['C', 'A', 'B'] as const;
  const adds = range(14).map((k): TimedActs => [100 + 10 * k, addInstanceAct(zones[k % 3]!)]);
  const slow: Act = { op: 'slow', target: 'R9', on: true };
  const account = accountOf([...adds, [4_000, kill('R7')], [4_200, slow]], 5_000);

  it('gives lanes to the touched replicas and the newest, and one to the other added ones', () => {
    const lanes = laneLabels(account);
    expect(Object.keys(lanes)).toEqual(['R7', 'R9', 'R15', 'Added']);
    expect(lanes['Added']?.map(plain)).toEqual(['some starting', '11 replicas']);
  });

  it('names the same replicas in the lag track, its readout and the figures', () => {
    const named = tracksOf(account).lag.lines.filter(({ isFeatured }) => isFeatured);
    expect(named.map(({ id }) => id)).toEqual(['R7', 'R9', 'R15']);
    expect(read(account, 5_000, 'lag')).toMatch(
      /^R7 down \(R9 [\d.]+ ms, R15 [\d.]+ ms, 12 others at most [\d.]+ ms\)$/,
    );
    expect(Object.keys(figures(account)).filter((label) => label.includes('lag'))).toEqual(
      ['R7', 'R9', 'R15', '12 others'].map((name) => `Max lag of ${name}`),
    );
  });
});
