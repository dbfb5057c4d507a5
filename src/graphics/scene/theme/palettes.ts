import {
  type ColorName,
  type ColorScheme,
  colorTokens,
  type ThemeColors,
  type ThemedColor,
} from './tokens.ts';

/** The available palettes, with the default first. */
export const PALETTE_NAMES = ['aurora', 'okabe-ito', 'tol', 'monochrome'] as const;
export type PaletteName = (typeof PALETTE_NAMES)[number];
type AlternatePaletteName = Exclude<PaletteName, 'aurora'>;

/**
 * A color scheme and a palette in one string, so that themes can be compared with `===`. For
 * example, `dark` uses the default palette and `dark tol` uses Tol's.
 */
export type Theme = ColorScheme | `${ColorScheme} ${AlternatePaletteName}`;

export const paletteTitles: Readonly<Record<PaletteName, string>> = {
  aurora: 'Aurora',
  'okabe-ito': 'Okabe–Ito',
  tol: 'Tol',
  monochrome: 'Monochrome',
};

export const composeTheme = (scheme: ColorScheme, name: PaletteName): Theme =>
  name === 'aurora' ? scheme : `${scheme} ${name}`;

const lightDark = (light: string, dark: string): ThemedColor => ({ light, dark });
const NEAR_BLACK = '#08121F';
const WHITE = '#FFFFFF';

/**
 * The colors in which each palette differs from the default. Fills use the published colors.
 * Strokes and text use those colors darkened or lightened to have enough contrast on every
 * background.
 */
export const paletteOverrides: Readonly<
  Record<AlternatePaletteName, Readonly<Partial<Record<ColorName, ThemedColor>>>>
> = {
  // Okabe and Ito 2008.
  'okabe-ito': {
    redo: lightDark('#F0E442', '#F0E442'),
    redoStroke: lightDark('#6C671E', '#F0E442'),
    redoText: lightDark('#6C671E', '#F0E442'),
    ack: lightDark('#009E73', '#009E73'),
    ackStroke: lightDark('#00966D', '#009E73'),
    ackText: lightDark('#00573F', '#1AA881'),
    onAck: lightDark(NEAR_BLACK, NEAR_BLACK),
    page: lightDark('#0072B2', '#56B4E9'),
    pageStroke: lightDark('#00446B', '#56B4E9'),
    pageText: lightDark('#00446B', '#9AD2F2'),
    gossip: lightDark('#CC79A7', '#CC79A7'),
    gossipStroke: lightDark('#8F5575', '#CC79A7'),
    gossipText: lightDark('#8F5575', '#D694B9'),
    onGossip: lightDark(NEAR_BLACK, NEAR_BLACK),
    fail: lightDark('#D55E00', '#D55E00'),
    failStroke: lightDark('#C05500', '#D55E00'),
    failText: lightDark('#963F00', '#DF8A4A'),
    onFail: lightDark(NEAR_BLACK, NEAR_BLACK),
    destructive: lightDark('#963F00', '#DF8A4A'),
  },
  // Tol 2021, "bright".
  tol: {
    redo: lightDark('#CCBB44', '#CCBB44'),
    redoStroke: lightDark('#524B1B', '#CFBE4D'),
    redoText: lightDark('#524B1B', '#D1C257'),
    ack: lightDark('#228833', '#228833'),
    ackStroke: lightDark('#135020', '#45A354'),
    ackText: lightDark('#135020', '#7FC98B'),
    onAck: lightDark(WHITE, WHITE),
    page: lightDark('#66CCEE', '#66CCEE'),
    pageStroke: lightDark('#387083', '#66CCEE'),
    pageText: lightDark('#387083', '#A3E0F5'),
    gossip: lightDark('#AA3377', '#AA3377'),
    gossipStroke: lightDark('#88295F', '#B7528B'),
    gossipText: lightDark('#661F47', '#D08FB4'),
    onGossip: lightDark(WHITE, WHITE),
    fail: lightDark('#EE6677', '#EE6677'),
    failStroke: lightDark('#C8505F', '#F28C99'),
    failText: lightDark('#A74753', '#F28C99'),
    onFail: lightDark(NEAR_BLACK, NEAR_BLACK),
    destructive: lightDark('#A74753', '#F28C99'),
  },
  // The most important colors have the highest contrast. No information is lost, because kinds and
  // states also differ in shape and pattern.
  monochrome: {
    selected: lightDark('#000000', '#FFFFFF'),
    focus: lightDark('#000000', '#FFFFFF'),
    primary: lightDark('#303030', '#D8D8D8'),
    destructive: lightDark('#000000', '#FFFFFF'),
    redo: lightDark('#474747', '#C6C6C6'),
    redoStroke: lightDark('#2B2B2B', '#D6D6D6'),
    redoText: lightDark('#3C3C3C', '#DEDEDE'),
    onRedo: lightDark(WHITE, NEAR_BLACK),
    ack: lightDark('#737373', '#989898'),
    ackStroke: lightDark('#4B4B4B', '#B3B3B3'),
    ackText: lightDark('#4B4B4B', '#C2C2C2'),
    page: lightDark('#9E9E9E', '#707070'),
    pageStroke: lightDark('#676767', '#969696'),
    pageText: lightDark('#5A5A5A', '#A9A9A9'),
    gossip: lightDark('#CCCCCC', '#484848'),
    gossipStroke: lightDark('#7A7A7A', '#848484'),
    gossipText: lightDark('#676767', '#949494'),
    onGossip: lightDark(NEAR_BLACK, WHITE),
    fail: lightDark('#0A0A0A', '#FFFFFF'),
    failStroke: lightDark('#0A0A0A', '#FFFFFF'),
    failText: lightDark('#0A0A0A', '#FFFFFF'),
    warnText: lightDark('#3C3C3C', '#DEDEDE'),
  },
};

const parseTheme = (theme: Theme) =>
  theme.split(' ') as [ColorScheme, AlternatePaletteName | undefined];

export const isDarkTheme = (theme: Theme): boolean => parseTheme(theme)[0] === 'dark';

/**
 * Returns a theme's concrete colors, for renderers that cannot resolve the CSS `light-dark()`
 * function.
 */
export function resolveThemeColors(theme: Theme): ThemeColors {
  const [scheme, name] = parseTheme(theme);
  const all = name === undefined ? colorTokens : { ...colorTokens, ...paletteOverrides[name] };
  const entries = Object.entries(all).map(([color, value]) => [color, value[scheme]]);
  return Object.fromEntries(entries) as ThemeColors;
}
