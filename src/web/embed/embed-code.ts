import type { EmbedTheme, ShownParts } from './embedding.ts';

/** What somebody chooses who embeds a run. */
export interface Wishes {
  readonly show: ShownParts;
  readonly theme: EmbedTheme;
  readonly plays: boolean;
}

/** What is not as it would be anyway, as parameters and as attributes. */
const nonDefaultParams = ({
  show,
  theme,
  plays,
}: Wishes): readonly (readonly [string, string])[] => [
  ...(show === 'controls' ? [] : [['show', show] as const]),
  ...(theme === 'system' ? [] : [['theme', theme] as const]),
  ...(plays ? [['autoplay', '1'] as const] : []),
];

const attribute = (name: string, value: string): string =>
  `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;')}"`;

/** The stage that a link was copied on is no matter here. */
const stripLandingParam = (link: string): string => link.replace('&simple=1', '');

/** The address of a frame that shows a link's run. */
export const frameAddress = (link: string, wishes: Wishes): string =>
  [
    stripLandingParam(link),
    'embed=1',
    ...nonDefaultParams(wishes).map((each) => each.join('=')),
  ].join('&');

export const frameCode = (link: string, wishes: Wishes): string =>
  `<iframe ${attribute('src', frameAddress(link, wishes))} title="Redoscope" width="100%" height="480" frameborder="0" loading="lazy"></iframe>`;

/** Its script stands beside the page. */
export function elementCode(link: string, wishes: Wishes): string {
  const script = new URL('redo-scope.js', link.replace(/#.*/s, '')).href;
  const attributes = [['src', stripLandingParam(link)] as const, ...nonDefaultParams(wishes)];
  const all = attributes.map(([name, value]) => attribute(name, value)).join(' ');
  return `<script async ${attribute('src', script)}></script> <redo-scope ${all}></redo-scope>`;
}
