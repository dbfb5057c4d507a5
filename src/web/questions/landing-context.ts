import { createContext } from 'react';
import type { LandingPage } from '../landing/landing-page.ts';

/** Gives the first screen the small player, which may be older than the React tree. */
export const LandingPageContext = createContext((): LandingPage => {
  throw new Error('The first screen must be inside a LandingPageContext provider');
});
