import { hasSteps } from '../../../../app/stepper/steppable.ts';
import type { SqlHistoryEntry } from '../../../../app/store/app-store.ts';
import type { Intervention } from '../../../../sim/aurora/intervention.ts';
import { usePage } from '../../../kit/hooks/page.ts';
import { LinkButton } from '../../../kit/link-button.tsx';
import { useIsHeldUp } from './statement-wait.tsx';

interface StepButtonProps {
  readonly entry: SqlHistoryEntry;
  readonly intervention: Intervention;
}

/** Opens a typed statement in the stepper. */
export function StepButton({ entry, intervention }: StepButtonProps) {
  const { stepThrough } = usePage();
  const { act } = intervention;
  const isHeldUp = useIsHeldUp(act.op === 'sql' ? act.session : 0);
  const isShown = (entry.outcome.kind !== 'waiting' || isHeldUp) && hasSteps(act);
  if (!isShown) return null;
  return (
    <LinkButton id={`step-through-${entry.id}`} onClick={() => void stepThrough(intervention)}>
      Step through it
    </LinkButton>
  );
}
