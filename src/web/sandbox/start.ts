import type { PlayerHandle } from '../../app/player/create-player.ts';
import type { HeaderActions } from '../frame/header.ts';
import { createPageShell } from './page-shell.ts';
import { SandboxPage } from './sandbox-page.ts';

/** The parts of the app that are available at startup: the player and the sandbox. */
export interface SandboxApp {
  readonly playerHandle: PlayerHandle;
  readonly stage: SandboxPage;
}

/**
 * Mounts the sandbox in an empty container and, if `plays` is true, starts playback unless
 * reduced motion is enabled.
 */
export function mountSandboxPage(
  container: HTMLElement,
  playerHandle: PlayerHandle,
  headerActions: HeaderActions,
  plays: boolean,
): SandboxApp {
  const stage = new SandboxPage(container, playerHandle, createPageShell(headerActions));
  requestAnimationFrame(() => {
    // Start playback before showing the page, so that the picture is painted only once.
    if (plays && !playerHandle.reducedMotion()) playerHandle.player.play();
    stage.show(true);
    performance.mark('redoscope:first-picture');
  });
  return { playerHandle, stage };
}
