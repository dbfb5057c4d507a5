import { createQuestionViewport } from './question-viewport.ts';

const clamp = (min: number, value: number, max: number) => Math.max(min, Math.min(value, max));

/**
 * Returns the size of a lesson's canvas in a window, for tests that have no browser. The style sheet
 * decides the real size, and `e2e/sandbox/frame.slow.spec.ts` checks that the two agree.
 */
export function canvasInWindow(width: number, height: number) {
  const isRoomy = width >= 600 && height >= 520;
  const header = isRoomy && width >= 800 ? 52 : 44;
  if (width >= 600 && width > height) {
    const column = Math.min(0.4 * width, clamp(256, 0.24 * width, 432));
    return { widthPx: Math.round(width - column), heightPx: Math.round(0.99 * height - header) };
  }
  const [page, caption] = height < 500 ? [640, 176] : [height, clamp(136, 0.34 * height - 80, 224)];
  const bar = (isRoomy ? 63 : 59) + 0.02 * width;
  return { widthPx: width, heightPx: Math.round(page - header - caption - bar) };
}

export function questionViewportInWindow(width: number, height: number) {
  const { widthPx, heightPx } = canvasInWindow(width, height);
  return createQuestionViewport(widthPx, heightPx);
}
