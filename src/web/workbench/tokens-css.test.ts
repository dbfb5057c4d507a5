import { expect, it } from 'vitest';
import { generateTokensCss } from './tokens-css.ts';

it('tokens.css matches the design tokens', async () => {
  await expect(generateTokensCss()).toMatchFileSnapshot('tokens.css');
});
