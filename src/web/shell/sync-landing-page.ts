import type { AppServices } from '../../app/app.ts';
import type { ViewExportRegistry } from '../kit/hooks/view-export.ts';
import { focusWhenMounted } from '../kit/regions.ts';
import { ALL_TOOLS_BUTTON_ID, createPageShell, type HeaderActions } from '../landing/header.ts';
import { SeekProgressBanner } from '../landing/seek-progress-banner.ts';
import type { LandingApp } from '../landing/start.ts';
import { LandingStageSwitcher, type LandingStageView } from './stage-switcher.ts';

/** The glyphs that the landing page draws, for the legend of an exported image. */
const LANDING_LEGEND_GLYPHS = ['redo', 'ack', 'page'];

/**
 * Shows the landing page in place of the workbench whenever `isLanding` is set, and returns its
 * header's actions. `loaded` resolves once links can be opened and created. If the page was opened
 * from a link, no screen is shown until then.
 */
export function syncLandingPage(
  app: AppServices,
  viewExports: ViewExportRegistry,
  first: LandingApp | undefined,
  loaded: Promise<void>,
): HeaderActions {
  const { store, api, commands } = app;
  const headerActions: HeaderActions = {
    share: () => void loaded.then(() => store.getState().openDialog('share')),
    openMenu: (subject) => store.getState().openMenu(subject),
    openQuestions: () => void stages.openQuestions(),
    // The first screen needs its history entry before the user leaves it.
    openTools: () =>
      void loaded.then(
        () => store.getState().isLanding && commands.find(({ id }) => id === 'simple')?.run(),
      ),
    openLink: (fragment) => void loaded.then(() => app.links.open(fragment)),
  };
  /** Unregisters the current screen from `viewExports`. */
  let unregister = (): void => {};
  let wasLanding: boolean | null = null;
  const attachStage = (stage: LandingStageView): void => {
    api.setDisplayList(() => stage.displayList());
    api.setReady();
    unregister = viewExports.register({
      view: 'cluster',
      snapshot: ({ theme }) => stage.snapshot(theme),
      isReady: () => true,
      overrides: { caption: () => stage.says, marks: LANDING_LEGEND_GLYPHS },
    });
  };
  const seekProgress = new SeekProgressBanner(app.player);
  const onStageChange = (stage: LandingStageView | null): void => {
    unregister();
    if (stage) attachStage(stage);
    const isLanding = stage !== null;
    seekProgress.setEnabled(isLanding);
    // The clicked button has been unmounted, so focus the button that switches back.
    if (wasLanding !== null && wasLanding !== isLanding)
      focusWhenMounted(isLanding ? ALL_TOOLS_BUTTON_ID : 'show-simple');
    wasLanding = isLanding;
  };
  const stages = new LandingStageSwitcher(
    app,
    first?.stage ?? null,
    () => createPageShell(headerActions),
    onStageChange,
  );
  const startSync = (): void => {
    void stages.sync();
    store.subscribe(() => void stages.sync());
  };
  if (first) startSync();
  else void loaded.then(startSync);
  return headerActions;
}
