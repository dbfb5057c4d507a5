import { describe, expect, it } from 'vitest';
import { proseHtml } from './prose-markup.ts';

describe('proseHtml', () => {
  it('escapes HTML in the text and in placeholder values', () => {
    expect(proseHtml('a <b> & "{n}"', new Map([['n', '<i>']]))).toBe(
      'a &lt;b&gt; &amp; &quot;<b class="value">&lt;i&gt;</b>&quot;',
    );
  });

  it('links marked terms to the glossary', () => {
    expect(proseHtml('up to [[VDL]], the [[commit record]]s')).toBe(
      'up to <a class="term" href="#word-vdl">VDL</a>, the <a class="term" href="#word-commit-record">commit record</a>s',
    );
  });

  it('throws if a placeholder has no value', () => {
    expect(() => proseHtml('after {waited}')).toThrow('{waited}');
  });
});
