/**
 * Design tokens: the single source of colors, typography, spacing and motion. `palettes.ts`
 * overrides colors for the alternate palettes, and `scene-colors.ts` and `fonts.ts` derive the
 * values that the canvas uses.
 *
 * The CSS custom properties in `web/workbench/tokens.css` are generated from these values, and a
 * test checks that they match. Both forms are needed because a canvas cannot resolve `light-dark()`
 * and a style sheet cannot import TypeScript. The CSS is a real file because a bundler's virtual
 * module could not be searched.
 */

export type ThemedColor = { readonly light: string; readonly dark: string };
export type ColorScheme = keyof ThemedColor;

const sameInBothSchemes = (value: string): ThemedColor => ({ light: value, dark: value });

/**
 * Color names follow a pattern: `redo` is a mark's fill, `redoStroke` its outline, `redoText` the
 * same hue for text, and `onRedo` the color of text drawn on the fill.
 */
export const colorTokens = {
  bg: { light: '#F6F7FA', dark: '#0E1320' },
  stage: { light: '#FBFCFE', dark: '#0B101B' },
  surface: { light: '#FFFFFF', dark: '#161D2E' },
  raised: { light: '#EDF0F6', dark: '#1F283D' },
  text: { light: '#141A2A', dark: '#E8ECF5' },
  muted: { light: '#4A5670', dark: '#A9B4C9' },
  faint: { light: '#606C86', dark: '#8592AB' },
  /** Decorative only: too faint to carry meaning. */
  line: { light: '#D3D9E5', dark: '#36425C' },
  /** Outlines of controls and nodes. */
  lineStrong: { light: '#727E97', dark: '#6B7896' },
  selected: { light: '#0658B0', dark: '#8ABBFF' },
  focus: { light: '#1B4DD8', dark: '#FFD75E' },
  primary: { light: '#0658B0', dark: '#8ABBFF' },
  onPrimary: { light: '#FFFFFF', dark: '#08121F' },
  destructive: { light: '#851810', dark: '#FF9C8C' },
  onDestructive: { light: '#FFFFFF', dark: '#1A0B08' },
  // Both schemes use the same amber, because an amber dark enough for a white background looks
  // brown. The stroke provides the contrast instead.
  redo: sameInBothSchemes('#FFB224'),
  redoStroke: { light: '#7F4E00', dark: '#FFB224' },
  redoText: { light: '#7F4E00', dark: '#FFC555' },
  onRedo: { light: '#141A2A', dark: '#08121F' },
  ack: { light: '#02765E', dark: '#7CF2C3' },
  ackStroke: { light: '#02765E', dark: '#7CF2C3' },
  ackText: { light: '#02624E', dark: '#7CF2C3' },
  onAck: { light: '#FFFFFF', dark: '#08121F' },
  page: { light: '#0A7CF0', dark: '#4F95FF' },
  pageStroke: { light: '#0658B0', dark: '#4F95FF' },
  pageText: { light: '#0658B0', dark: '#8ABBFF' },
  /**
   * The color of text drawn on a page. The background must be `pageStroke` rather than `page`,
   * because white has too little contrast on the light scheme's `page` color.
   */
  onPage: { light: '#FFFFFF', dark: '#08121F' },
  gossip: { light: '#870099', dark: '#B0699A' },
  gossipStroke: { light: '#870099', dark: '#B0699A' },
  gossipText: { light: '#870099', dark: '#DDA3CB' },
  onGossip: { light: '#FFFFFF', dark: '#08121F' },
  fail: { light: '#851810', dark: '#EA3B2E' },
  failStroke: { light: '#851810', dark: '#EA3B2E' },
  failText: { light: '#851810', dark: '#FF9C8C' },
  onFail: { light: '#FFFFFF', dark: '#08121F' },
  warnText: { light: '#6B5200', dark: '#FFE07A' },
  shadow: { light: 'rgb(0 0 0 / 0.16)', dark: 'rgb(0 0 0 / 0.32)' },
} as const satisfies Record<string, ThemedColor>;

export type ColorName = keyof typeof colorTokens;
export type ThemeColors = Readonly<Record<ColorName, string>>;

/**
 * The five colors used for messages. Every pair must be easy to distinguish. A shape or a word must
 * also say what a color means, for readers who cannot tell the colors apart.
 */
export const messageColorNames = ['redo', 'ack', 'page', 'gossip', 'fail'] as const;

export const fontFamilies = {
  ui: "'Inter Variable', system-ui, sans-serif",
  mono: "'JetBrains Mono Variable', ui-monospace, monospace",
} as const;

interface TypeStyle {
  readonly family: keyof typeof fontFamilies;
  readonly size: number;
  readonly line: number;
  readonly weight: number;
}

/**
 * Sizes are in CSS pixels at the browser's default font size. The style sheet expresses them in
 * rem.
 */
export const typeScale = {
  caption: { family: 'ui', size: 13, line: 16, weight: 500 },
  dense: { family: 'ui', size: 13, line: 18, weight: 450 },
  body: { family: 'ui', size: 14, line: 20, weight: 400 },
  story: { family: 'ui', size: 16, line: 26, weight: 400 },
  panelTitle: { family: 'ui', size: 18, line: 24, weight: 650 },
  chapter: { family: 'ui', size: 24, line: 30, weight: 650 },
  hero: { family: 'ui', size: 32, line: 38, weight: 700 },
  clock: { family: 'mono', size: 16, line: 20, weight: 500 },
} as const satisfies Record<string, TypeStyle>;
