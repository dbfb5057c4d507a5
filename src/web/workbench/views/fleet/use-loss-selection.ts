import { useState } from 'react';
import { useAppState } from '../../../kit/hooks/page.ts';
import { hostLossTarget, type LossTarget } from './loss-targets.ts';

/** Tracks the storage nodes whose loss is being previewed. */
export interface LossSelection {
  /**
   * The target hovered or selected in this view, or else a node hovered or selected elsewhere on
   * the page. Its segments are outlined.
   */
  readonly active: LossTarget | null;
  hover(target: LossTarget | null): void;
  select(target: LossTarget | null): void;
  toggle(target: LossTarget): void;
}

export function useLossSelection(): LossSelection {
  const [hovered, hover] = useState<LossTarget | null>(null);
  const [selected, select] = useState<LossTarget | null>(null);
  const id = useAppState(({ hover, selection }) =>
    hover?.kind === 'node' ? hover.id : selection?.kind === 'node' ? selection.id : null,
  );
  const localTarget = hovered ?? selected;
  const toggle = (target: LossTarget): void =>
    select(selected?.name === target.name ? null : target);
  return {
    active: localTarget ?? (id === null ? null : hostLossTarget({ id })),
    hover,
    select,
    toggle,
  };
}
