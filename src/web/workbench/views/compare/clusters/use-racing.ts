import { useLayoutEffect } from 'react';
import { hasNextPhase } from '../../../../../app/compare-view/failover-controls.ts';
import { mainAction, previousAction } from '../../../../../app/compare-view/race-controls.ts';
import type { BothClusters } from '../../../../../app/compare-view/reader.ts';
import { usePage } from '../../../../kit/hooks/page.ts';
import { useDriver } from '../../../../kit/hooks/use-driver.ts';

const isStepped = (both: BothClusters): boolean =>
  !!(both.race || both.replicas?.burst || both.failover.burst) ||
  both.isAtResult ||
  hasNextPhase(both);

/** Drives the racing mode while Compare has a race or a failover to step through. */
export function useRacing(shown: BothClusters | null, read: () => BothClusters | null): void {
  const page = usePage();
  const { director, sandbox } = page;
  const isRacing = !!shown && isStepped(shown);
  useLayoutEffect(() => {
    director.setStarted('racing', isRacing);
    return () => director.setStarted('racing', false);
  }, [director, isRacing]);
  useDriver('racing', {
    move(direction) {
      if (direction === 1 && sandbox.state.getState().screen?.offersReplay) return sandbox.start();
      // A quick second press can precede the next render.
      const both = read();
      const action = both && (direction === 1 ? mainAction : previousAction)(page.app, both);
      action?.run();
      return !!action;
    },
    continuesAnswer: (direction) => direction === 1 && !!shown && hasNextPhase(shown),
  });
}
