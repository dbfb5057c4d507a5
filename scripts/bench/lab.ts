/** Times the Lab's comparison of quorum rules with its default settings, but fewer runs. */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { DEFAULT_RUN } from '../../src/scenario/presets.ts';
import { withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';
import { withBaselineEngine } from './waits/link-runs.ts';

const RUN_COUNT = 200;
const QUERY = `rules?runs=${RUN_COUNT}`;

async function sampleTime(place: string, work: () => unknown): Promise<readonly Sample[]> {
  const startMs = performance.now();
  await work();
  const value = (performance.now() - startMs) / 1_000;
  return [{ label: `Lab in ${place}: ${RUN_COUNT} runs of two rules`, unit: 's', value }];
}

const LINK = encodeLink({
  run: withBaselineEngine(DEFAULT_RUN),
  at: null,
  play: false,
  title: '',
  ui: { view: 'lab', lab: QUERY },
});

export const LAB_BENCHMARKS: readonly Benchmark[] = [
  {
    id: 'lab/chromium',
    measure: (build) =>
      withApp(build, { workbench: true, path: LINK }, async ({ page }) => {
        const waitForRuns = (count: number) =>
          page.getByText(`Simulated: ${count} runs`).waitFor({ timeout: 300_000 });
        // A link starts with a small sample.
        await waitForRuns(20);
        return sampleTime('Chromium', async () => {
          await page.getByRole('button', { name: `Simulate ${RUN_COUNT} runs` }).click();
          await waitForRuns(RUN_COUNT);
        });
      }),
  },
  {
    id: 'lab/node',
    measure: ({ libDir }) =>
      sampleTime('Node', () => {
        const args = ['lab', 'first-write', '--ask', QUERY, '--workers', '1'];
        execFileSync(process.execPath, [join(libDir, 'command.js'), ...args], { stdio: 'pipe' });
      }),
  },
];
