import { createContext } from 'react';
import type { SandboxPage } from '../sandbox/sandbox-page.ts';

/** Gives the first screen the sandbox, which may be older than the React tree. */
export const SandboxPageContext = createContext((): SandboxPage => {
  throw new Error('The first screen must be inside a SandboxPageContext provider');
});
