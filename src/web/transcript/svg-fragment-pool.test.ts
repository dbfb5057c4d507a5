import { describe, expect, it } from 'vitest';
import { SvgFragmentPool } from './svg-fragment-pool.ts';

describe('SvgFragmentPool', () => {
  it('defines a repeated fragment once and inlines a fragment that is used only once', () => {
    const pool = new SvgFragmentPool();
    const [repeated, unique] = [`<path d="M0 0${'h1'.repeat(30)}"/>`, '<path d="M1 1"/>'];
    const text = [repeated, unique, repeated].map((markup) => pool.addFragment(markup)).join(' ');
    expect(pool.inlineUnshared(text)).toBe(`<use href="#k0"/> ${unique} <use href="#k0"/>`);
    expect(String(pool)).toBe(`<defs><g id="k0">${repeated}</g></defs>`);
  });
});
