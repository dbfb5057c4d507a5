import { createContext } from 'react';
import type { SandboxPage } from '../sandbox/sandbox-page.ts';

/** Gives the first screen the sandbox, which may be older than the React tree. */
export const SandboxPageContext = createContext((): SandboxPage => {
  throw new Error('The first screen must be inside a SandboxPageContext provider');
});

/** An exported picture has no second line, so a figure's caveat follows the headline. */
export const headlineWithCaveat = ({ says, rendered }: SandboxPage): string =>
  `${says} ${rendered.getState()?.caption.caveat ?? ''}`.trim();
