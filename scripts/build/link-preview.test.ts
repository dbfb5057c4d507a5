import type { HtmlTagDescriptor } from 'vite';
import { afterEach, expect, it, vi } from 'vitest';
import { linkPreviewPlugin } from './link-preview.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});

it('names the public site for the app, but gives social sites no address to prefer to a link', () => {
  vi.stubEnv('PAGE_URL', 'https://example.org/redoscope');
  const transform = linkPreviewPlugin.transformIndexHtml as (html: string) => HtmlTagDescriptor[];
  const tags = transform('<title>Redoscope</title>').map(({ attrs }) => attrs);
  expect(tags).toContainEqual({ name: 'public-site', content: 'https://example.org/redoscope/' });
  expect(tags).toContainEqual({
    property: 'og:image',
    content: 'https://example.org/redoscope/preview.png',
  });
  expect(tags).not.toContainEqual(expect.objectContaining({ property: 'og:url' }));
});
