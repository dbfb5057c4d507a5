import type { Surface } from './surface.ts';

/** What was there goes as what is there now comes. */
const FADE_MS = 120;

export interface CrossFade {
  /** What the surface shows now goes away above whatever it is painted with next. */
  begin(surface: Surface): void;
  destroy(): void;
}

/** Fades between two pictures without a single frame of ours: the browser does it by itself. */
export function createCrossFade(): CrossFade {
  // One for all fades: to make a canvas costs more than to paint it.
  let before: HTMLCanvasElement | null = null;
  let fading: Animation | null = null;
  const end = (): void => {
    fading?.cancel();
    fading = null;
    before?.remove();
  };
  return {
    begin({ canvas, print }) {
      end();
      before ??= document.createElement('canvas');
      before.setAttribute('aria-hidden', 'true');
      before.style.cssText = canvas.style.cssText;
      print(before);
      canvas.after(before);
      fading = before.animate([{ opacity: 1 }, { opacity: 0 }], { duration: FADE_MS });
      fading.onfinish = end;
    },
    destroy: end,
  };
}
