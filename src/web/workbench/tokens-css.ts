import { paletteOverrides } from '../../graphics/scene/theme/palettes.ts';
import {
  borderRadii,
  borderWidths,
  colorTokens,
  fontFamilies,
  hatchPattern,
  iconSizes,
  motionTokens,
  spacingScale,
  type ThemedColor,
  typeScale,
  zIndexes,
} from '../../graphics/scene/theme/tokens.ts';

type Declaration = readonly [property: string, value: string];

const kebab = (name: string): string =>
  name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
const rem = (pixels: number): string => `${pixels / 16}rem`;

const group = <T>(
  prefix: string,
  values: Readonly<Record<string, T>>,
  write: (value: T) => string,
): readonly Declaration[] =>
  Object.entries(values).map(([name, value]) => [`--${prefix}${kebab(name)}`, write(value)]);

const themed = ({ light, dark }: ThemedColor): string =>
  (light === dark ? light : `light-dark(${light}, ${dark})`).toLowerCase();

const rule = (selector: string, declarations: readonly Declaration[]): string =>
  `  ${selector} {\n${declarations.map(([property, value]) => `    ${property}: ${value};\n`).join('')}  }\n`;

/** The style sheet that `tokens.css` must be. */
export function tokensCss(): string {
  const { tick, hover, panel, easing } = motionTokens;
  const stripe = `color-mix(in srgb, var(--fail) ${hatchPattern.opacity * 100}%, transparent)`;
  const declarations: readonly Declaration[] = [
    ['color-scheme', 'light dark'],
    ...group('', colorTokens, themed),
    ...group('font-', fontFamilies, (family) => family.replaceAll("'", '"')),
    ...group(
      'type-',
      typeScale,
      ({ weight, size, line, family }) =>
        `${weight} ${rem(size)} / ${rem(line)} var(--font-${family})`,
    ),
    ...spacingScale.map((pixels): Declaration => [`--space-${pixels}`, rem(pixels)]),
    ...group('radius-', borderRadii, (pixels) => `${pixels}px`),
    ...group('border-', borderWidths, (pixels) => `${pixels}px`),
    ...group('motion-', { tick, hover, panel }, (duration) => `${duration}ms`),
    ['--motion-easing', easing],
    ...group('layer-', zIndexes, String),
    ['--icon-small', rem(iconSizes.small)],
    ['--icon-large', rem(iconSizes.large)],
    ['--icon-stroke', String(iconSizes.stroke)],
    [
      '--hatch',
      `repeating-linear-gradient(${hatchPattern.degrees}deg, ${stripe} 0 ${hatchPattern.width}px, transparent 0 ${hatchPattern.pitch}px)`,
    ],
    ['--shadow-float', '0 8px 24px var(--shadow)'],
  ];
  const still = group('motion-', { tick, hover, panel }, () => '0ms');
  return [
    '/* Generated from src/graphics/scene/theme/tokens.ts and palettes.ts: change it there, then run `npm run fix`. */\n',
    '@layer tokens {\n',
    [
      rule(':root', declarations),
      rule(':root[data-theme="light"]', [['color-scheme', 'light']]),
      rule(':root[data-theme="dark"]', [['color-scheme', 'dark']]),
      ...Object.entries(paletteOverrides).map(([name, others]) =>
        rule(`:root[data-palette="${name}"]`, group('', others, themed)),
      ),
    ].join('\n'),
    '}\n\n',
    '@media (prefers-reduced-motion: reduce) {\n',
    `  @layer tokens {\n${rule(':root', still).replace(/^(?=.)/gm, '  ')}  }\n`,
    '}\n',
  ].join('');
}
