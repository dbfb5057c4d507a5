/** Loads the list, the strip's drawing and the replay after the sandbox's first picture. */
import type { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { showLoadFailure } from '../frame/load-failure.ts';
import { useSandboxState } from '../kit/hooks/sandbox.ts';

const importParts = async () => (await import('./account/account-parts.ts')).ACCOUNT_PARTS;

let parts: Awaited<ReturnType<typeof importParts>> | undefined;

export async function loadAccount(sandbox: SandboxController): Promise<boolean> {
  try {
    parts = await importParts();
    parts.connect(sandbox);
    return true;
  } catch (error) {
    showLoadFailure(error);
    return false;
  }
}

export const useAccountParts = (): typeof parts =>
  useSandboxState(({ account }) => account === 'loaded') ? parts : undefined;
