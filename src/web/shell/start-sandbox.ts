import { isReturnToPage, whenIdleAfterPaint } from '../../app/browser/browser.ts';
import { onDroppedFiles } from '../../app/browser/dropped-files.ts';
import { isSaveDataOn } from '../../app/browser/save-data.ts';
import { nextTask } from '../../app/clock/next-task.ts';
import type { PlayerHandle } from '../../app/player/create-player.ts';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { browserUrl } from '../../app/url/browser-url.ts';
import { keepWord } from '../../app/url/keep-word.ts';
import { restoreDraft, saveDraftOnUnload } from '../../app/url/sandbox-draft.ts';
import { showLoadFailure } from '../frame/load-failure.ts';
import { loadAccount } from '../sandbox/account-loader.ts';
import { renderApp } from './app.tsx';
import { loadAppOnInput } from './load-triggers.ts';
import type { AppHandle } from './start.ts';

/**
 * Shows the sandbox for an address without a link. The rest of the app loads when the user
 * first needs it, or earlier if the browser is idle. If the browser's Save-Data setting is on, the
 * idle load waits for `readyRequested`, which resolves when a script reads `redoscope.ready`.
 */
export async function startSandbox(
  playing: PlayerHandle,
  readyRequested: Promise<void>,
): Promise<void> {
  const restoreWord = keepWord(browserUrl, playing.word);
  const draft = isReturnToPage() ? await restoreDraft(browserUrl, playing) : null;
  restoreWord();
  // Playback would cancel a seek to the opening moment that takes several time slices.
  await playing.player.settled();
  let app: Promise<AppHandle> | null = null;
  const withApp = (use?: (handle: AppHandle) => unknown): Promise<unknown> => {
    app ??= loadApp(sandbox).finally(removeTriggers);
    return app.then(use, showLoadFailure);
  };
  const removeTriggers = loadAppOnInput(() => withApp());
  // The app gives the stepper its history entry.
  playing.stepSelection.subscribe(() => app ?? withApp());
  // Only the app keeps the acts that have left the run.
  playing.player.subscribe(() => {
    const { run, past, branches } = playing.player.history();
    const hasStartedOver = run.interventions.length < (past.at(-1)?.run.interventions.length ?? 0);
    if (!app && (branches.length > 0 || hasStartedOver)) void withApp();
  });
  const actions: HeaderActions = {
    share: () => void withApp(({ share }) => share()),
    openMenu: (subject) => void withApp(({ openMenu }) => openMenu(subject)),
    inspect: (subject) => void withApp(({ inspect }) => inspect(subject)),
    openQuestions: () => void withApp(({ openQuestions }) => openQuestions()),
    leadTo: (target) => void withApp(({ leadTo }) => leadTo(target)),
    openLink: (fragment) => void withApp(({ openLink }) => openLink(fragment)),
    openSize: (size) => void withApp(({ openSize }) => openSize(size)),
    openTools: (view) => void withApp(({ openTools }) => openTools(view)),
  };
  const sandbox = new SandboxController(playing, { app: actions, loadAccount });
  const { opened } = sandbox.choices;
  opened.show(draft?.opened);
  // Start playback before showing the sandbox, so that the picture is painted only once.
  if ((draft?.plays ?? true) && !playing.reducedMotion()) playing.director.play();
  renderApp(sandbox);
  requestAnimationFrame(() => performance.mark('redoscope:first-picture'));
  saveDraftOnUnload(browserUrl, playing, () => opened.value);
  onDroppedFiles((files) => void withApp(({ openFiles }) => openFiles(files)));
  whenIdleAfterPaint(async () => {
    if (isSaveDataOn()) await readyRequested;
    await withApp();
  });
}

async function loadApp(sandbox: SandboxController): Promise<AppHandle> {
  const [{ startApp }] = await Promise.all([import('./start.ts'), import('./shell.tsx')]);
  // Evaluating the scripts takes a while, so let pending input run first.
  await nextTask();
  return startApp(sandbox);
}
