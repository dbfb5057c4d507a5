import type { Trial } from '../sim/aurora/integration/trial.testkit.ts';
import { Checker } from './checker.ts';

/** Holds a trial to every invariant after each event: the first that is broken ends the test. */
export function checked(trial: Trial): Checker {
  const checker = new Checker(trial.kernel);
  trial.watch((event) => {
    checker.see(event, trial.kernel);
    const [broken] = checker.violations;
    if (broken !== undefined) throw new Error(`${broken.invariant}: ${broken.says}`);
  });
  return checker;
}
