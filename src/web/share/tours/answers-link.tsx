import { useStore } from 'zustand';
import { fragmentOf } from '../../../app/url/fragment.ts';
import { formatCount } from '../../../text/format.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { LinkActions } from '../link-actions.tsx';
import { TourUserData } from '../user-data.tsx';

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
