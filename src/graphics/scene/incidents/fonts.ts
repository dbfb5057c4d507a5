import { createCanvasFont } from '../theme/fonts.ts';

export const FONTS = {
  title: createCanvasFont('ui', 18, 700),
  name: createCanvasFont('ui', 20, 700),
  smallTitle: createCanvasFont('ui', 15, 700),
  strong: createCanvasFont('ui', 15, 600),
  label: createCanvasFont('ui', 14, 500),
  smallStrong: createCanvasFont('ui', 13, 600),
  small: createCanvasFont('ui', 13, 500),
  tiny: createCanvasFont('ui', 12, 500),
  tinyStrong: createCanvasFont('ui', 12, 650),
} as const;
