import { RotateCcw, StepBack } from 'lucide-react';
import type { EngineFault } from '../../app/store/app-store.ts';
import { listScreenUserData } from '../../app/user-data/route-user-data.ts';
import { Button } from '../kit/button.tsx';
import { CopyTextButton } from '../kit/copy-details.tsx';
import { usePage } from '../kit/hooks/page.ts';
import styles from './live-regions.module.css';

const LINK_LEFT_OUT_TEXT = 'The link is left out, because it holds your data. Share has it.';

interface EngineFaultCardProps {
  readonly fault: EngineFault;
}

/**
 * Shown when the engine hits an internal error: the message, a report to copy, and buttons to step
 * back or reset the run.
 */
export function EngineFaultCard({ fault }: EngineFaultCardProps) {
  const { player, director, links, questions } = usePage().app;
  const isPrivate = listScreenUserData({ links, questions }).length > 0;
  const link = isPrivate ? LINK_LEFT_OUT_TEXT : links.currentLink();
  const report = `${fault.message}\n${link}\nState hash ${player.hash()}\n${fault.details}`;
  const reset = (): void => {
    const { scenario, seed } = player.run();
    player.open({ scenario, seed, interventions: [] });
  };
  return (
    <>
      <p>{fault.message}</p>
      <div className={styles['actions']}>
        <CopyTextButton label="Copy report" text={report} />
        <Button icon={StepBack} onClick={() => director.step('event', -1)}>
          Step back
        </Button>
        <Button icon={RotateCcw} onClick={reset}>
          Reset
        </Button>
      </div>
    </>
  );
}
