import type { TestCluster } from '../sim/aurora/integration/trial.testkit.ts';
import { Checker } from './checker.ts';

/** Holds a trial to every invariant after each event: the first that is broken ends the test. */
export function checked(cluster: TestCluster): Checker {
  const checker = new Checker(cluster.kernel);
  cluster.watch((event) => {
    checker.see(event, cluster.kernel);
    const [broken] = checker.violations;
    if (broken !== undefined) throw new Error(`${broken.invariant}: ${broken.says}`);
  });
  return checker;
}
