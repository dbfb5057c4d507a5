import type { PageServices } from '../kit/hooks/page.ts';
import type { SandboxPage } from '../sandbox/sandbox-page.ts';

export interface ShellServices extends PageServices {
  /** Returns the sandbox, which is created on first use. */
  sandboxPage(): SandboxPage;
}
