import { RotateCcw, Share2, StepBack } from 'lucide-react';
import type { EngineFault } from '../../app/store/app-store.ts';
import { listScreenUserData } from '../../app/user-data/route-user-data.ts';
import { Button } from '../kit/button.tsx';
import { CopyTextButton } from '../kit/copy-details.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './live-regions.module.css';

const LINK_LEFT_OUT_TEXT = 'The link is left out, because it holds your data. Share has it.';

/** Shown while the run has stopped at one of its limits, or at an internal error of the engine. */
export function FaultCard({ fault }: { readonly fault: EngineFault }) {
  const { player, director, links, questions, store } = usePage().app;
  const report = (): string => {
    const isPrivate = listScreenUserData({ links, questions }).length > 0;
    const link = isPrivate ? LINK_LEFT_OUT_TEXT : links.currentLink();
    return `${fault.message}\n${link}\nState hash ${player.hash()}\n${fault.details}`;
  };
  const reset = (): void => {
    const { scenario, seed } = player.run();
    player.open({ scenario, seed, interventions: [] });
  };
  return (
    <>
      <p>{fault.message}</p>
      <div className={styles['actions']}>
        {fault.isLimit ? (
          <Button icon={Share2} onClick={() => store.getState().openDialog('share')}>
            Save the run…
          </Button>
        ) : (
          <CopyTextButton label="Copy report" text={report()} />
        )}
        <Button icon={StepBack} onClick={() => director.step('event', -1)}>
          Step back
        </Button>
        {fault.isLimit ? null : (
          <Button icon={RotateCcw} onClick={reset}>
            Reset
          </Button>
        )}
      </div>
    </>
  );
}
