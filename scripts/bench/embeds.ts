import type { Page } from '@playwright/test';
import { close, metric, moved, open, row, type Served, type Subject } from './subject.ts';
import { figure, quantile, type Row } from './table.ts';

const WATCH_MS = 5_000;
const RUNS = 10;

/** Runs one below the other, and after them as much text as fills a screen. They play once they are in view. */
const article = (runs: number): string => `<!doctype html><title>Article</title>
  <script src="redo-scope.js"></script>
  <body style="margin: 0 auto; max-inline-size: 720px">
  ${'<redo-scope autoplay></redo-scope><p>What it shows.</p>'.repeat(runs)}
  <p style="block-size: 200vh">The end.</p>`;

/** An article of the page's own site, so that all of its runs share one main thread. */
async function read(served: Served, runs: number): Promise<Subject> {
  const subject = await open({ ...served, settings: null });
  const { page } = subject;
  const address = new URL('article.html', served.address).href;
  await page.route(address, (route) =>
    route.fulfill({ contentType: 'text/html', body: article(runs) }),
  );
  await page.goto(address);
  await page.waitForTimeout(3_000);
  return subject;
}

interface Seen {
  /** Milliseconds from each frame to the next, in ascending order. */
  readonly apart: readonly number[];
  /** Of the main thread, in milliseconds a second. */
  readonly task: number;
}

/** What something takes of the main thread, in milliseconds a second. */
async function taskDuring({ cdp }: Subject, work: () => Promise<void>): Promise<number> {
  const before = await metric(cdp, 'TaskDuration');
  const begun = performance.now();
  await work();
  const seconds = (performance.now() - begun) / 1_000;
  return (((await metric(cdp, 'TaskDuration')) - before) * 1_000) / seconds;
}

async function watch(subject: Subject, work: () => Promise<void>): Promise<Seen> {
  let apart: readonly number[] = [];
  const task = await taskDuring(subject, async () => {
    apart = await moved(subject.page, work);
  });
  return { apart: apart.toSorted((a, b) => a - b), task };
}

async function scrollThrough(page: Page): Promise<void> {
  await page.mouse.move(700, 400);
  const begun = performance.now();
  while (performance.now() - begun < WATCH_MS) {
    await page.mouse.wheel(0, 60);
    await page.waitForTimeout(50);
  }
}

/** What an article costs its reader that has runs in it: playing, scrolled through, and out of sight. */
export async function embedRows(served: Served): Promise<readonly Row[]> {
  const alone = await read(served, 1);
  const one = await watch(alone, () => alone.page.waitForTimeout(WATCH_MS));
  await close(alone);
  const subject = await read(served, RUNS);
  const still = (): Promise<void> => subject.page.waitForTimeout(WATCH_MS);
  const playing = await watch(subject, still);
  const scrolled = await watch(subject, () => scrollThrough(subject.page));
  await subject.page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  // What was near on the way is made now.
  await subject.page.waitForTimeout(4_000);
  // Who asks for frames makes work.
  const passed = await taskDuring(subject, still);
  await close(subject);
  const frames = (what: string, { apart, task }: Seen): Row => ({
    what,
    budget: '60 frames/s',
    measured: `p50 ${figure(quantile(apart, 0.5))} ms, p95 ${figure(quantile(apart, 0.95))} ms, longest ${figure(quantile(apart, 1))} ms, ${figure(task)} ms/s`,
    passes: quantile(apart, 0.5) <= 17.5,
  });
  return [
    frames('One run in an article: from frame to frame, main thread', one),
    frames(`${RUNS} runs in an article`, playing),
    frames(`${RUNS} runs, scrolled through`, scrolled),
    row(`${RUNS} runs out of sight: main thread`, '≤ 10 ms/s', passed, 'ms/s', passed <= 10),
  ];
}
