import { Presentation } from 'lucide-react';
import { flushSync } from 'react-dom';
import { canPresent } from '../../app/store/navigation/screen.ts';
import { toTour } from '../../app/tours/tour-draft.ts';
import { Button } from '../kit/button.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import styles from './share.module.css';
import type { SharedTour } from './tours/share-subject.tsx';

/** Presents the shared tour, or else the screen. */
export function PresentButton({ shared }: { readonly shared: SharedTour | undefined }) {
  const { links, store, tourDraft } = usePage();
  const isPresentable = useAppState((state) => canPresent(state.screen));
  const open = links.tours.state.getState()?.tour;
  if (!shared && !isPresentable && !open) return null;
  const present = (): void => {
    const { openDialog, setPresenting, toast } = store.getState();
    // A tour that is already open continues from its current moment.
    const isOpen = !shared || (open && (shared.tour === open || tourDraft.equals(open)));
    const opened = isOpen ? null : links.openTour(toTour(shared.tour));
    if (opened?.ok === false) return void toast(opened.problem, { tone: 'problem' });
    flushSync(() => openDialog(null));
    setPresenting(true);
    // Otherwise the focus returns to Share, where a remote's first key would draw a ring.
    document.getElementById('tour')?.focus();
  };
  return (
    <Button
      className={styles['present']}
      icon={Presentation}
      title="Large text, and keys for a remote"
      onClick={present}
    >
      Present
    </Button>
  );
}
