import type { InvariantObserverFactory } from '../../lessons/steps/simulate-chapter.ts';
import { InvariantChecker } from '../../verify/checker.ts';

/** The checker as an onlooker: it finds what a step that breaks a rule waits for. */
export const createCheckerObserver: InvariantObserverFactory = (world) => {
  const checker = new InvariantChecker(world);
  return {
    see: (event, now) => checker.observe(event, now),
    get violated() {
      return checker.violations.map(({ invariant }) => invariant);
    },
  };
};
