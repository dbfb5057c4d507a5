import { useEffect } from 'react';
import { belongsToControl } from '../../../../../app/browser/key-owner.ts';
import { hasNextPhase } from '../../../../../app/compare-view/failover-controls.ts';
import { mainAction, previousAction } from '../../../../../app/compare-view/race-controls.ts';
import type { BothClusters } from '../../../../../app/compare-view/reader.ts';
import { canScroll } from '../../../../../graphics/host/can-scroll.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { hasBrowserModifier } from '../../../../kit/modifiers.ts';

const ACTIONS = new Map<string, typeof mainAction | typeof previousAction>([
  ['PageDown', mainAction],
  ['PageUp', previousAction],
]);
const KEY_OWNERS = '[role=dialog], [role=menu], [data-own-keys], input, textarea';

const isTaken = (event: KeyboardEvent): boolean =>
  event.defaultPrevented ||
  event.shiftKey ||
  hasBrowserModifier(event) ||
  belongsToControl(event) ||
  canScroll(event.key) ||
  (event.target instanceof Element && !!event.target.closest(KEY_OWNERS));

const isStepped = (both: BothClusters): boolean =>
  !!(both.race || both.replicas?.burst || both.failover.burst) ||
  both.isAtResult ||
  hasNextPhase(both);

/** Page Down and Page Up step through a race or a failover, unless the focused element has used the key. */
export function useRaceKeys(read: () => BothClusters | null): void {
  const page = usePage();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const actionOf = ACTIONS.get(event.key);
      if (!actionOf || isTaken(event) || page.playing.stepper.replay) return;
      const both = read();
      if (!both || !isStepped(both)) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) actionOf(page, both)?.run();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  });
}
