/** Every page has the sandbox's controller, and with it the player, even before the app's services exist. */
import { createContext, useContext } from 'react';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import type { ShownState } from '../../../app/sandbox/shown-state.ts';
import { deepEqual } from '../../../base/json-values.ts';
import { useFollowed } from './use-followed.ts';

export const SandboxContext = createContext<SandboxController | null>(null);

export function useSandbox(): SandboxController {
  const sandbox = useContext(SandboxContext);
  if (!sandbox) throw new Error('useSandbox must be called inside a SandboxContext provider');
  return sandbox;
}

/** The state changes with most frames, so `select` must return only the plain data that is shown. */
export function useSandboxState<T>(select: (state: ShownState) => T): T {
  const { state } = useSandbox();
  return useFollowed([state], () => select(state.getState()), deepEqual);
}
