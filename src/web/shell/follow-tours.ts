import { staysAtMoment } from '../../app/lessons/tour-steps.ts';
import { TourControls } from '../../app/tours/tour-controls.ts';
import type { TourState } from '../../app/tours/tour-player.ts';
import { isPictureOnly } from '../../app/url/tour-route.ts';
import { memoize } from '../../base/memoize.ts';
import type { PageServices } from '../kit/hooks/page.ts';
import { listenForTourKeys } from '../tours/tour-keys.ts';

const isAtPicture = memoize(
  (state: TourState) => state.phase !== 'exploring' && isPictureOnly(state),
);

export const tourControlsOf = memoize((page: PageServices): TourControls => {
  const { store, links, questions, practice, lessons } = page;
  const { tours, homework } = links;
  // Presentation mode hides a lesson's own buttons, so the bar's then act like a remote's.
  const isPresenting = (): boolean => store.getState().presenting;
  const controls = new TourControls(tours, page.director, {
    showsSandbox() {
      const [{ screen, course }, state] = [store.getState(), tours.state.getState()];
      if (course !== null) return false;
      if (screen.kind === 'question') return !!state && isAtPicture(state);
      return screen.kind === 'first' && !questions.question;
    },
    showsAnswer: () => homework.problemOnScreen() !== undefined,
    hasLessonStep: () => isPresenting() && staysAtMoment(page),
    isRemote: isPresenting,
  });
  for (const source of [store, questions, practice, lessons.log, homework.state])
    source.subscribe(controls.refresh);
  return controls;
});

/** Connects the tours to the keys, the browser's storage and the sandbox. */
export function followTours(page: PageServices): void {
  const { store, links, tourDraft, sandbox } = page;
  const { tours } = links;
  listenForTourKeys(
    tours,
    () => (page.EmbedHeader ? 'embed' : store.getState().presenting ? 'presenting' : 'page'),
    page.director.remote,
  );
  addEventListener('storage', tourDraft.reload);
  addEventListener('storage', links.homework.refresh);
  tours.replacesControls.subscribe(sandbox.setInTour);
  tourControlsOf(page).refresh();
  // On a phone, the reader has scrolled past one problem's logs to answer it.
  tours.state.subscribe((state, before) => {
    const scroller = document.querySelector('[data-asks-logs]');
    if (scroller && state?.index !== before?.index) scroller.scrollTop = 0;
  });
}
