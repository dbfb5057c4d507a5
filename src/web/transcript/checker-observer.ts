import type { InvariantObserverFactory } from '../../lessons/chapters/model/simulate-chapter.ts';
import { InvariantChecker } from '../../verify/checker.ts';

export const createCheckerObserver: InvariantObserverFactory = (world) => {
  const checker = new InvariantChecker(world);
  return {
    see: (event, now) => checker.observe(event, now),
    get violated() {
      return checker.violations.map(({ invariant }) => invariant);
    },
  };
};
