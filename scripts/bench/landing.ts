import {
  type BenchPage,
  benchmarkFrameRate,
  closeBenchPage,
  openBenchPage,
  resultRow,
  type ServedSite,
} from './bench-page.ts';
import { measureInteractionLatency } from './interactions.ts';
import { gzippedScriptKb, latencyBudgetRow, measurePageLoads } from './page-loads.ts';
import type { ResultRow } from './table.ts';

const STEP_COUNT = 12;
/** The step button's label changes with the next step. */
const STEP_BUTTON_NAME = /^(Step through a write|Next step|Read it back|Resume)$/;

/** Benchmarks the landing page, as seen on a first visit. */
export async function benchmarkLanding(site: ServedSite): Promise<readonly ResultRow[]> {
  const firstVisit = { ...site, settings: null };
  return [
    ...(await benchmarkLoad(firstVisit)),
    ...(await benchmarkPlayback(firstVisit)),
    ...(await benchmarkStepping(firstVisit)),
  ];
}

async function benchmarkLoad(site: ServedSite): Promise<readonly ResultRow[]> {
  const timings = await measurePageLoads(site);
  const earlyRequests = timings[0]?.earlyRequests ?? [];
  const requests = earlyRequests.length + 1;
  const script = gzippedScriptKb(site, earlyRequests);
  return [
    latencyBudgetRow(
      'Landing page: live picture',
      500,
      timings.map(({ pictureMs }) => pictureMs),
    ),
    latencyBudgetRow(
      'Landing page: total blocking time',
      50,
      timings.map(({ blockedMs }) => blockedMs),
    ),
    {
      label: 'Landing page: requests before the picture',
      budget: '≤ 12',
      measured: String(requests),
      passes: requests <= 12,
    },
    resultRow(
      'Landing page: script before the picture',
      '≤ 140 kB gzip',
      script,
      'kB',
      script <= 140,
    ),
  ];
}

async function benchmarkPlayback(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  // Playback starts automatically. Wait for the modules that load when the browser is idle.
  await benchPage.page.waitForTimeout(3_000);
  const rows = await benchmarkFrameRate('Landing page, playing', benchPage);
  await closeBenchPage(benchPage);
  return rows;
}

async function benchmarkStepping(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const { page } = benchPage;
  const step = page.getByRole('button', { name: STEP_BUTTON_NAME });
  await step.click();
  const paints = await measureInteractionLatency(page, () => step.click());
  // With reduced motion, a step applies immediately. This measures the time to compute the step,
  // without its animation.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const states = await measureStepLatency(benchPage);
  await closeBenchPage(benchPage);
  return [
    latencyBudgetRow('Landing page: Step painted', 16, paints),
    latencyBudgetRow('Landing page: state updated after Step', 8, states),
  ];
}

/**
 * Returns the time from each click on the step button until the run's position changes, in
 * milliseconds.
 */
async function measureStepLatency({ page }: BenchPage): Promise<readonly number[]> {
  const durationsMs: number[] = [];
  for (let i = 0; i < STEP_COUNT; i++) {
    await page.waitForTimeout(250);
    const ms = await page.getByRole('button', { name: STEP_BUTTON_NAME }).evaluate(async (step) => {
      const position = (): string => JSON.stringify(window.redoscope?.position());
      const from = position();
      const startMs = performance.now();
      (step as HTMLButtonElement).click();
      while (position() === from) await new Promise(requestAnimationFrame);
      return performance.now() - startMs;
    });
    durationsMs.push(ms);
  }
  return durationsMs;
}
