import { expect, it } from 'vitest';
import { generateTokensCss } from './tokens-css.ts';

it('tokens.css says what the tokens say', async () => {
  await expect(generateTokensCss()).toMatchFileSnapshot('tokens.css');
});
