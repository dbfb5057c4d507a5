import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import './web/workbench/fonts/fonts.css';
import './web/workbench/base.css';
import {
  browserStorage,
  currentUrlFragment,
  prefersReducedMotion,
  whenIdle,
} from './app/browser/browser.ts';
import { onDroppedFile } from './app/browser/dropped-files.ts';
import type { ConsoleApi } from './app/console/console-api.ts';
import type { PlayerHandle } from './app/player/create-player.ts';
import { readRawSettings } from './app/store/raw-settings.ts';
import type { HeaderActions } from './web/landing/header.ts';
import { createLandingPlayer, type LandingApp, mountLandingPage } from './web/landing/start.ts';
import { showLoadFailure } from './web/workbench/notices/load-failure.ts';
import type { WorkbenchHandle } from './web/workbench/start.ts';

const rootElement = document.getElementById('root');
if (!rootElement) throw new Error('index.html has no element with the id "root"');
const root = rootElement;

const { simple, motion } = readRawSettings(browserStorage);
const reducedMotion = (): boolean =>
  motion === 'reduced' || (motion !== 'full' && prefersReducedMotion());

let resolveReady = (_ready: Promise<void>): void => {};
const ready = new Promise<void>((resolve) => {
  resolveReady = resolve;
});
// Scripts may wait for the console API from the beginning; the rest of it comes into the same object.
window.redoscope = { ready } as ConsoleApi;

/** Brings everything that the first picture does without. */
async function loadWorkbench(landing?: LandingApp): Promise<WorkbenchHandle> {
  // Where the whole page comes at once, its parts travel together: whoever needs them says what is missing.
  if (!landing)
    for (const chunk of [import('./web/workbench/mount.tsx'), import('./web/workbench/panels.tsx')])
      chunk.catch(() => {});
  try {
    const { startWorkbench } = await import('./web/workbench/start.ts');
    const workbench = startWorkbench(root, landing);
    if (window.redoscope) resolveReady(window.redoscope.ready);
    return workbench;
  } catch (error) {
    showLoadFailure(root);
    throw error;
  }
}

/** A file may be dropped before what reads it is there. */
const handleDroppedFiles = (getWorkbench: () => Promise<WorkbenchHandle>): void =>
  onDroppedFile((file) => void getWorkbench().then(({ openFile }) => openFile(file)));

function startWorkbench(): void {
  const workbench = loadWorkbench();
  handleDroppedFiles(() => workbench);
}

/** The simple stage stands first; what it can do without comes when it is asked for, or in a quiet moment. */
function mountLanding(playing: PlayerHandle): void {
  root.replaceChildren();
  let workbench: Promise<WorkbenchHandle> | null = null;
  const ensureWorkbench = (): Promise<WorkbenchHandle> => {
    workbench ??= loadWorkbench(landing).finally(() => removeEventListener('keydown', replayKey));
    return workbench;
  };
  // Whoever is quicker than the rest of the page has pressed a key all the same.
  const replayKey = (event: KeyboardEvent): void =>
    void ensureWorkbench().then(() =>
      event.target?.dispatchEvent(new KeyboardEvent(event.type, event)),
    );
  const workbenchActions: HeaderActions = {
    share: () => void ensureWorkbench().then(({ share }) => share()),
    openMenu: (subject) => void ensureWorkbench().then(({ openMenu }) => openMenu(subject)),
    openQuestions: () => void ensureWorkbench().then(({ openQuestions }) => openQuestions()),
    openTools: () => void ensureWorkbench().then(({ openTools }) => openTools()),
  };
  const landing = mountLandingPage(document.body, playing, workbenchActions);
  addEventListener('keydown', replayKey);
  handleDroppedFiles(ensureWorkbench);
  whenIdle(() => void ensureWorkbench());
}

/** A task for each part: what is pressed meanwhile waits for no more than one of them. */
function startLanding(): void {
  const playing = createLandingPlayer(reducedMotion);
  setTimeout(mountLanding, 0, playing);
}

/** A run in somebody else's page needs the first picture's script and little more. */
async function startEmbed(): Promise<void> {
  const { mountEmbed } = await import('./web/embed/embed.ts');
  mountEmbed(root, reducedMotion);
}

if (/([#&;]|%26)embed/i.test(location.hash)) {
  startEmbed().catch((error) => {
    showLoadFailure(root);
    throw error;
  });
} else if (simple === true && currentUrlFragment() === '') setTimeout(startLanding);
// In a task of its own: with developer tools open, the browser reads all of a script again that asks for another.
else setTimeout(startWorkbench);
