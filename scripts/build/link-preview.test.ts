import type { HtmlTagDescriptor } from 'vite';
import { afterEach, expect, it, vi } from 'vitest';
import { linkPreviewPlugin } from './link-preview.ts';

const transform = linkPreviewPlugin.transformIndexHtml as (html: string) => HtmlTagDescriptor[];
const builtTags = () => transform('<title>Redoscope</title>').map(({ attrs }) => attrs);

afterEach(() => {
  vi.unstubAllEnvs();
});

it('names the public site for the app, but gives social sites no address to prefer to a link', () => {
  vi.stubEnv('PAGE_URL', 'https://example.org/redoscope');
  const tags = builtTags();
  expect(tags).toContainEqual({ name: 'public-site', content: 'https://example.org/redoscope/' });
  expect(tags).toContainEqual({
    property: 'og:image',
    content: 'https://example.org/redoscope/preview.png',
  });
  expect(tags).not.toContainEqual(expect.objectContaining({ property: 'og:url' }));
});

it('names the repository only if REPOSITORY_URL is set', () => {
  vi.stubEnv('REPOSITORY_URL', '');
  expect(builtTags()).not.toContainEqual(expect.objectContaining({ name: 'repository' }));
  vi.stubEnv('REPOSITORY_URL', 'https://example.org/owner/redoscope');
  expect(builtTags()).toContainEqual({
    name: 'repository',
    content: 'https://example.org/owner/redoscope/',
  });
});

it.each(['PAGE_URL', 'REPOSITORY_URL'])('refuses a %s that is not a web address', (variable) => {
  vi.stubEnv(variable, 'git@example.org:owner/redoscope.git');
  expect(builtTags).toThrow(`${variable} is "git@example.org:owner/redoscope.git", but must be`);
});
