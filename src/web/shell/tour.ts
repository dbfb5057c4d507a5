import { lessonTakesForward, stepLesson } from '../../app/lessons/tour-steps.ts';
import { canPresent } from '../../app/store/navigation/screen.ts';
import { isPictureOnly } from '../../app/url/tour-route.ts';
import { setText } from '../../graphics/host/dom.ts';
import { focusRegion } from '../frame/focus-region.ts';
import { createHomeworkRow } from '../tours/homework-row.ts';
import {
  createExitButton,
  createPresentButton,
  createPresenterBar,
} from '../tours/presenter-bar.ts';
import { createTourLink, TourBar } from '../tours/tour-bar.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';
import { headlineOnScreen } from './headline.ts';
import type { ShellServices } from './services.ts';

/** Shows the tour bar whenever a tour is open, and the presenter's bar for a lesson outside one. */
export function followTours(page: ShellServices): void {
  const { store, links, tourDraft } = page;
  listenForTourKeys(
    links.tours,
    () => (page.createEmbedHeader ? 'embed' : store.getState().presenting ? 'presenting' : 'page'),
    (direction) => stepLesson(page, direction),
  );
  addEventListener('storage', tourDraft.reload);
  addEventListener('storage', links.homework.refresh);
  followPresentation(page);
  const unsubscribe = links.tours.state.subscribe(() => {
    unsubscribe();
    mountTourBar(page);
  });
}

function exitPresentation({ store }: ShellServices): void {
  store.getState().setPresenting(false);
  // The button that had the focus is gone.
  focusRegion(document.querySelector<HTMLElement>('#tour, #stage'));
}

function followPresentation(page: ShellServices): void {
  const { store, links, lessons } = page;
  const bar = createPresenterBar(
    (direction) => void lessons.move(direction),
    () => exitPresentation(page),
  );
  const render = (): void => {
    const { presenting, screen } = store.getState();
    const isShown = presenting && canPresent(screen) && !links.tours.state.getState();
    if (isShown === bar.isConnected) return;
    if (isShown) document.body.append(bar);
    else bar.remove();
    document.documentElement.toggleAttribute('data-has-presenter-bar', isShown);
  };
  for (const source of [store, links.tours.state]) source.subscribe(render);
  render();
}

/** An embed has no Share panel, so it opens the link to the answers in a new tab. */
function shareAnswers({ store, links, createEmbedHeader }: ShellServices): void {
  const link = createEmbedHeader && links.answersLink();
  if (link) open(link, '_blank', 'noopener');
  else store.getState().openShareDialog('answers');
}

function mountTourBar(page: ShellServices): void {
  const { store, links, tourDraft, player, questions, practice, sandboxPage } = page;
  const { tours, homework } = links;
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
  let isAtPicture = false;
  const checkPicture = (): void => {
    const state = tours.state.getState();
    isAtPicture = !!state && state.phase !== 'exploring' && isPictureOnly(state);
  };
  checkPicture();
  tours.state.subscribe(checkPicture);
  // On a phone, the reader has scrolled past one problem's logs to answer it.
  tours.state.subscribe((state, before) => {
    const scroller = document.querySelector('[data-asks-logs]');
    if (scroller && state?.index !== before?.index) scroller.scrollTop = 0;
  });
  const showsSandbox = (): boolean => {
    const { screen, course } = store.getState();
    if (course !== null) return false;
    if (screen.kind === 'question') return isAtPicture;
    return screen.kind === 'first' && !questions.question;
  };
  const present = createPresentButton(() => {
    store.getState().setPresenting(true);
    focusRegion(bar.root);
  });
  const close = createTourLink('Leave tour', leave);
  const exit = createExitButton(() => exitPresentation(page));
  // Presentation mode hides a lesson's own buttons, so the bar's then act like a remote's.
  const isPresenting = (): boolean => store.getState().presenting;
  const hasLessonStep = (): boolean => isPresenting() && lessonTakesForward(page);
  const showsAnswer = (): boolean => homework.problemOnScreen() !== undefined;
  const homeworkRow = createHomeworkRow(homework, tours, () => shareAnswers(page));
  const bar = new TourBar({
    tours,
    player,
    links: page.createEmbedHeader ? [] : [present, edit, close, exit],
    footer: homeworkRow.root,
    headline: () => headlineOnScreen(page),
    showsSandbox,
    showsAnswer,
    hasLessonStep,
    stepLesson: (direction) => isPresenting() && stepLesson(page, direction),
    setControlsHidden: (isHidden) => {
      sandboxPage().setControlsHidden(isHidden);
      tours.replacesControls.setState(isHidden);
    },
  });
  const inputs = () =>
    [showsSandbox(), isPresenting(), hasLessonStep(), showsAnswer(), homework.detour()].join();
  let rendered = '';
  const render = (): void => {
    rendered = inputs();
    setText(edit, isOwnTour() ? 'Edit tour' : 'Edit a copy');
    present.hidden = isPresenting();
    edit.hidden = isPresenting();
    exit.hidden = !isPresenting();
    bar.root.toggleAttribute('data-presenting', isPresenting());
    document.documentElement.toggleAttribute('data-touring', tours.state.getState() !== null);
    homeworkRow.render();
    bar.render();
  };
  // Rendering measures the bar, which is too slow for every change of the store.
  const renderIfChanged = (): void => {
    if (inputs() !== rendered) render();
  };
  for (const source of [store, questions, practice, page.lessons.log])
    source.subscribe(renderIfChanged);
  for (const source of [tours.state, tourDraft.state, homework.state]) source.subscribe(render);
  renderIfChanged();
}
