import type { TestCluster } from '../sim/aurora/integration/trial.testkit.ts';
import { Checker } from './checker.ts';

/** Holds a trial to every invariant after each event: the first that is broken ends the test. */
export function attachChecker(cluster: TestCluster): Checker {
  const checker = new Checker(cluster.kernel);
  cluster.watch((event) => {
    checker.observe(event, cluster.kernel);
    const [violation] = checker.violations;
    if (violation !== undefined) throw new Error(`${violation.invariant}: ${violation.says}`);
  });
  return checker;
}
