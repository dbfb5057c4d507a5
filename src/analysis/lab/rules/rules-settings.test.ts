import { expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { replaySettings } from '../replay-settings.ts';
import { measureAuroraOutcome } from './aurora-outcome.ts';
import { parseRulesParams, runConditionsFor } from './rules-settings.ts';

const ACT_US = 300_000;
const runWith = (act: Act): Run => ({
  ...createHomeRun(),
  interventions: [{ at: { timeUs: ACT_US, n: 0 }, act }],
});
const run = runWith({ op: 'crash', target: 'A1' });
const endUs = (query: string) =>
  runConditionsFor({ run, asked: parseRulesParams(new Map(new URLSearchParams(query))) }).untilUs;

it('replays a fault on the first screen with dozens of commits after it', () => {
  const { commits } = measureAuroraOutcome(
    run,
    endUs(`fails=by-hand&after=${replaySettings(run).after}`),
  );
  expect(commits.filter(({ queuedUs }) => queuedUs > ACT_US).length).toBeGreaterThan(35);
});

it('ends a replay after 200 ms if its link does not say otherwise', () => {
  expect(endUs('fails=by-hand')).toBe(ACT_US + 200_000);
});

it.each([
  [{ on: false }, null],
  [{ readPermille: 1_000 }, null],
  [{ perSecond: 2_000 }, null],
  [{ perSecond: 1 }, '10000'],
])('follows a change of the workload to %j', (change, after) => {
  const workload = { ...run.scenario.config.workload, ...change };
  expect(replaySettings(runWith({ op: 'workload', workload })).after).toBe(after);
});
