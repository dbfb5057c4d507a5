import { describe, expect, it } from 'vitest';
import {
  customElementEmbedCode,
  type EmbedCodeOptions,
  iframeEmbedCode,
  iframeUrl,
} from './embed-code.ts';
import { parseEmbedParams } from './embed-params.ts';

const RUN = 'v1.j.eyJzYyI6InF1aWV0In0';
const LINK = `https://host/a"b/index.html?x=1&y=2#${RUN}&t=2.500ms&simple=1`;
const DEFAULT_OPTIONS: EmbedCodeOptions = { show: 'controls', theme: 'system', autoplay: false };

describe('the embed code', () => {
  it('includes only non-default options', () => {
    const link = `https://host/path/#${RUN}&t=2.500ms`;
    expect(customElementEmbedCode(link, DEFAULT_OPTIONS)).toBe(
      `<script async src="https://host/path/redo-scope.js"></script> <redo-scope src="https://host/path/#${RUN}&amp;t=2.500ms"></redo-scope>`,
    );
    expect(
      customElementEmbedCode(link, { show: 'steps', theme: 'dark', autoplay: true }),
    ).toContain('&amp;t=2.500ms" show="steps" theme="dark" autoplay="1"></redo-scope>');
    expect(iframeEmbedCode(link, DEFAULT_OPTIONS)).toContain(
      `src="${link.replace('&', '&amp;')}&amp;embed=1"`,
    );
  });

  it('gives a lesson a taller frame', () => {
    const options = { ...DEFAULT_OPTIONS, heightPx: 720 };
    expect(iframeEmbedCode(LINK, DEFAULT_OPTIONS)).toContain('height="480"');
    expect(iframeEmbedCode(LINK, options)).toContain('height="720"');
    expect(customElementEmbedCode(LINK, options)).toContain(' style="height:720px"></redo-scope>');
  });

  it('escapes the URL in its attribute and loads the script from the page’s directory', () => {
    const code = customElementEmbedCode(LINK, DEFAULT_OPTIONS);
    expect(code).toContain('src="https://host/a%22b/redo-scope.js"');
    expect(code).toContain('src="https://host/a&quot;b/index.html?x=1&amp;y=2#');
    expect(code).not.toContain('simple=1');
  });

  it('produces an iframe URL that parses back to the same options', () => {
    const url = iframeUrl(LINK, { show: 'picture', theme: 'light', autoplay: true });
    const { run, show, theme, plays, problems } = parseEmbedParams(url.slice(url.indexOf('#')));
    expect({ run, show, theme, plays, problems }).toEqual({
      run: `#${RUN}`,
      show: 'picture',
      theme: 'light',
      plays: true,
      problems: [],
    });
  });
});
