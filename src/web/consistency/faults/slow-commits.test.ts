/** Checks the count of slow commits in Metrics against the messages that clients sent and received. */
import { max, sum } from 'd3-array';
import { expect, it } from 'vitest';
import {
  presetWith,
  type TimedActs,
} from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { seriesAt } from '../../../analysis/metrics/charts/series.testkit.ts';
import { MetricsHistory } from '../../../analysis/metrics/metrics-history.ts';
import { plotContextOf } from '../../../app/selectors/plot-context.ts';
import { lateAcksPlot } from '../../../graphics/scene/metrics/late-acks.ts';
import { formatLatency } from '../../../graphics/scene/metrics/number-format.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';

const KILL_ZONE: Act = { op: 'crash-zone', az: 'C' };
const slow = (target: string, on = true): Act => ({ op: 'slow', target, on });

function simulate(seed: number, script: readonly TimedActs[], endMs: number) {
  const { interventions } = presetWith('quiet', script);
  const run = { ...createHomeRun(), seed, interventions };
  const [world, metrics, end] = [
    createWorld(run),
    new MetricsHistory(),
    endOfInstant(millis(endMs)),
  ];
  const [sent, commits] = [new Map<unknown, number>(), [] as { atUs: number; waitUs: number }[]];
  while (world.hasEventBy(end)) {
    const event = world.step()!;
    const { envelope, timeUs } = event;
    metrics.read(event);
    if (envelope.type === 'QUERY' && /insert|update|delete/.test(envelope.message.statement.kind))
      sent.set(envelope.message.session, envelope.sentUs);
    if (envelope.type === 'REPLY' && envelope.message.commit)
      commits.push({ atUs: timeUs, waitUs: timeUs - sent.get(envelope.message.session)! });
  }
  const account = computeAccount(run, end);
  const context = plotContextOf(null, end.timeUs, { account, isBehind: false });
  const { summary } = lateAcksPlot(seriesAt(metrics, end.timeUs, 'all', context));
  const [count, total] =
    /(\d+) of (\d+) commits w\w+ slow/.exec(summary)?.slice(1).map(Number) ?? [];
  return { commits, account, summary, count, total };
}

const SEEDS = [createHomeRun().seed, 1, 2, 3];
/** The times of the zone's failure, of the slowdown, of its end if it has one, and of the run's end. */
const TIMINGS = [
  [1_000, 1_300, null, 4_000],
  [500, 500, null, 3_000],
  [300, 2_500, null, 3_500],
  [600, 900, 2_500, 3_500],
] as const;
const CASES = SEEDS.flatMap((seed) => TIMINGS.map((timing) => [seed, ...timing] as const));

it.each(CASES)(
  'counts the commits that waited for a slow node (seed %i, %i, %i, %s, %i ms)',
  (seed, killMs, slowMs, recoverMs, endMs) => {
    const script: TimedActs[] = [
      [killMs, KILL_ZONE],
      [slowMs + 1, slow('A1')],
    ];
    if (recoverMs) script.push([recoverMs, slow('A1', false)]);
    const { commits, account, summary, count, total } = simulate(seed, script, endMs);
    const during = commits.filter(
      ({ atUs }) => atUs > millis(slowMs + 1) && atUs <= millis(recoverMs ?? endMs),
    );
    const healthy = commits.filter(({ atUs }) => atUs < millis(slowMs)).map(({ waitUs }) => waitUs);
    const medianUs = healthy.toSorted((a, b) => a - b)[healthy.length >> 1]!;
    const countOver = (factor: number, some: typeof commits) =>
      some.filter(({ waitUs }) => waitUs > factor * medianUs).length;
    expect(total).toBe(commits.length);
    expect(count).toBeGreaterThanOrEqual(countOver(2, during));
    expect(count).toBeLessThanOrEqual(countOver(1.3, commits));
    // A commit in flight at either end of the slowdown can fall on either side.
    const onStrip = sum(account.writes, (each) => (each.kind === 'slower' ? each.count : 0));
    expect(Math.abs(count! - onStrip)).toBeLessThanOrEqual(1);
    expect(summary).toContain(formatLatency(max(commits, ({ waitUs }) => waitUs)!));
  },
);

it.each(SEEDS)('counts none while the quorum needs no slow node (seed %i)', (seed) => {
  expect(simulate(seed, [[500, slow('A1')]], 3_000).summary).not.toMatch(/slow/);
});

it('gives a commit that a failover held up its whole wait', () => {
  const { summary } = simulate(SEEDS[0]!, [[1_000, { op: 'crash', target: 'W' }]], 20_000);
  expect(summary).toMatch(/commits w\w+ slow for the client, taking up to 18(\.\d+)?\ss/);
});
