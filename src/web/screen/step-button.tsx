import { useEffect, useRef } from 'react';
import { hasSteps } from '../../app/stepping/steppable.ts';
import type { SqlHistoryEntry } from '../../app/store/app-store.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { usePage } from '../kit/hooks/page.ts';
import { LinkButton } from './link-button.tsx';
import { useIsHeldUp } from './statement-wait.tsx';

/** The entry whose button takes the focus when the user returns from the stepper. */
let steppedEntry: number | null = null;

interface StepButtonProps {
  readonly entry: SqlHistoryEntry;
  readonly intervention: Intervention;
}

/** Opens a typed statement in the stepper. */
export function StepButton({ entry, intervention }: StepButtonProps) {
  const { stepThrough } = usePage();
  const button = useRef<HTMLButtonElement>(null);
  const { act } = intervention;
  const isHeldUp = useIsHeldUp(act.op === 'sql' ? act.session : 0);
  const isShown = (entry.outcome.kind !== 'waiting' || isHeldUp) && hasSteps(act);
  useEffect(() => {
    if (!isShown || steppedEntry !== entry.id) return;
    steppedEntry = null;
    button.current?.focus();
  }, [entry.id, isShown]);
  if (!isShown) return null;
  const onClick = (): void => {
    steppedEntry = entry.id;
    void stepThrough(intervention);
  };
  return (
    <LinkButton ref={button} onClick={onClick}>
      Step through it
    </LinkButton>
  );
}
