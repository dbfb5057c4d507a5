import { type Browser, type CDPSession, chromium, type Page } from '@playwright/test';
import { findBrowser } from '../setup/browser.mjs';
import { figure, type Row } from './table.ts';

/** The page as a server has it, and a browser to open it in. */
export interface Served {
  readonly browser: Browser;
  readonly address: string;
  /** Where its files lie. */
  readonly folder: string;
  /** What an earlier visit has stored; null on a first one, which opens the simple stage. */
  readonly settings: string | null;
}

/** A page that is open and alive, with the means to measure it. */
export interface Subject {
  readonly page: Page;
  readonly cdp: CDPSession;
}

/** What the browser counted over a while. */
export interface Watched {
  readonly seconds: number;
  readonly frames: number;
  readonly scriptMs: number;
  readonly taskMs: number;
}

export function launch(): Promise<Browser> {
  const executablePath = findBrowser();
  return chromium.launch({
    ...(executablePath ? { executablePath } : {}),
    args: ['--no-sandbox', '--disable-gpu', '--enable-precise-memory-info'],
  });
}

/** Opens the page as somebody at a desk would, in a browser that has no file of it. */
export async function open({ browser, address, settings }: Served): Promise<Subject> {
  const stored = settings === null ? [] : [{ name: 'redoscope:settings', value: settings }];
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    serviceWorkers: 'block',
    storageState: {
      cookies: [],
      origins: [{ origin: new URL(address).origin, localStorage: stored }],
    },
  });
  const page = await context.newPage();
  // What runs this file names functions by a helper that a page does not have.
  await page.addInitScript('globalThis.__name = (named) => named');
  await page.addInitScript(noteTimes);
  // A new window loads the browser's own bars, on the same processor.
  await page.waitForTimeout(1_500);
  await page.goto(address);
  await page.waitForFunction(() => window.redoscope !== undefined);
  await page.evaluate(() => window.redoscope?.ready);
  const cdp = await context.newCDPSession(page);
  // Counted in time of the processor: what else the machine does is no part of the page.
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { page, cdp };
}

export const close = ({ page }: Subject): Promise<void> => page.context().close();

declare global {
  interface Window {
    benchTimes?: { liveMs: number; blockedMs: number };
  }
}

/** Runs in the page before anything else does. */
function noteTimes(): void {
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

export async function metric(cdp: CDPSession, name: string): Promise<number> {
  const { metrics } = await cdp.send('Performance.getMetrics');
  return metrics.find((each) => each.name === name)?.value ?? Number.NaN;
}

const framesOf = (page: Page): Promise<number> =>
  page.evaluate(() => window.redoscope?.frameStats().frames ?? Number.NaN);

/** What happens in a page during a stretch of wall time. */
export async function watch({ page, cdp }: Subject, ms: number): Promise<Watched> {
  const read = async () => ({
    at: performance.now(),
    frames: await framesOf(page),
    script: await metric(cdp, 'ScriptDuration'),
    task: await metric(cdp, 'TaskDuration'),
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

export const perSecond = ({ frames, seconds }: Watched): number => frames / seconds;

/** A figure and whether it keeps to its budget; null where there is none. */
export const row = (
  what: string,
  budget: string,
  value: number,
  unit: string,
  passes: boolean | null,
): Row => ({ what, budget, measured: `${figure(value)} ${unit}`, passes });

const WATCH_MS = 5_000;

/** What a page costs while it plays, and that it goes on smoothly where the processor is slow. */
export async function frameRows(what: string, subject: Subject): Promise<readonly Row[]> {
  const seen = await watch(subject, WATCH_MS);
  await subject.cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  const slowed = await watch(subject, WATCH_MS);
  await subject.cdp.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  const script = seen.scriptMs / seen.frames;
  const task = seen.taskMs / seen.seconds;
  const [fast, slow] = [perSecond(seen), perSecond(slowed)];
  return [
    row(`${what}: script per frame`, '≤ 1.0 ms mean', script, 'ms', script <= 1),
    row(`${what}: main thread`, '≤ 150 ms/s', task, 'ms/s', task <= 150),
    row(`${what}: frames`, '60 frames/s', fast, '/s', fast >= 59),
    row(`${what}, CPU 4× slower`, '≥ 58 frames/s', slow, '/s', slow >= 58),
  ];
}

/** How far frames were apart while something went on. */
export async function moved(page: Page, work: () => Promise<void>): Promise<readonly number[]> {
  await page.evaluate(() => {
    const apart: number[] = [];
    let last = performance.now();
    let on = true;
    const frame = (now: number): void => {
      apart.push(now - last);
      last = now;
      if (on) requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
    Object.assign(window, {
      benchFrames: () => {
        on = false;
        return apart.slice(2);
      },
    });
  });
  await work();
  return page.evaluate(() =>
    (window as unknown as { readonly benchFrames: () => readonly number[] }).benchFrames(),
  );
}
