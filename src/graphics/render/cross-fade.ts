import type { CanvasSurface } from './surface.ts';

const FADE_MS = 120;

export interface CrossFade {
  /** Fades out the surface's current image over the next one. Call it before repainting. */
  start(surface: CanvasSurface): void;
  destroy(): void;
}

/** Creates a cross-fade that uses the Web Animations API, so it needs no repaints. */
export function createCrossFade(): CrossFade {
  // Reuse one canvas for all fades, because creating a canvas costs more than painting it.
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
