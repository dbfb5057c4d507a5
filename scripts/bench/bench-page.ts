import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import { findBrowser } from '../setup/browser.mjs';
import { formatNumber, type ResultRow } from './table.ts';

/** The page as a server has it, and a browser to open it in. */
export interface ServedSite {
  readonly browser: Browser;
  readonly url: string;
  /** Where its files lie. */
  readonly folder: string;
  /** What an earlier visit has stored; null on a first one, which opens the simple stage. */
  readonly settings: string | null;
}

/** A page that is open and alive, with the means to measure it. */
export interface BenchPage {
  readonly page: Page;
  readonly cdp: CDPSession;
}

/** What the browser counted over a while. */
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

/** Opens the page as somebody at a desk would, in a browser that has no file of it. */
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
  // What runs this file names functions by a helper that a page does not have.
  await page.addInitScript('globalThis.__name = (named) => named');
  await page.addInitScript(recordLoadTimes);
  // A new window loads the browser's own bars, on the same processor.
  await page.waitForTimeout(1_500);
  await page.goto(url);
  await page.waitForFunction(() => window.redoscope !== undefined);
  await page.evaluate(() => window.redoscope?.ready);
  const cdp = await context.newCDPSession(page);
  // Counted in time of the processor: what else the machine does is no part of the page.
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { page, cdp };
}

export const closeBenchPage = ({ page }: BenchPage): Promise<void> => page.context().close();

declare global {
  interface Window {
    benchTimes?: { liveMs: number; blockedMs: number };
  }
}

/** Runs in the page before anything else does. */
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

/** What happens in a page during a stretch of wall time. */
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

/** A figure and whether it keeps to its budget; null where there is none. */
export const resultRow = (
  label: string,
  budget: string,
  value: number,
  unit: string,
  passes: boolean | null,
): ResultRow => ({ label, budget, measured: `${formatNumber(value)} ${unit}`, passes });

const SAMPLE_MS = 5_000;

/** What a page costs while it plays, and that it goes on smoothly where the processor is slow. */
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

/** How far frames were apart while something went on. */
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
