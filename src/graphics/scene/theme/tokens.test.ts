import { describe, expect, it } from 'vitest';
import { COLOR_VISION_TYPES, colorDifference, contrastRatio } from './color.testkit.ts';
import { composeTheme, PALETTE_NAMES, resolveThemeColors, type Theme } from './palettes.ts';
import { type ColorName, messageColorNames, typeScale } from './tokens.ts';

const themes: readonly Theme[] = PALETTE_NAMES.flatMap((name) => [
  composeTheme('light', name),
  composeTheme('dark', name),
]);
const backgrounds = ['bg', 'stage', 'surface', 'raised'] as const;
const textColors = ['text', 'muted', 'faint', 'warnText'] as const;
const controls = ['lineStrong', 'selected', 'focus', 'primary', 'destructive'] as const;
const foregroundPairs: readonly (readonly [foreground: ColorName, background: ColorName])[] = [
  ['onPrimary', 'primary'],
  ['onDestructive', 'destructive'],
  ['onRedo', 'redo'],
  ['onAck', 'ack'],
  ['onPage', 'pageStroke'],
  ['onGossip', 'gossip'],
  ['onFail', 'fail'],
];

const pairs = messageColorNames.flatMap((a, at) =>
  messageColorNames.slice(at + 1).map((b) => [a, b] as const),
);

describe('the color math helpers', () => {
  it('match published contrast ratios', () => {
    expect(contrastRatio('#000000', '#FFFFFF')).toBeCloseTo(21, 10);
    expect(contrastRatio('#FFFFFF', '#777777')).toBeCloseTo(4.48, 2);
  });
  it('give a difference of 0 for equal colors and 100 for black and white', () => {
    expect(colorDifference('#4F95FF', '#4F95FF', 'normal')).toBe(0);
    expect(colorDifference('#000000', '#FFFFFF', 'normal')).toBeCloseTo(100, 2);
  });
});

describe.each(themes)('colors of the %s theme', (theme) => {
  const color = resolveThemeColors(theme);
  const minContrast = (name: ColorName): number =>
    Math.min(...backgrounds.map((background) => contrastRatio(color[name], color[background])));

  it.each([
    ...textColors,
    ...messageColorNames.map((messageColor) => `${messageColor}Text` as const),
  ])('%s has a contrast of at least 4.5 on every background', (name) => {
    expect(minContrast(name)).toBeGreaterThanOrEqual(4.5);
  });
  it.each(controls)('%s has a contrast of at least 3 on every background', (name) => {
    expect(minContrast(name)).toBeGreaterThanOrEqual(3);
  });
  it.each(messageColorNames)(
    'the %s stroke has a contrast of at least 3 on every background',
    (messageColor) => {
      expect(minContrast(`${messageColor}Stroke`)).toBeGreaterThanOrEqual(3);
    },
  );
  it.each(foregroundPairs)('%s has a contrast of at least 4.5 on %s', (foreground, background) => {
    expect(contrastRatio(color[foreground], color[background])).toBeGreaterThanOrEqual(4.5);
  });
  describe.each(COLOR_VISION_TYPES)('with %s vision', (vision) => {
    it.each(pairs)('%s and %s are distinguishable', (a, b) => {
      expect(colorDifference(color[a], color[b], vision)).toBeGreaterThanOrEqual(12);
    });
  });
});

it('keeps the expected minimum difference between message colors in every theme', () => {
  const closest = themes.map((theme) => {
    const color = resolveThemeColors(theme);
    return COLOR_VISION_TYPES.map((vision) =>
      Math.min(...pairs.map(([a, b]) => colorDifference(color[a], color[b], vision))).toFixed(1),
    );
  });
  expect(closest).toEqual([
    ['35.0', '21.5', '15.5', '16.4'],
    ['28.9', '17.9', '18.4', '18.7'],
    ['37.0', '12.2', '15.9', '12.4'],
    ['34.7', '14.0', '15.7', '12.1'],
    ['23.7', '18.3', '15.3', '18.8'],
    ['23.7', '18.3', '15.3', '18.8'],
    ['12.6', '12.6', '12.6', '12.6'],
    ['12.6', '12.6', '12.6', '12.6'],
  ]);
});

it('uses only grays for meaningful colors in the monochrome palette', () => {
  const color = resolveThemeColors('dark monochrome');
  const names = [
    ...messageColorNames.flatMap(
      (messageColor) => [messageColor, `${messageColor}Stroke`, `${messageColor}Text`] as const,
    ),
  ];
  for (const name of [...names, 'selected', 'focus', 'destructive', 'warnText'] as const)
    expect(color[name]).toMatch(/^#(..)\1\1$/);
});

it('has no type style smaller than 13 px', () => {
  expect(Math.min(...Object.values(typeScale).map(({ size }) => size))).toBe(13);
});
