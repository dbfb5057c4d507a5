import type { AppServices } from '../../../app/app.ts';
import { pauseTemporarily } from '../../../app/run/hold-time.ts';
import { type RestOfPage, surroundingOf, TOOLS_ID } from '../../landing/header.ts';
import { SeekProgressBanner } from '../../landing/long-way.ts';
import type { ShareCard } from '../../landing/share-card.ts';
import type { FirstStage } from '../../landing/start.ts';
import type { Showing } from '../hooks/offer.ts';
import { focusWhenMounted } from './regions.ts';
import { type Stage, Stages } from './stages.ts';

/** The glyphs that the simple view draws, for the legend of an exported image. */
const MARKS = ['redo', 'ack', 'page'];

/**
 * Shows the simple stage whenever the store says so, in place of the workbench. `loaded`: links can be opened
 * and made; who came by one sees nothing else before.
 */
export function syncLandingPage(
  app: AppServices,
  showing: Showing,
  first: FirstStage | undefined,
  loaded: Promise<void>,
): RestOfPage {
  const { store, links, api, commands, questions } = app;
  let card: ShareCard | null = null;
  let stageRoot: HTMLElement | null = null;
  /** What lets time go on once the card is closed: each press of Share holds it. */
  const holds: (() => void)[] = [];
  const openCard = async (): Promise<void> => {
    // Safari lets a page copy only during the press, and not once something has been loaded.
    const copying = loaded.then(() => links.copyLink(questions.shortUrlHash()));
    const [made] = await Promise.all([import('../../landing/share-card.ts'), loaded]);
    card ??= new made.ShareCard({
      share: (tab) => {
        // The same moment, from one card to the other.
        app.player.pause();
        store.getState().openShareDialog(tab);
      },
      closed: () => {
        for (const goOn of holds.splice(0)) goOn();
      },
    });
    stageRoot?.append(card.root);
    await card.open(app.player.view(), copying);
  };
  const tools: RestOfPage = {
    share: () => {
      // The moment that is shared must not run away.
      const goOn = pauseTemporarily(app.player);
      if (links.fitsInLink()) {
        holds.push(goOn);
        // A second press closes it.
        if (card && !card.root.hidden) card.close();
        else void openCard();
      } else store.getState().openShareDialog('link');
    },
    openMenu: (subject) => store.getState().openMenu(subject),
    openQuestions: () => void stages.openQuestions(),
    openTools: () => void commands.find(({ id }) => id === 'simple')?.run(),
  };
  /** Takes the stage's picture away from those who want one elsewhere. */
  let takeBack = (): void => {};
  let wasSimple: boolean | null = null;
  const bring = (stage: Stage): void => {
    stageRoot = stage.root;
    if (card) stageRoot.append(card.root);
    api.setDisplayList(() => stage.displayList());
    api.setReady();
    takeBack = showing.show({
      view: 'cluster',
      snapshot: ({ theme }) => stage.snapshot(theme),
      isReady: () => true,
      overrides: { caption: () => stage.says, marks: MARKS },
    });
  };
  const seekProgress = new SeekProgressBanner(app.player);
  const turned = (stage: Stage | null): void => {
    takeBack();
    if (stage) bring(stage);
    const isSimple = stage !== null;
    seekProgress.show(isSimple);
    // The button that was pressed is gone: keys go on from the one that leads back.
    if (wasSimple !== null && wasSimple !== isSimple)
      focusWhenMounted(isSimple ? TOOLS_ID : 'show-simple');
    wasSimple = isSimple;
  };
  const stages = new Stages(app, first?.stage ?? null, () => surroundingOf(tools), turned);
  const keep = (): void => {
    void stages.follow();
    store.subscribe(() => void stages.follow());
  };
  if (first) keep();
  else void loaded.then(keep);
  return tools;
}
