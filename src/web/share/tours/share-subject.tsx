/** Chooses what the Share panel links to: this moment, the open tour, the answers to it, or the user's draft. */
import { useEffect, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { toTour } from '../../../app/tours/tour-draft.ts';
import type { LinkSync } from '../../../app/url/link-sync.ts';
import { serializeTourFile } from '../../../scenario/files/tour-file.ts';
import { MAX_SHAREABLE_LINK_LENGTH } from '../../../scenario/links/link.ts';
import { PACKED_TALK, TALK_BODY } from '../../../scenario/tours/talk.ts';
import { findLimitProblem, type Tour } from '../../../scenario/tours/tour.ts';
import { formatTourFragment, packTour } from '../../../scenario/tours/tour-link.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { downloadText, exportFileName } from '../export/download.ts';
import { captureMoment } from './moments.ts';
import styles from './tour.module.css';

const LABELS = {
  moment: 'This moment',
  answers: 'My answers',
  open: 'This tour',
  draft: 'Your tour',
} as const;
type Subject = keyof typeof LABELS;

const TOO_LONG_MESSAGE =
  'This tour is too long for a link. Save it as a file, which opens when it is dropped on Redoscope.';

export interface SharedTour {
  readonly tour: Tour;
  readonly link: Result<string>;
}

function createTourLink(tour: Tour, links: LinkSync): Result<string> {
  const problem = findLimitProblem(tour);
  if (problem) return err(problem);
  const packed = packTour(tour);
  const body = packed === PACKED_TALK ? TALK_BODY : packed;
  const link = body && links.linkTo(formatTourFragment({ body, index: 0 }));
  return link && link.length <= MAX_SHAREABLE_LINK_LENGTH ? ok(link) : err(TOO_LONG_MESSAGE);
}

export function downloadTour(tour: Tour): void {
  const name = `${exportFileName('tour', tour.title)}.json`;
  downloadText(name, serializeTourFile(toTour(tour)), 'application/json');
}

/** Only a link can hold answers, so the other tabs do not offer them. */
export function useShareSubject(offersAnswers: boolean) {
  const page = usePage();
  const { tourDraft, links, store } = page;
  const open = useStore(links.tours.state);
  const draft = useStore(tourDraft.state, (state) => state.draft);
  const homework = useStore(links.homework.state);
  const hasAnswers = !homework?.isSubmission && homework?.problems.some(({ answer }) => answer);
  const tours = {
    moment: undefined,
    answers: offersAnswers && hasAnswers ? open?.tour : undefined,
    open: open && !tourDraft.equals(open.tour) ? open.tour : undefined,
    draft: draft.moments.length > 0 ? draft : undefined,
  };
  const openSubject = tours.open ? 'open' : 'draft';
  const [chosen, choose] = useState((): Subject => {
    const { shareTab } = store.getState();
    const showsTour = open && (open.phase !== 'exploring' || links.homework.problemOnScreen());
    if (shareTab === 'answers' || (showsTour && tours.answers && shareTab === 'link'))
      return 'answers';
    if (showsTour) return openSubject;
    // An old draft must not take the place of the link that the user came for.
    const isEditing = draft.moments.at(-1)?.link === captureMoment(page.app).link;
    return isEditing || shareTab === 'tour' ? 'draft' : 'moment';
  });
  useEffect(() => tourDraft.state.subscribe(() => choose('draft')), [tourDraft]);
  const tour = tours[chosen];
  const shared = useMemo(() => tour && { tour, link: createTourLink(tour, links) }, [tour, links]);
  const offered = (['answers', 'open', 'draft'] as const).filter((each) => tours[each]);
  const selected: Subject = tours[chosen] ? chosen : 'moment';
  return { shared, othersTour: tours.open, offered, selected, choose };
}

export function SubjectChoice({ offered, selected, choose }: ReturnType<typeof useShareSubject>) {
  // The tabs stay mounted together, so each needs a radio group of its own.
  const name = useId();
  if (offered.length === 0) return null;
  return (
    <div role="radiogroup" aria-label="Share" className={styles['subjects']}>
      {(['moment', ...offered] as const).map((subject) => (
        <label key={subject}>
          <input
            type="radio"
            name={name}
            checked={subject === selected}
            onChange={() => choose(subject)}
          />
          {LABELS[subject]}
        </label>
      ))}
    </div>
  );
}
