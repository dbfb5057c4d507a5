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
/** The button has the name of what comes next. */
const STEP_BUTTON_NAME = /^(Step through a write|Next step|Read it back|Resume)$/;

/** What somebody gets who comes for the first time: the simple stage. */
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
      'Simple stage: live picture',
      500,
      timings.map(({ pictureMs }) => pictureMs),
    ),
    latencyBudgetRow(
      'Simple stage: total blocking time',
      50,
      timings.map(({ blockedMs }) => blockedMs),
    ),
    {
      label: 'Simple stage: requests before the picture',
      budget: '≤ 12',
      measured: String(requests),
      passes: requests <= 12,
    },
    resultRow('Simple stage: script before it', '≤ 140 kB gzip', script, 'kB', script <= 140),
  ];
}

async function benchmarkPlayback(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  // It plays by itself; what comes when the browser is idle has come.
  await benchPage.page.waitForTimeout(3_000);
  const rows = await benchmarkFrameRate('Simple stage, playing', benchPage);
  await closeBenchPage(benchPage);
  return rows;
}

async function benchmarkStepping(site: ServedSite): Promise<readonly ResultRow[]> {
  const benchPage = await openBenchPage(site);
  const { page } = benchPage;
  const step = page.getByRole('button', { name: STEP_BUTTON_NAME });
  await step.click();
  const paints = await measureInteractionLatency(page, () => step.click());
  // Without motion a step is there at once; otherwise it is known as soon, and people watch it come.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const states = await measureStepLatency(benchPage);
  await closeBenchPage(benchPage);
  return [
    latencyBudgetRow('Simple stage: Step painted', 16, paints),
    latencyBudgetRow('Simple stage: state there after Step', 8, states),
  ];
}

/** How long after a press the run stands somewhere else. */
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
