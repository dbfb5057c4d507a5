import type { CanvasSurface } from './surface.ts';

/** What was there goes as what is there now comes. */
const FADE_MS = 120;

export interface CrossFade {
  /** What the surface shows now goes away above whatever it is painted with next. */
  start(surface: CanvasSurface): void;
  destroy(): void;
}

/** Fades between two pictures without a single frame of ours: the browser does it by itself. */
export function createCrossFade(): CrossFade {
  // One for all fades: to make a canvas costs more than to paint it.
  let snapshot: HTMLCanvasElement | null = null;
  let animation: Animation | null = null;
  const end = (): void => {
    animation?.cancel();
    animation = null;
    snapshot?.remove();
  };
  return {
    start({ canvas, paintTo }) {
      end();
      snapshot ??= document.createElement('canvas');
      snapshot.setAttribute('aria-hidden', 'true');
      snapshot.style.cssText = canvas.style.cssText;
      paintTo(snapshot);
      canvas.after(snapshot);
      animation = snapshot.animate([{ opacity: 1 }, { opacity: 0 }], { duration: FADE_MS });
      animation.onfinish = end;
    },
    destroy: end,
  };
}
