import type { Plugin } from 'vite';
import { PREVIEW_IMAGE_FILE } from './file-names.ts';

/**
 * Tells chats and search engines what a page is called and what it looks like. They ask for whole addresses, so the
 * picture takes PAGE_URL: where the page is to be published.
 */
export const linkPreviewPlugin: Plugin = {
  name: 'link-preview',
  apply: 'build',
  transformIndexHtml(html, { path }) {
    const [, title = ''] = /<title>(.*?)<\/title>/s.exec(html) ?? [];
    const [, description = ''] = /name="description"\s+content="(.*?)"/s.exec(html) ?? [];
    const tags = {
      'og:title': title,
      'og:description': description,
      'og:type': 'website',
      ...absoluteUrlTags(path),
    };
    return Object.entries(tags).map(([name, content]) => ({
      tag: 'meta',
      attrs: { [name.startsWith('og:') ? 'property' : 'name']: name, content },
    }));
  },
};

/** A page's own address, and that of its picture; nothing while nobody knows where they will be. */
function absoluteUrlTags(path: string): Readonly<Record<string, string>> {
  const pageUrl = process.env['PAGE_URL'];
  if (!pageUrl) return {};
  if (!/^https?:\/\/[^?#]+$/.test(pageUrl) || !URL.canParse(pageUrl))
    throw new Error(
      `PAGE_URL is "${pageUrl}", but must be a URL such as https://example.org/redoscope/`,
    );
  const baseUrl = pageUrl.endsWith('/') ? pageUrl : `${pageUrl}/`;
  return {
    'og:url': new URL(path.replace(/^\/(index\.html)?/, ''), baseUrl).href,
    'og:image': new URL(PREVIEW_IMAGE_FILE, baseUrl).href,
    'og:image:width': '1200',
    'og:image:height': '630',
    'og:image:alt':
      'A writer sends redo records to six storage nodes in three Availability Zones. One node is down, and writes continue.',
    'twitter:card': 'summary_large_image',
  };
}
