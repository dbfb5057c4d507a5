import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import { findBrowser } from '../setup/browser.mjs';
import { formatNumber, type ResultRow } from './table.ts';

/** A production build being served, and the browser to open it in. */
export interface ServedSite {
  readonly browser: Browser;
  readonly url: string;
  /** The build's output directory. */
  readonly folder: string;
  /** The stored settings as JSON, or null for a first visit, which opens the landing page. */
  readonly settings: string | null;
}

/** A loaded page and the DevTools Protocol session used to measure it. */
export interface BenchPage {
  readonly page: Page;
  readonly cdp: CDPSession;
}

/** Frame count and main-thread time over a sampling interval. */
export interface PerformanceSample {
  readonly seconds: number;
  readonly frames: number;
  readonly scriptMs: number;
  readonly taskMs: number;
}

export function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowser();
  return chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu', '--enable-precise-memory-info'],
  });
}

/** Opens the app at desktop size in a new browser context with an empty cache. */
export async function openBenchPage({ browser, url, settings }: ServedSite): Promise<BenchPage> {
  const stored = settings === null ? [] : [{ name: 'redoscope:settings', value: settings }];
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    serviceWorkers: 'block',
    storageState: {
      cookies: [],
      origins: [{ origin: new URL(url).origin, localStorage: stored }],
    },
  });
  const page = await context.newPage();
  // tsx wraps functions in a `__name` helper, which must also exist when they are evaluated in the
  // page.
  await page.addInitScript('globalThis.__name = (named) => named');
  await page.addInitScript(recordLoadTimes);
  // A new window first loads the browser's own UI, which would compete with the page for the CPU.
  await page.waitForTimeout(1_500);
  await page.goto(url);
  await page.waitForFunction(() => window.redoscope !== undefined);
  await page.evaluate(() => window.redoscope?.ready);
  const cdp = await context.newCDPSession(page);
  // Measure thread CPU time, so that other load on the machine does not count against the page.
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { page, cdp };
}

export const closeBenchPage = ({ page }: BenchPage): Promise<void> => page.context().close();

declare global {
  interface Window {
    benchTimes?: { liveMs: number; blockedMs: number };
  }
}

/**
 * Runs in the page before any other script. Records when the app is ready, and the total blocking
 * time.
 */
function recordLoadTimes(): void {
  const times = { liveMs: 0, blockedMs: 0 };
  window.benchTimes = times;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) times.blockedMs += Math.max(0, duration - 50);
  }).observe({ type: 'longtask', buffered: true });
  const poll = (): void => {
    if (window.redoscope === undefined) setTimeout(poll, 1);
    else void window.redoscope.ready.then(() => (times.liveMs = performance.now()));
  };
  poll();
}

export async function readCdpMetric(cdp: CDPSession, name: string): Promise<number> {
  const { metrics } = await cdp.send('Performance.getMetrics');
  return metrics.find((each) => each.name === name)?.value ?? Number.NaN;
}

const readFrameCount = (page: Page): Promise<number> =>
  page.evaluate(() => window.redoscope?.frameStats().frames ?? Number.NaN);

/** Measures frames, script time and task time over `ms` milliseconds of wall time. */
export async function samplePerformance(
  { page, cdp }: BenchPage,
  ms: number,
): Promise<PerformanceSample> {
  const read = async () => ({
    at: performance.now(),
    frames: await readFrameCount(page),
    script: await readCdpMetric(cdp, 'ScriptDuration'),
    task: await readCdpMetric(cdp, 'TaskDuration'),
  });
  const before = await read();
  await page.waitForTimeout(ms);
  const after = await read();
  return {
    seconds: (after.at - before.at) / 1_000,
    frames: after.frames - before.frames,
    scriptMs: (after.script - before.script) * 1_000,
    taskMs: (after.task - before.task) * 1_000,
  };
}

export const framesPerSecond = ({ frames, seconds }: PerformanceSample): number => frames / seconds;

/**
 * Builds a table row for one measurement. `passes` is null if the value is not checked against a
 * budget.
 */
export const resultRow = (
  label: string,
  budget: string,
  value: number,
  unit: string,
  passes: boolean | null,
): ResultRow => ({ label, budget, measured: `${formatNumber(value)} ${unit}`, passes });

const SAMPLE_MS = 5_000;

/**
 * Measures the CPU cost and frame rate of playback, then the frame rate with the CPU throttled 4×.
 */
export async function benchmarkFrameRate(
  label: string,
  benchPage: BenchPage,
): Promise<readonly ResultRow[]> {
  const sample = await samplePerformance(benchPage, SAMPLE_MS);
  await benchPage.cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const throttled = await samplePerformance(benchPage, SAMPLE_MS);
  await benchPage.cdp.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  const script = sample.scriptMs / sample.frames;
  const task = sample.taskMs / sample.seconds;
  const [fast, slow] = [framesPerSecond(sample), framesPerSecond(throttled)];
  return [
    resultRow(`${label}: script per frame`, '≤ 1.0 ms mean', script, 'ms', script <= 1),
    resultRow(`${label}: main thread`, '≤ 150 ms/s', task, 'ms/s', task <= 150),
    resultRow(`${label}: frames`, '60 frames/s', fast, '/s', fast >= 59),
    resultRow(`${label}, CPU 4× slower`, '≥ 58 frames/s', slow, '/s', slow >= 58),
  ];
}

/** Returns the intervals between animation frames, in milliseconds, while `work` runs. */
export async function recordFrameIntervals(
  page: Page,
  work: () => Promise<void>,
): Promise<readonly number[]> {
  await page.evaluate(() => {
    const intervalsMs: number[] = [];
    let last = performance.now();
    let isRecording = true;
    const frame = (now: number): void => {
      intervalsMs.push(now - last);
      last = now;
      if (isRecording) requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
    Object.assign(window, {
      benchFrames: () => {
        isRecording = false;
        return intervalsMs.slice(2);
      },
    });
  });
  await work();
  return page.evaluate(() =>
    (window as unknown as { readonly benchFrames: () => readonly number[] }).benchFrames(),
  );
}
