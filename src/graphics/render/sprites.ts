/**
 * Caches one glow sprite per color. Creating a radial gradient for every glyph on every frame would
 * be much slower.
 */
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
  // These stops approximate an inverse-square falloff, which gives a bright center and no visible
  // edge.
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

/** Appends an alpha byte to a color, which must have the form `#rrggbb`. */
const withOpacity = (color: string, opacity: number): string =>
  `${color}${Math.round(opacity * 255)
    .toString(16)
    .padStart(2, '0')}`;

/** Creates a sprite cache. It never evicts, because there are only a few colors. */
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
