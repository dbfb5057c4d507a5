import { Share2, StepBack } from 'lucide-react';
import { Button } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './live-regions.module.css';

/** Shown while the run is paused at one of its limits. */
export function RunLimitCard({ message }: { readonly message: string }) {
  const { director, store } = usePage();
  return (
    <>
      <p>{message}</p>
      <div className={styles['actions']}>
        <Button icon={Share2} onClick={() => store.getState().openDialog('share')}>
          Save the run…
        </Button>
        <Button icon={StepBack} onClick={() => director.step('event', -1)}>
          Step back
        </Button>
      </div>
    </>
  );
}
