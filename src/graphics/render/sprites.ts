/** Soft lights, drawn once each: a radial gradient per frame and glyph would cost far more. */
export interface SpriteCache {
  glow(color: string): CanvasImageSource;
}

const SPRITE_SIZE_PX = 64;

function drawGlow(color: string): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.width = SPRITE_SIZE_PX;
  canvas.height = SPRITE_SIZE_PX;
  const context = canvas.getContext('2d');
  if (!context) return canvas;
  const half = SPRITE_SIZE_PX / 2;
  const gradient = context.createRadialGradient(half, half, 0, half, half, half);
  // Close to an inverse square: a bright heart and a long faint skirt, without a visible rim.
  for (const [offset, opacity] of [
    [0, 0.85],
    [0.18, 0.5],
    [0.4, 0.2],
    [0.7, 0.05],
    [1, 0],
  ] as const) {
    gradient.addColorStop(offset, withOpacity(color, opacity));
  }
  context.fillStyle = gradient;
  context.fillRect(0, 0, SPRITE_SIZE_PX, SPRITE_SIZE_PX);
  return canvas;
}

/** Colours of the palette are `#rrggbb`; the last two digits of eight are the opacity. */
const withOpacity = (color: string, opacity: number): string =>
  `${color}${Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0')}`;

/** Sprites of one page; colours are few, so none is ever thrown away. */
export function createSpriteCache(): SpriteCache {
  const cache = new Map<string, HTMLCanvasElement>();
  return {
    glow(color) {
      const cached = cache.get(color);
      if (cached) return cached;
      const sprite = drawGlow(color);
      cache.set(color, sprite);
      return sprite;
    },
  };
}
