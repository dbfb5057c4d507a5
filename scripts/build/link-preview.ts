import type { Plugin } from 'vite';
import { PREVIEW_IMAGE_FILE } from './file-names.ts';

/**
 * Adds Open Graph tags (title, description and preview image) for chat apps and search engines. The
 * image needs an absolute URL, so it is included only if `PAGE_URL` is set to the URL where the
 * site will be published.
 */
export const linkPreviewPlugin: Plugin = {
  name: 'link-preview',
  apply: 'build',
  transformIndexHtml(html) {
    const [, title = ''] = /<title>(.*?)<\/title>/s.exec(html) ?? [];
    const [, description = ''] = /name="description"\s+content="(.*?)"/s.exec(html) ?? [];
    const tags = {
      'og:title': title,
      'og:description': description,
      'og:type': 'website',
      ...absoluteUrlTags(),
    };
    return Object.entries(tags).map(([name, content]) => ({
      tag: 'meta',
      attrs: { [name.startsWith('og:') ? 'property' : 'name']: name, content },
    }));
  },
};

/**
 * Returns the tags that need the absolute URL of the site or its preview image. Returns none if
 * `PAGE_URL` is not set.
 */
function absoluteUrlTags(): Readonly<Record<string, string>> {
  const pageUrl = process.env['PAGE_URL'];
  if (!pageUrl) return {};
  if (!/^https?:\/\/[^?#]+$/.test(pageUrl) || !URL.canParse(pageUrl))
    throw new Error(
      `PAGE_URL is "${pageUrl}", but must be a URL such as https://example.org/redoscope/`,
    );
  const baseUrl = pageUrl.endsWith('/') ? pageUrl : `${pageUrl}/`;
  return {
    // The app reads this tag. With `og:url`, a social site could replace a shared link by the home page.
    'public-site': new URL(baseUrl).href,
    'og:image': new URL(PREVIEW_IMAGE_FILE, baseUrl).href,
    'og:image:width': '1200',
    'og:image:height': '630',
    'og:image:alt':
      'A writer sends redo records to six storage nodes in three Availability Zones. One node is down, and writes continue.',
    'twitter:card': 'summary_large_image',
  };
}
