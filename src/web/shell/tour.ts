import { stepLesson } from '../../app/lessons/tour-steps.ts';
import { setText } from '../../graphics/host/dom.ts';
import type { PageServices } from '../kit/hooks/page.ts';
import { createTourLink, TourBar } from '../tours/tour-bar.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';

/** Shows the tour bar whenever a tour is open. */
export function followTours(page: PageServices): void {
  const { store, links, tourDraft } = page;
  listenForTourKeys(
    links.tours,
    () => (store.getState().presenting ? 'hall' : 'page'),
    (direction) => stepLesson(links.tours, page.lessons, direction),
  );
  addEventListener('storage', tourDraft.reload);
  const unsubscribe = links.tours.state.subscribe(() => {
    unsubscribe();
    mountTourBar(page);
  });
}

function mountTourBar(page: PageServices): void {
  const { store, links, tourDraft, player, questions, landingPage } = page;
  const { tours } = links;
  const isOwnTour = (): boolean => {
    const state = tours.state.getState();
    return state !== null && tourDraft.equals(state.tour);
  };
  const leave = (): void => {
    links.leaveTour();
    document.getElementById('playback')?.focus();
  };
  const edit = createTourLink('', () => {
    if (isOwnTour()) leave();
    store.getState().openShareDialog('tour');
  });
  const showsSmallPlayer = (): boolean => {
    const { screen, course } = store.getState();
    if (course !== null) return false;
    return screen.kind === 'first' && !questions.question;
  };
  const bar = new TourBar({
    tours,
    player,
    links: [edit, createTourLink('Leave tour', leave)],
    showsSmallPlayer,
    setControlsHidden: (isHidden) => landingPage().setControlsHidden(isHidden),
  });
  const render = (): void => {
    setText(edit, isOwnTour() ? 'Edit tour' : 'Edit a copy');
    bar.root.toggleAttribute('data-presenting', store.getState().presenting);
    document.documentElement.toggleAttribute('data-touring', tours.state.getState() !== null);
    bar.render();
  };
  let rendered = '';
  // Rendering measures the bar, which is too slow for every change of the store.
  const renderIfChanged = (): void => {
    const inputs = `${showsSmallPlayer()} ${store.getState().presenting}`;
    if (inputs !== rendered) render();
    rendered = inputs;
  };
  for (const source of [store, questions]) source.subscribe(renderIfChanged);
  for (const source of [tours.state, tourDraft.state]) source.subscribe(render);
  renderIfChanged();
}
