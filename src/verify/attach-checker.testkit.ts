import type { TestCluster } from '../sim/aurora/integration/test-cluster.testkit.ts';
import { InvariantChecker } from './checker.ts';

/** Checks every invariant after each event of a test cluster, and throws on the first violation. */
export function attachChecker(cluster: TestCluster): InvariantChecker {
  const checker = new InvariantChecker(cluster.kernel);
  cluster.watch((event) => {
    checker.observe(event, cluster.kernel);
    const [violation] = checker.violations;
    if (violation !== undefined) throw new Error(`${violation.invariant}: ${violation.says}`);
  });
  return checker;
}
