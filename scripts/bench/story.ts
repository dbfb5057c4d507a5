/** Benchmarks of the story's presses, and of dragging the crash. */
import type { Page } from '@playwright/test';
import { max, median } from 'd3-array';
import { type BenchPage, readCdpMetric, withApp } from './bench-page.ts';
import type { Benchmark, Sample } from './benchmark.ts';

/** Lets the page load the modules that it requests when the browser is idle. */
const SETTLE_MS = 3_000;
const MAX_PRESSES = 60;
const COALESCING_LABEL = 'Follow it to the page';

/** Runs in the page. Resolves to the time from the next click until the caption or button is repainted. */
async function timeResponse(): Promise<number> {
  const read = (): string =>
    ['headline', 'main-button'].map((id) => document.getElementById(id)?.outerHTML).join() +
    document.documentElement.hasAttribute('data-loading');
  const before = read();
  const { timeStamp } = await new Promise<Event>((resolve) =>
    addEventListener('click', resolve, { capture: true, once: true }),
  );
  do await new Promise(requestAnimationFrame);
  while (read() === before);
  // A task that a frame callback queues runs just after the paint.
  await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - timeStamp;
}

const waitForStep = (page: Page) =>
  page.locator('html:not([data-loading]) #headline:not([aria-busy])').waitFor();

async function samplePresses({ page }: BenchPage): Promise<readonly Sample[]> {
  const button = page.locator('#main-button');
  const presses: { readonly label: string | null; readonly ms: number }[] = [];
  await page.waitForTimeout(SETTLE_MS);
  while (presses.at(-1)?.label !== 'Finish') {
    if (presses.length === MAX_PRESSES) throw new Error('The story did not end.');
    const label = await button.textContent();
    const response = page.evaluate(timeResponse);
    // The pause also keeps two presses from being a double click.
    await page.waitForTimeout(500);
    await button.click();
    presses.push({ label, ms: await response });
    await waitForStep(page);
  }
  const timesMs = presses.map(({ ms }) => ms);
  const times = {
    'median press': median(timesMs),
    'slowest press': max(timesMs),
    'coalescing the page': presses.find(({ label }) => label === COALESCING_LABEL)?.ms,
  };
  return Object.entries(times).map(([name, value = Number.NaN]) => ({
    label: `Story: ${name}, to its first response`,
    unit: 'ms',
    value,
  }));
}

/** Runs in the page. Counts the frames in which the handle moves, in `data-frames`. */
function countHandleFrames(slider: HTMLElement): void {
  let [count, hasMoved] = [0, false];
  // The text is set for every movement, even one that is too small to change it.
  new MutationObserver(() => {
    hasMoved = true;
  }).observe(slider, { attributeFilter: ['aria-valuetext'] });
  const onFrame = (): void => {
    if (hasMoved) slider.dataset['frames'] = `${++count}`;
    hasMoved = false;
    requestAnimationFrame(onFrame);
  };
  onFrame();
}

/** The main button plays the write in about as many frames. */
const SWEEP_FRAMES = 180;

/** Plays the write with the main button, and then drags the crash over the same write. */
async function sampleDrag({ page, cdp }: BenchPage): Promise<readonly Sample[]> {
  const slider = page.getByRole('slider', { name: 'Moment of the crash' });
  await page.waitForTimeout(SETTLE_MS);
  await slider.evaluate(countHandleFrames);
  const read = async () => ({
    ms: (await readCdpMetric(cdp, 'TaskDuration')) * 1_000,
    frames: Number(await slider.getAttribute('data-frames')),
  });
  const costPerFrameMs = async (work: () => Promise<void>): Promise<number> => {
    const before = await read();
    await work();
    const after = await read();
    return (after.ms - before.ms) / (after.frames - before.frames);
  };
  const playingMs = await costPerFrameMs(async () => {
    for (let stretch = 0; stretch < 3; stretch++) {
      await page.keyboard.press('PageDown');
      await page.waitForTimeout(1_500);
    }
  });
  const box = await slider.boundingBox();
  if (!box) throw new Error('The strip of endings is not visible.');
  // Playwright's own mouse runs a script in the page for each move with a button down.
  const send = (type: 'mousePressed' | 'mouseMoved', share: number) =>
    cdp.send('Input.dispatchMouseEvent', {
      ...{ type, button: 'left', buttons: 1, clickCount: 1 },
      ...{ x: box.x + box.width * share, y: box.y + box.height / 2 },
    });
  await send('mousePressed', 0.01);
  const draggingMs = await costPerFrameMs(async () => {
    for (let i = 2; i < SWEEP_FRAMES; i++) await send('mouseMoved', i / SWEEP_FRAMES);
  });
  return [
    { label: 'Crash: main thread per frame, playing', unit: 'ms', value: playingMs },
    { label: 'Crash: main thread per frame, dragged', unit: 'ms', value: draggingMs },
    { label: 'Crash: dragged, relative to playing', unit: '', value: draggingMs / playingMs },
  ];
}

/** No release before 1.2 has the story, so these compare its presses and frames with each other. */
export const STORY_BENCHMARKS: readonly Benchmark[] = [
  { id: 'story/presses', soloRounds: 3, measure: (build) => withApp(build, {}, samplePresses) },
  {
    id: 'story/drag',
    soloRounds: 7,
    measure: (build) => withApp(build, { path: '#q=sooner' }, sampleDrag),
  },
];
