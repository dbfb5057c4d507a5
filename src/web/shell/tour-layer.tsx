import { useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import type { TourBarState } from '../../app/tours/tour-controls.ts';
import { focusRegion } from '../kit/focus-region.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useFollowed } from '../kit/hooks/use-followed.ts';
import { HomeworkRow } from '../tours/homework-row.tsx';
import { ExitButton } from '../tours/presenter-bar.tsx';
import { TourBar } from '../tours/tour-bar.tsx';
import { TourLink } from '../tours/tour-link.tsx';
import { tourControlsOf } from './follow-tours.ts';
import { headlineOnScreen } from './headline.ts';
import { exitPresentation } from './presenting/presenter-layer.tsx';

/** The tour's bar, whenever a tour is open. */
export function TourLayer() {
  const state = useStore(tourControlsOf(usePage()).state);
  return state && <OpenTour state={state} />;
}

function OpenTour({ state }: { readonly state: TourBarState }) {
  const page = usePage();
  const isPresenting = useAppState(({ presenting }) => presenting);
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute('data-touring', true);
    return () => document.documentElement.removeAttribute('data-touring');
  }, []);
  return (
    <TourBar
      controls={tourControlsOf(page)}
      state={state}
      isPresenting={isPresenting}
      headline={() => headlineOnScreen(page)}
      links={page.EmbedHeader ? null : <TourLinks state={state} isPresenting={isPresenting} />}
    >
      <Homework />
    </TourBar>
  );
}

function TourLinks({
  state,
  isPresenting,
}: {
  readonly state: TourBarState;
  readonly isPresenting: boolean;
}) {
  const page = usePage();
  const { store, links, tourDraft } = page;
  const isOwnTour = useStore(tourDraft.state, () => tourDraft.equals(state.place.tour));
  const present = (): void => {
    store.getState().setPresenting(true);
    focusRegion(document.getElementById('tour'));
  };
  const leave = (): void => {
    // The bar that takes the focus may still be hidden.
    flushSync(() => links.leaveTour());
    document.getElementById('playback')?.focus();
  };
  const edit = (): void => {
    if (isOwnTour) leave();
    store.getState().openShareDialog('tour');
  };
  return (
    <>
      {isPresenting ? null : (
        <TourLink data-present="" onClick={present}>
          Present
        </TourLink>
      )}
      {isPresenting ? null : (
        <TourLink onClick={edit}>{isOwnTour ? 'Edit tour' : 'Edit a copy'}</TourLink>
      )}
      {isPresenting ? (
        <TourLink aria-haspopup="dialog" onClick={() => store.getState().openDialog('palette')}>
          Questions
        </TourLink>
      ) : null}
      <TourLink onClick={leave}>Leave tour</TourLink>
      {isPresenting ? <ExitButton exit={() => exitPresentation(page)} /> : null}
    </>
  );
}

function Homework() {
  const { store, links, questions, practice, lessons, EmbedHeader } = usePage();
  const { homework, tours } = links;
  const status = useStore(homework.state);
  const detour = useFollowed(
    [store, questions, practice, lessons.log, homework.state, tours.state],
    () => homework.detour(),
  );
  // An embed has no Share panel, so it opens the link to the answers in a new tab.
  const onShare = (): void => {
    const link = EmbedHeader && links.answersLink();
    if (link) open(link, '_blank', 'noopener');
    else store.getState().openShareDialog('answers');
  };
  return status && <HomeworkRow {...{ homework, status, detour, tours, onShare }} />;
}
