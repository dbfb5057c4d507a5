import { paletteOverrides } from '../../graphics/scene/theme/palettes.ts';
import {
  colorTokens,
  fontFamilies,
  type ThemedColor,
  typeScale,
} from '../../graphics/scene/theme/tokens.ts';

type Declaration = readonly [property: string, value: string];

const toKebabCase = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
const toRem = (pixels: number): string => `${pixels / 16}rem`;

const declarationsFor = <T>(
  prefix: string,
  values: Readonly<Record<string, T>>,
  format: (value: T) => string,
): readonly Declaration[] =>
  Object.entries(values).map(([name, value]) => [`--${prefix}${toKebabCase(name)}`, format(value)]);

const themedColor = ({ light, dark }: ThemedColor): string =>
  (light === dark ? light : `light-dark(${light}, ${dark})`).toLowerCase();

const CANVAS_ONLY_COLOR = /^--(on-(?!primary|ack)|(page|gossip)-text|destructive)/;

const colorDeclarations = (colors: Readonly<Record<string, ThemedColor>>) =>
  declarationsFor('', colors, themedColor).filter(([name]) => !CANVAS_ONLY_COLOR.test(name));

const cssRule = (selector: string, declarations: readonly Declaration[]): string =>
  `  ${selector} {\n${declarations.map(([property, value]) => `    ${property}: ${value};\n`).join('')}  }\n`;

/** Returns the expected contents of `tokens.css`, generated from the design tokens. */
export function generateTokensCss(): string {
  const declarations: readonly Declaration[] = [
    ['color-scheme', 'light dark'],
    ...colorDeclarations(colorTokens),
    ...declarationsFor('font-', fontFamilies, (family) => family.replaceAll("'", '"')),
    ...declarationsFor(
      'type-',
      typeScale,
      ({ weight, size, line, family }) =>
        `${weight} ${toRem(size)} / ${toRem(line)} var(--font-${family})`,
    ),
  ];
  return [
    '/* Generated from src/graphics/scene/theme/tokens.ts and palettes.ts: change it there, then run `npm run regenerate`. */\n',
    '@layer tokens {\n',
    [
      cssRule(':root', declarations),
      // Set by `forced-dark.ts`. A theme in the settings overrides it.
      cssRule(':root[data-prefers-dark]', [['color-scheme', 'dark']]),
      // `only` turns off Chrome's automatic dark mode, which would darken the page but not the canvas.
      cssRule(':root[data-theme="light"]', [['color-scheme', 'light only']]),
      cssRule(':root[data-theme="dark"]', [['color-scheme', 'dark']]),
      ...Object.entries(paletteOverrides).map(([name, others]) =>
        cssRule(`:root[data-palette="${name}"]`, colorDeclarations(others)),
      ),
    ].join('\n'),
    '}\n',
  ].join('');
}
