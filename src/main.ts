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
import type { PlayerHandle } from './app/player/begin-playing.ts';
import { readRawSettings } from './app/store/stored.ts';
import type { HeaderActions } from './web/landing/header.ts';
import { createLandingPlayer, type LandingApp, mountLandingPage } from './web/landing/start.ts';
import { showLoadFailure } from './web/workbench/notices/incomplete.ts';
import type { WorkbenchHandle } from './web/workbench/start.ts';

const found = document.getElementById('root');
if (!found) throw new Error('index.html has no element with the id "root"');
const root = found;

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
async function begin(first?: LandingApp): Promise<WorkbenchHandle> {
  // Where the whole page comes at once, its parts travel together: whoever needs them says what is missing.
  if (!first)
    for (const part of [import('./web/workbench/mount.tsx'), import('./web/workbench/panels.tsx')])
      part.catch(() => {});
  try {
    const { startWorkbench } = await import('./web/workbench/start.ts');
    const around = startWorkbench(root, first);
    if (window.redoscope) resolveReady(window.redoscope.ready);
    return around;
  } catch (error) {
    showLoadFailure(root);
    throw error;
  }
}

/** A file may be dropped before what reads it is there. */
const takeFiles = (rest: () => Promise<WorkbenchHandle>): void =>
  onDroppedFile((file) => void rest().then(({ openFile }) => openFile(file)));

function startWorkbench(): void {
  const rest = begin();
  takeFiles(() => rest);
}

/** The simple stage stands first; what it can do without comes when it is asked for, or in a quiet moment. */
function openSimply(playing: PlayerHandle): void {
  root.replaceChildren();
  let rest: Promise<WorkbenchHandle> | null = null;
  const ensureWorkbench = (): Promise<WorkbenchHandle> => {
    rest ??= begin(first).finally(() => removeEventListener('keydown', pressed));
    return rest;
  };
  // Whoever is quicker than the rest of the page has pressed a key all the same.
  const pressed = (event: KeyboardEvent): void =>
    void ensureWorkbench().then(() =>
      event.target?.dispatchEvent(new KeyboardEvent(event.type, event)),
    );
  const around: HeaderActions = {
    share: () => void ensureWorkbench().then(({ share }) => share()),
    openMenu: (subject) => void ensureWorkbench().then(({ openMenu }) => openMenu(subject)),
    openQuestions: () => void ensureWorkbench().then(({ openQuestions }) => openQuestions()),
    openTools: () => void ensureWorkbench().then(({ openTools }) => openTools()),
  };
  const first = mountLandingPage(document.body, playing, around);
  addEventListener('keydown', pressed);
  takeFiles(ensureWorkbench);
  whenIdle(() => void ensureWorkbench());
}

/** A task for each part: what is pressed meanwhile waits for no more than one of them. */
function beginInParts(): void {
  const playing = createLandingPlayer(reducedMotion);
  setTimeout(openSimply, 0, playing);
}

/** A run in somebody else's page needs the first picture's script and little more. */
async function beginEmbedded(): Promise<void> {
  const { mountEmbed } = await import('./web/embed/embed.ts');
  mountEmbed(root, reducedMotion);
}

if (/([#&;]|%26)embed/i.test(location.hash)) {
  beginEmbedded().catch((error) => {
    showLoadFailure(root);
    throw error;
  });
} else if (simple === true && currentUrlFragment() === '') setTimeout(beginInParts);
// In a task of its own: with developer tools open, the browser reads all of a script again that asks for another.
else setTimeout(startWorkbench);
