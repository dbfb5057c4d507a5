import type { AppServices } from '../../../app/app.ts';
import { pauseTemporarily } from '../../../app/run/pause-temporarily.ts';
import { ALL_TOOLS_BUTTON_ID, createPageShell, type HeaderActions } from '../../landing/header.ts';
import { SeekProgressBanner } from '../../landing/seek-progress-banner.ts';
import type { ShareCard } from '../../landing/share-card.ts';
import type { LandingApp } from '../../landing/start.ts';
import type { ViewExportRegistry } from '../hooks/view-export.ts';
import { focusWhenMounted } from './regions.ts';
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
  const { store, links, api, commands, questions } = app;
  let card: ShareCard | null = null;
  let stageRoot: HTMLElement | null = null;
  /** Callbacks that resume playback when the share card closes. Each click on Share adds one. */
  const resumeCallbacks: (() => void)[] = [];
  const openCard = async (): Promise<void> => {
    // Start the copy before awaiting the import. Safari allows clipboard writes only during the
    // click.
    const copying = loaded.then(() => links.copyLink(questions.shortUrlHash()));
    const [cardModule] = await Promise.all([import('../../landing/share-card.ts'), loaded]);
    card ??= new cardModule.ShareCard({
      openShareDialog: (tab) => {
        // Stay paused, so that the Share dialog shares the same moment as the card.
        app.player.pause();
        store.getState().openShareDialog(tab);
      },
      onClose: () => {
        for (const resume of resumeCallbacks.splice(0)) resume();
      },
    });
    stageRoot?.append(card.root);
    await card.open(app.player.view(), copying);
  };
  const headerActions: HeaderActions = {
    share: () => {
      // Pause so that the moment being shared stays fixed.
      const resume = pauseTemporarily(app.player);
      if (links.fitsInLink()) {
        resumeCallbacks.push(resume);
        // A second click closes the card.
        if (card && !card.root.hidden) card.close();
        else void openCard();
      } else store.getState().openShareDialog('link');
    },
    openMenu: (subject) => store.getState().openMenu(subject),
    openQuestions: () => void stages.openQuestions(),
    openTools: () => void commands.find(({ id }) => id === 'simple')?.run(),
  };
  /** Unregisters the current screen from `viewExports`. */
  let unregister = (): void => {};
  let wasLanding: boolean | null = null;
  const attachStage = (stage: LandingStageView): void => {
    stageRoot = stage.root;
    if (card) stageRoot.append(card.root);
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
