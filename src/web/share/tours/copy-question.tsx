import { useStore } from 'zustand';
import type { Tour } from '../../../scenario/tours/tour.ts';
import { formatCount } from '../../../text/format.ts';
import { Button } from '../../kit/button.tsx';
import { usePage } from '../../kit/hooks/page.ts';
import styles from '../share.module.css';

/** Asks before someone else's tour becomes the user's draft. */
export function CopyQuestion({ tour }: { readonly tour: Tour }) {
  const { tourDraft, links, store } = usePage();
  const count = useStore(tourDraft.state, ({ draft }) => draft.moments.length);
  const copy = (): void => {
    tourDraft.replace(tour);
    links.leaveTour();
  };
  return (
    <div role="group" aria-labelledby="copy-question">
      <p id="copy-question">
        {count > 0
          ? `Replace your own draft of ${formatCount(count, 'moment')} with a copy of this tour?`
          : 'Copy this tour to your own draft? The original link stays as it is.'}
      </p>
      <div className={styles['actions']}>
        <Button kind="primary" onClick={copy}>
          {count > 0 ? 'Replace my draft' : 'Copy and edit'}
        </Button>
        <Button autoFocus onClick={() => store.getState().openDialog(null)}>
          {count > 0 ? 'Keep my draft' : 'Cancel'}
        </Button>
      </div>
    </div>
  );
}
