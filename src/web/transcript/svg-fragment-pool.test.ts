import { describe, expect, it } from 'vitest';
import { SvgFragmentPool } from './svg-fragment-pool.ts';

describe('what pictures share', () => {
  it('is written once, and what comes once stands where it was wanted', () => {
    const parts = new SvgFragmentPool();
    const [often, once] = [`<path d="M0 0${'h1'.repeat(30)}"/>`, '<path d="M1 1"/>'];
    const text = [often, once, often].map((markup) => parts.addFragment(markup)).join(' ');
    expect(parts.inlineUnshared(text)).toBe(`<use href="#k0"/> ${once} <use href="#k0"/>`);
    expect(String(parts)).toBe(`<defs><g id="k0">${often}</g></defs>`);
  });
});
