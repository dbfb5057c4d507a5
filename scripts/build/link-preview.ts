import type { Plugin } from 'vite';
import { PREVIEW_IMAGE_FILE } from './file-names.ts';

/**
 * Adds Open Graph tags (title, description and preview image) for chat apps and search engines. The
 * image needs an absolute URL, so it is included only if `PAGE_URL` is set to the URL where the
 * site will be published. Also passes the site's own addresses to the app.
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
      ...repositoryTag(),
    };
    return Object.entries(tags).map(([name, content]) => ({
      tag: 'meta',
      attrs: { [name.startsWith('og:') ? 'property' : 'name']: name, content },
    }));
  },
};

/** Returns the URL in an environment variable, with a final slash, or undefined if it is not set. */
function baseUrlFrom(variable: string, example: string): string | undefined {
  const url = process.env[variable];
  if (!url) return undefined;
  if (!/^https?:\/\/[^?#]+$/.test(url) || !URL.canParse(url))
    throw new Error(`${variable} is "${url}", but must be a URL such as ${example}`);
  return new URL(url.endsWith('/') ? url : `${url}/`).href;
}

/** Returns the tag from which the app links to the repository's issue form. */
function repositoryTag(): Readonly<Record<string, string>> {
  const repository = baseUrlFrom('REPOSITORY_URL', 'https://github.com/owner/redoscope');
  return repository ? { repository } : {};
}

/**
 * Returns the tags that need the absolute URL of the site or its preview image. Returns none if
 * `PAGE_URL` is not set.
 */
function absoluteUrlTags(): Readonly<Record<string, string>> {
  const baseUrl = baseUrlFrom('PAGE_URL', 'https://example.org/redoscope/');
  if (!baseUrl) return {};
  return {
    // The app reads this tag. With `og:url`, a social site could replace a shared link by the home page.
    'public-site': baseUrl,
    'og:image': new URL(PREVIEW_IMAGE_FILE, baseUrl).href,
    'og:image:width': '1200',
    'og:image:height': '630',
    'og:image:alt':
      'A writer sends redo records to six storage nodes in three Availability Zones. One node is down, and writes continue.',
    'twitter:card': 'summary_large_image',
  };
}
