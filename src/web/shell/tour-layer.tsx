import { useLayoutEffect } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import type { Screen } from '../../app/store/navigation/screen.ts';
import type { TourBarState } from '../../app/tours/tour-controls.ts';
import { focusRegion } from '../kit/focus-region.ts';
import { type PageServices, useAppState, usePage } from '../kit/hooks/page.ts';
import { useFollowed } from '../kit/hooks/use-followed.ts';
import { AskedClaim } from '../screen/asked-claim.tsx';
import { HomeworkRow } from '../tours/homework-row.tsx';
import { ExitButton } from '../tours/presenter-bar.tsx';
import tourStyles from '../tours/tour-bar.module.css';
import { type QuoteRole, TourBar } from '../tours/tour-bar.tsx';
import { TourLink } from '../tours/tour-link.tsx';
import { tourControlsOf } from './follow-tours.ts';
import { headlineOnScreen } from './headline.ts';
import { exitPresentation } from './presenting/presenter-layer.tsx';

/** The tour's bar, whenever a tour is open. */
export function TourLayer() {
  const state = useStore(tourControlsOf(usePage()).state);
  return state && <OpenTour state={state} />;
}

/** Present reduces these screens to a picture and a headline. The others keep their problem's text. */
const WALL_SCREENS: readonly Screen['kind'][] = ['first', 'workbench', 'question', 'chapter'];

/** The wall has one caption, so the author's gives way to a lesson's question, and to its steps. */
function quoteRoleOf({ store, lessons }: PageServices, state: TourBarState): QuoteRole {
  const { presenting, screen, course } = store.getState();
  if (state.isOnDetour) return 'none';
  if (!presenting || state.replacesControls || course !== null) return 'caption';
  if (state.place.phase === 'exploring') return 'none';
  return WALL_SCREENS.includes(screen.kind) && lessons.progress() !== 'asking' ? 'caption' : 'note';
}

function OpenTour({ state }: { readonly state: TourBarState }) {
  const page = usePage();
  const isPresenting = useAppState(({ presenting }) => presenting);
  const { store, questions, player } = page;
  const { quoteRole, isPending } = useFollowed([store, questions, player], () => ({
    quoteRole: quoteRoleOf(page, state),
    isPending: state.replacesControls && questions.caption()?.isPending === true,
  }));
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute('data-touring', true);
    return () => document.documentElement.removeAttribute('data-touring');
  }, []);
  return (
    <TourBar
      controls={tourControlsOf(page)}
      state={state}
      isPresenting={isPresenting}
      quoteRole={quoteRole}
      isPending={isPending}
      headline={() => headlineOnScreen(page)}
      links={page.EmbedHeader ? null : <TourLinks state={state} />}
    >
      {isPresenting && state.isOnDetour ? <AskedClaim className={tourStyles['claim']} /> : null}
      <Homework />
    </TourBar>
  );
}

function TourLinks({ state }: { readonly state: TourBarState }) {
  const page = usePage();
  const isPresenting = useAppState(({ presenting }) => presenting);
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
      {isPresenting ? (
        <TourLink aria-haspopup="dialog" onClick={() => store.getState().openDialog('palette')}>
          Questions
        </TourLink>
      ) : (
        <>
          <TourLink data-present="" onClick={present}>
            Present
          </TourLink>
          <TourLink onClick={edit}>{isOwnTour ? 'Edit tour' : 'Edit a copy'}</TourLink>
        </>
      )}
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
