import { Download } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import type { AppServices } from '../../app/app.ts';
import { fragmentOf } from '../../app/url/fragment.ts';
import { isPartialLink, rateLinkLength } from '../../scenario/links/link.ts';
import { findLimitProblem } from '../../scenario/tours/tour.ts';
import { formatCount } from '../../text/format.ts';
import { Button } from '../kit/button.tsx';
import { usePage, useRunSummary } from '../kit/hooks/page.ts';
import { isPanelOpening, LinkActions } from './link-actions.tsx';
import { defaultLinkStart, describeLink, type LinkStart } from './link-description.ts';
import { type LinkExtras, LinkOptions } from './link-options.tsx';
import { downloadRunFile } from './run-file.ts';
import styles from './share.module.css';
import { downloadTour, type SharedTour } from './tours/share-subject.tsx';
import { LinkUserData, RunUserData, TourUserData } from './user-data.tsx';

function buildLink(
  { links, questions }: AppServices,
  start: LinkStart,
  { title, ...include }: LinkExtras,
): string {
  if (start !== 'screen') return links.currentLink({ title: title.trim(), start, include });
  return links.currentLink().replace(/#.*/s, (hash) => questions.shortUrlHash() ?? hash);
}

export interface ShareLinkTabProps {
  /** True once the user has asked for more options. */
  readonly isExpanded: boolean;
  onExpand(): void;
  /** The tour to share instead of this moment. */
  readonly shared: SharedTour | undefined;
}

/** The link and its options. The link encodes the entire run, so nothing is stored on a server. */
export function ShareLinkTab({ isExpanded, onExpand, shared }: ShareLinkTabProps) {
  const page = usePage();
  // A step or a seek can end after the panel opens, and the link must follow it.
  useRunSummary((summary) => summary.position);
  const [chosenStart, setStart] = useState<LinkStart | null>(null);
  const start = chosenStart ?? defaultLinkStart(page.app);
  const [extras, setExtras] = useState<LinkExtras>({
    title: page.store.getState().linkTitle,
    view: true,
    rate: true,
    theme: false,
  });
  const link = buildLink(page.app, start, extras);
  const moreOptions = isExpanded ? null : (
    <Button kind="quiet" className={styles['more']} onClick={onExpand}>
      More options
    </Button>
  );
  if (shared) return <TourLink {...shared}>{moreOptions}</TourLink>;
  if (isPartialLink(link)) return <LinkTooLargeNotice>{moreOptions}</LinkTooLargeNotice>;
  return (
    <LinkActions
      link={link}
      subject="screen"
      title={extras.title.trim()}
      description={describeLink(page.app, start)}
      includes={<LinkUserData link={link} />}
      isShort={start === 'screen'}
      moreButtons={moreOptions}
    >
      {isExpanded ? (
        <LinkOptions {...{ link, start, extras }} onStartChange={setStart} onChange={setExtras} />
      ) : null}
    </LinkActions>
  );
}

/** Offers a file download for a run that is too large for a link. */
export function LinkTooLargeNotice({ children }: { readonly children?: ReactNode }) {
  const page = usePage();
  return (
    <>
      <p className={styles['description']}>
        This run is too large for a link. Save it as a file, then drop the file on Redoscope to open
        it.
      </p>
      <RunUserData />
      <div className={styles['actions']}>
        <Button
          kind="primary"
          autoFocus={isPanelOpening()}
          onClick={() => downloadRunFile(page.app, page.player.destination())}
        >
          Save this run as a file
        </Button>
        {children}
      </div>
    </>
  );
}

/** A tour's link, or the reason that it has none. A tour within the limits can always be saved. */
function TourLink({ tour, link, children }: SharedTour & { readonly children: ReactNode }) {
  const buttons = (
    <>
      {children}
      <Button
        disabled={findLimitProblem(tour) !== undefined}
        icon={Download}
        onClick={() => downloadTour(tour)}
      >
        Save as a file
      </Button>
    </>
  );
  if (!link.ok)
    return (
      <>
        <p role="alert">{link.problem}</p>
        <TourUserData tour={tour} />
        <div className={styles['actions']}>{buttons}</div>
      </>
    );
  const { advice } = rateLinkLength(link.value);
  const description = `This link opens a tour of ${formatCount(tour.moments.length, 'moment')}. ${advice}`;
  return (
    <LinkActions
      link={link.value}
      subject={{ tour }}
      title={tour.title}
      description={description}
      includes={<TourUserData tour={tour} />}
      moreButtons={buttons}
    />
  );
}

/** The one link that hands in all of a tour's answers. */
export function AnswersLink() {
  const { links } = usePage();
  const status = useStore(links.homework.state);
  const link = links.answersLink();
  const tour = useStore(links.tours.state)?.tour;
  if (!status || !link || !tour) return null;
  const { sheet, problems } = status;
  const count = `${Object.keys(sheet.answers).length} of ${formatCount(problems.length, 'problem')}`;
  const seed = sheet.seed === null ? '' : ` It includes your seed, “${sheet.seed}”.`;
  return (
    <LinkActions
      link={link}
      subject={{ link: fragmentOf(link) }}
      title="My answers"
      description={`This link opens your answers to ${count}, and checks them again.${seed}`}
      includes={<TourUserData tour={tour} />}
      moreButtons={null}
    />
  );
}
