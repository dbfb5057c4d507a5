import { hasTiles } from '../../analysis/cluster/tiles/has-tiles.ts';
import type { AppServices } from '../../app/app.ts';
import { NEW_BRANCH_NOTICE, performActWithToast } from '../../app/commands/acts.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { displayOptionsOf } from '../../app/sandbox/display-options.ts';
import type { AppState } from '../../app/store/app-store.ts';
import { showView } from '../../app/store/covered-view.ts';
import { isSandboxScreen } from '../../app/store/navigation/screen.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { focusMainButton } from '../frame/bar.ts';
import type { HeaderActions } from '../frame/header.ts';
import { mountSeekProgress } from '../frame/seek-progress.ts';
import { ViewExportRegistry } from '../kit/hooks/view-export.ts';
import { focusWhenMounted } from '../kit/regions.ts';
import { createPageShell } from '../sandbox/page-shell.ts';
import { SandboxPage } from '../sandbox/sandbox-page.ts';
import { loadScreen, moduleOf } from './screen-modules.ts';
import type { ShellServices } from './services.ts';

interface PageOptions {
  /** The first screen, if it is already visible. */
  readonly shown?: SandboxPage | undefined;
  readonly isEmbedded?: boolean;
}

async function compareReplicas(app: AppServices): Promise<void> {
  const code = app.questions.reportFailure(import('../../app/compare/open-replicas.ts'));
  await (await app.store.getState().load(code))?.openReplicaComparison(app);
  // If the tools were open already, no change of screen moves the focus.
  if (app.store.getState().tab === 'compare') requestAnimationFrame(focusMainButton);
}

/** `started` resolves once the link in the URL is open. */
export function createPageServices(
  app: AppServices,
  started: Promise<void>,
  { shown, isEmbedded = false }: PageOptions,
): ShellServices {
  const { store, commands, links } = app;
  const headerActions: HeaderActions = {
    share: () => void started.then(() => store.getState().openDialog('share')),
    openMenu: (subject) => store.getState().openMenu(subject),
    inspect: (subject) =>
      void started.then(() => {
        const { stepper } = app.playing;
        const isStepping = stepper.hasSteps();
        // The steps hide the panels.
        stepper.replay?.leave(false);
        if (isStepping) stepper.leave(false);
        const { hidesTools } = store.getState();
        if (hidesTools) commands.find(({ id }) => id === 'simple')?.run();
        store.getState().select(subject);
        store.getState().showPanel('inspect');
        // The tools replace the picture's buttons, one of which had the focus.
        if (hidesTools || isStepping) requestAnimationFrame(() => focusWhenMounted('panel'));
      }),
    openQuestions: () => void started.then(() => store.getState().openCourse()),
    // The first screen needs its history entry before the user leaves it.
    openTools: (view) =>
      void started.then(() => {
        const { hidesTools, course } = store.getState();
        if (hidesTools || (course === null && !view))
          commands.find(({ id }) => id === 'simple')?.run();
        else store.getState().closeCourse();
        if (view) showView(store, app.playing.stepper, view);
      }),
    leadTo: (target) =>
      void started.then(() =>
        target === 'replicas' ? compareReplicas(app) : app.lessons.yourWrite.leadTo(target),
      ),
    openSize: (size) => void started.then(() => app.sizes.open(size)),
    openLink: (fragment) => void started.then(() => links.open(fragment)),
  };
  let sandbox = shown;
  const sandboxPage = (): SandboxPage => {
    sandbox ??= new SandboxPage(document.body, app.playing, {
      ...createPageShell(headerActions),
      isEmbedded,
    });
    return sandbox;
  };
  const act = (chosen: Act): void => {
    const { screen, toast } = store.getState();
    const [branch] = app.player.branches();
    if (isSandboxScreen(screen)) {
      sandboxPage().act(chosen);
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
    headerActions,
    act,
    openFiles,
    sandboxPage,
    viewExports: new ViewExportRegistry(),
  };
}

/** False if the state has nothing for React to show on top of the first screen, or in its place. */
const needsReact = ({ screen, course, toasts, linkTitle, describedScenario }: AppState): boolean =>
  screen.kind !== 'first' ||
  course !== null ||
  toasts.length > 0 ||
  linkTitle !== '' ||
  describedScenario !== null;

/** Loading React would slow a link's seek, so it waits for the end of that, or for the user's input. */
async function whenReactIsNeeded({ player, store }: ShellServices): Promise<void> {
  if (needsReact(store.getState())) return;
  const listeners = new AbortController();
  await new Promise<unknown>((resolve) => {
    void player.settled().then(resolve);
    listeners.signal.onabort = store.subscribe((state) => needsReact(state) && resolve(state));
    for (const type of ['pointerdown', 'click', 'keydown', 'wheel'])
      addEventListener(type, resolve, { signal: listeners.signal, capture: true, passive: true });
  });
  listeners.abort();
}

/** Replaces the poster with the open screen. The first screen does not wait for React. */
export async function showPage(
  root: HTMLElement,
  page: ShellServices,
  shown?: SandboxPage,
): Promise<void> {
  const { store, questions, player } = page;
  const currentModule = () => moduleOf(store.getState().screen, questions.question !== null);
  let sandbox = shown;
  // The sandbox's account reads the link's events, and loads only once its page is shown.
  const holdingSeek = <T>(loading: Promise<T>): Promise<T> => {
    if (!sandbox && isSandboxScreen(store.getState().screen)) player.holdSeekUntil(loading);
    return loading;
  };
  // A link that steps through a request, opens a machine or has tiles is not ready without this code.
  const isTiled = hasTiles(player.run().scenario.config);
  if (page.playing.stepper.isActive() || store.getState().opened || isTiled)
    await holdingSeek(loadDetails());
  const showsCourse = store.getState().course !== null;
  if (!sandbox && !showsCourse && currentModule() === 'first') {
    root.replaceChildren();
    sandbox = page.sandboxPage();
    sandbox.setDisplayOptions(displayOptionsOf(store.getState()));
    sandbox.show(true);
  }
  if (sandbox) mountSeekProgress(player);
  if (sandbox && !shown) await whenReactIsNeeded(page);
  const [{ mountApp }] = await holdingSeek(
    Promise.all([
      import('./mount.tsx'),
      loadScreen(currentModule()),
      showsCourse && loadScreen('course'),
    ]),
  );
  if (currentModule() !== 'first') sandbox?.show(false);
  mountApp(root, page);
  if (!sandbox) mountSeekProgress(player);
}
