import { useState } from 'react';
import { useApp } from '../../hooks/page.ts';
import { hostTarget, type LossTarget } from './targets.ts';

/** The nodes whose loss is considered. */
export interface Target {
  /** Those pointed at or chosen in this view, else a node that is so anywhere on the page: their copies are outlined. */
  readonly shown: LossTarget | null;
  point(target: LossTarget | null): void;
  choose(target: LossTarget | null): void;
  toggle(target: LossTarget): void;
}

export function useTarget(): Target {
  const [pointed, point] = useState<LossTarget | null>(null);
  const [selected, choose] = useState<LossTarget | null>(null);
  const id = useApp(({ hover, selection }) =>
    hover?.kind === 'node' ? hover.id : selection?.kind === 'node' ? selection.id : null,
  );
  const localTarget = pointed ?? selected;
  const toggle = (target: LossTarget): void =>
    choose(selected?.name === target.name ? null : target);
  return {
    shown: localTarget ?? (id === null ? null : hostTarget({ id })),
    point,
    choose,
    toggle,
  };
}
