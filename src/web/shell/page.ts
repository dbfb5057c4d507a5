import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import type { AppServices } from '../../app/app.ts';
import { nextTask } from '../../app/clock/next-task.ts';
import { NEW_BRANCH_NOTICE, performActWithToast } from '../../app/commands/acts.ts';
import { isOpening, wasOpenedAfterActs } from '../../app/run/opened-after-acts.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { displayOptionsOf } from '../../app/sandbox/display-options.ts';
import type { HeaderActions } from '../../app/sandbox/header-actions.ts';
import { SandboxController } from '../../app/sandbox/sandbox-controller.ts';
import { showView } from '../../app/store/covered-view.ts';
import { isSandboxScreen } from '../../app/store/navigation/screen.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { focusMainButton } from '../frame/bar.ts';
import { mountSeekProgress } from '../frame/seek-progress.ts';
import type { PageServices } from '../kit/hooks/page.ts';
import { ViewExportRegistry } from '../kit/hooks/view-export.ts';
import { focusWhenMounted } from '../kit/regions.ts';
import { loadAccount } from '../sandbox/account-loader.ts';
import { renderApp } from './app.tsx';
import { moduleOf } from './module-of.ts';
import { loadScreen } from './screen-modules.ts';

/** The store keeps what the sandbox's picture has opened and picked. */
function followStore({ store }: AppServices, sandbox: SandboxController): void {
  sandbox.choices.opened.saveWith(store.getState().setOpened);
  sandbox.choices.picked.saveWith(store.getState().setFocusGroup);
  const show = (): void => sandbox.setDisplayOptions(displayOptionsOf(store.getState()));
  show();
  store.subscribe(show);
}

/** The picture of a link that has arrived is painted before its account is worded. */
async function loadAccountAfterPaint(sandbox: SandboxController): Promise<boolean> {
  const { player } = sandbox.playing;
  if (!document.hidden && wasOpenedAfterActs(player) && !isOpening(player)) {
    await new Promise(requestAnimationFrame);
    await nextTask();
  }
  return loadAccount(sandbox);
}

async function compareReplicas(app: AppServices): Promise<void> {
  const code = app.questions.reportFailure(import('../../app/compare/open-replicas.ts'));
  await (await app.store.getState().load(code))?.openReplicaComparison(app);
  // If the tools were open already, no change of screen moves the focus.
  if (app.store.getState().tab === 'compare') requestAnimationFrame(focusMainButton);
}

/** `started` resolves once the link in the URL is open. A sandbox may be on screen already. */
export function createPageServices(
  app: AppServices,
  started: Promise<void>,
  shown?: SandboxController,
): PageServices {
  const { store, commands, links, director } = app;
  const toggleTools = () => commands.find(({ id }) => id === 'simple')?.run();
  const headerActions: HeaderActions = {
    share: () => void started.then(() => store.getState().openDialog('share')),
    openMenu: (subject) => store.getState().openMenu(subject),
    inspect: (subject) =>
      void started.then(() => {
        const isStepping = director.hasSteps();
        // The steps hide the panels.
        director.endReplay();
        if (director.hasSteps()) void director.leave(false);
        const { hidesTools } = store.getState();
        if (hidesTools) toggleTools();
        store.getState().select(subject);
        store.getState().showPanel('inspect');
        // The tools replace the picture's buttons, one of which had the focus.
        if (hidesTools || isStepping) requestAnimationFrame(() => focusWhenMounted('panel'));
      }),
    openQuestions: () => void started.then(() => store.getState().openCourse()),
    // The sandbox needs its history entry before the user leaves it.
    openTools: (view) =>
      void started.then(() => {
        const { hidesTools, course } = store.getState();
        if (hidesTools || (course === null && !view)) toggleTools();
        else store.getState().closeCourse();
        if (view) showView(store, director, view);
      }),
    leadTo: (target) =>
      void started.then(() =>
        target === 'replicas' ? compareReplicas(app) : app.lessons.yourWrite.leadTo(target),
      ),
    openSize: (size) => void started.then(() => app.sizes.open(size)),
    openLink: (fragment) => void started.then(() => links.open(fragment)),
  };
  const sandbox =
    shown ??
    new SandboxController(app.playing, { app: headerActions, loadAccount: loadAccountAfterPaint });
  // The caller reports a failure to start.
  const follow = (): void => followStore(app, sandbox);
  started.then(follow, follow);
  const act = (chosen: Act): void => {
    const { screen, toast } = store.getState();
    const [branch] = app.player.branches();
    if (isSandboxScreen(screen)) {
      sandbox.act(chosen);
      if (app.player.branches()[0] !== branch) toast(NEW_BRANCH_NOTICE, { action: 'switch back' });
    } else performActWithToast(app.player, store, chosen);
  };
  const openFiles = async (files: readonly File[]): Promise<void> => {
    // Wait for startup too, so that the file is opened after the link in the URL.
    const [{ openUserFiles }] = await Promise.all([
      import('../workbench/header/scenario-files.ts'),
      started,
    ]);
    await openUserFiles(app, files);
  };
  return {
    ...app,
    app,
    headerActions,
    act,
    openFiles,
    sandbox,
    viewExports: new ViewExportRegistry(),
  };
}

/** Replaces the poster with the open screen. The sandbox does not wait for the shell. */
export async function showPage(page: PageServices, hasShownSandbox: boolean): Promise<void> {
  const { store, questions, player, links } = page.app;
  const currentModule = () => moduleOf(store.getState().screen, questions.question !== null);
  let isShown = hasShownSandbox;
  // The sandbox's account reads the link's events, and loads only once the sandbox is shown.
  const holdingSeek = <T>(loading: Promise<T>): Promise<T> => {
    if (!isShown && isSandboxScreen(store.getState().screen)) player.holdSeekUntil(loading);
    return loading;
  };
  // A link that steps through a request, opens a machine or has tiles is not ready without this code.
  const isTiled = hasTiles(player.run().scenario.config);
  if (page.playing.stepper.isActive() || store.getState().opened || isTiled)
    await holdingSeek(loadDetails());
  const showsCourse = store.getState().course !== null;
  if (!isShown && !showsCourse && !links.tours.state.getState() && currentModule() === 'first') {
    renderApp(page.sandbox);
    isShown = true;
  }
  if (isShown) mountSeekProgress(page.playing);
  const [{ renderPage }] = await holdingSeek(
    Promise.all([
      import('./shell.tsx'),
      loadScreen(currentModule()),
      showsCourse && loadScreen('course'),
    ]),
  );
  renderPage(page);
  if (!isShown) mountSeekProgress(page.playing);
}
