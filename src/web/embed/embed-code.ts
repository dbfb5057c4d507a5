import type { EmbedDisplayMode, EmbedTheme } from './embed-params.ts';

/** What somebody chooses who embeds a run. */
export interface EmbedCodeOptions {
  readonly show: EmbedDisplayMode;
  readonly theme: EmbedTheme;
  readonly autoplay: boolean;
}

/** What is not as it would be anyway, as parameters and as attributes. */
const nonDefaultParams = ({
  show,
  theme,
  autoplay,
}: EmbedCodeOptions): readonly (readonly [string, string])[] => [
  ...(show === 'controls' ? [] : [['show', show] as const]),
  ...(theme === 'system' ? [] : [['theme', theme] as const]),
  ...(autoplay ? [['autoplay', '1'] as const] : []),
];

const formatAttribute = (name: string, value: string): string =>
  `${name}="${value.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;')}"`;

/** The stage that a link was copied on is no matter here. */
const stripLandingParam = (link: string): string => link.replace('&simple=1', '');

/** The address of a frame that shows a link's run. */
export const iframeUrl = (link: string, options: EmbedCodeOptions): string =>
  [
    stripLandingParam(link),
    'embed=1',
    ...nonDefaultParams(options).map((each) => each.join('=')),
  ].join('&');

export const iframeEmbedCode = (link: string, options: EmbedCodeOptions): string =>
  `<iframe ${formatAttribute('src', iframeUrl(link, options))} title="Redoscope" width="100%" height="480" frameborder="0" loading="lazy"></iframe>`;

/** Its script stands beside the page. */
export function customElementEmbedCode(link: string, options: EmbedCodeOptions): string {
  const script = new URL('redo-scope.js', link.replace(/#.*/s, '')).href;
  const attributes = [['src', stripLandingParam(link)] as const, ...nonDefaultParams(options)];
  const all = attributes.map(([name, value]) => formatAttribute(name, value)).join(' ');
  return `<script async ${formatAttribute('src', script)}></script> <redo-scope ${all}></redo-scope>`;
}
