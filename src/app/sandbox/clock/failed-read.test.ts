import { expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { type Run, withEngine } from '../../../scenario/run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { play } from './play.testkit.ts';

const withReplicas = (run: Run, replicas: number): Run => ({
  ...run,
  scenario: { ...run.scenario, config: { ...run.scenario.config, replicas } },
});

it.each([
  ['the only replica', createHomeRun()],
  ['one of three replicas', withReplicas(createHomeRun(), 3)],
  ['one of 15 replicas', withReplicas(createHomeRun(), 15)],
  ['one of three replicas at 1 TB', withReplicas(createTerabyteRun(), 3)],
])('shows the failed read and its retry within seconds of killing %s', async (_, run) => {
  const { phases } = await play(['R1', 7], false, run);
  const drawn = JSON.stringify(phases.at(-1)?.shown.at(-1)?.model);
  expect(drawn).toContain('a read failed');
  expect(drawn).toContain('read retried from R1');
});

it('skips nothing in an older run, whose reads never move', async () => {
  const { player } = await play(['R1', 7], false, withEngine(createHomeRun(), 11));
  expect(player.position().timeUs).toBeLessThan(600_000);
});
