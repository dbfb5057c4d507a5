/** Measures the highest frame rate that a window-sized canvas can reach on this machine. */
import { withPage } from './bench-page.ts';
import type { Benchmark } from './benchmark.ts';
import { sampleThrottledFrameRate } from './frames.ts';

/** Runs in the page. Moves one small square on every frame. */
function animateSquare(): void {
  const canvas = Object.assign(document.createElement('canvas'), {
    width: innerWidth,
    height: innerHeight,
  });
  document.body.append(canvas);
  const context = canvas.getContext('2d', { alpha: false });
  if (!context) throw new Error('This browser cannot draw on a canvas.');
  context.fillStyle = 'white';
  const draw = (nowMs: number): void => {
    context.fillRect(nowMs % canvas.width, 0, 10, 10);
    requestAnimationFrame(draw);
  };
  requestAnimationFrame(draw);
}

export const BLANK_CANVAS_BENCHMARK: Benchmark = {
  id: 'blank-canvas',
  soloRounds: 3,
  measure: (build) =>
    withPage(build, { path: 'about:blank' }, async (benchPage) => {
      await benchPage.page.evaluate(animateSquare);
      await benchPage.page.waitForTimeout(1_000);
      return [await sampleThrottledFrameRate(benchPage, 'A blank canvas')];
    }),
};
