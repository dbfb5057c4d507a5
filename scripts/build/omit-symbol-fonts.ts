import type { Plugin } from 'postcss';

/**
 * Leaves out the fonts' "extra" faces, so that symbols come from the system's fonts. Otherwise the
 * first arrow on screen would download 104 kB. Fontsource has no style sheet without them.
 */
export const omitSymbolFontsPlugin: Plugin = {
  postcssPlugin: 'omit-symbol-fonts',
  Once: (root) =>
    void root.walkAtRules('font-face', (face) => {
      if (face.toString().includes('-extra-wght-')) face.remove();
    }),
};
