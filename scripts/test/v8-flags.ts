/**
 * V8 compiles and collects garbage on background threads, as if there were cores to spare. The tests
 * keep every core busy, and run most code too briefly to repay that work, so these flags reduce it.
 * Benchmarks and the tests of recorded hashes keep the defaults, which are what users run.
 */

/** Node refuses to start with a flag that it does not know, so try a new one on the newest Node too. */
export const NODE_V8_FLAGS = [
  // Most of the simulator's objects die young, so a larger nursery has fewer of them to copy.
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  // A full collection also discards compiled code that a later test needs again.
  '--initial-old-space-size=512',
  '--no-flush-bytecode',
  // By default, the optimizing compiler takes a third of the CPU time.
  '--max-inlined-bytecode-size-cumulative=100',
  '--no-turbo-splitting',
  '--no-turbo-loop-peeling',
];

/** Chromium starts even if it does not know one of these flags. */
export const CHROMIUM_V8_FLAGS = [
  // Optimized code is lost at each navigation, so only the hottest functions repay their compilation.
  '--invocation-count-for-maglev=3000',
  '--invocation-count-for-turbofan=30000',
  // A pooled page runs the same scripts in its next test.
  '--initial-old-space-size=512',
  '--no-flush-bytecode',
];

/** The unit tests that compare a run's hash with a recorded one. */
export const HASH_TESTS = [
  'src/app/questions/released/links-1.1.slow.test.ts',
  'src/app/questions/released/links.slow.test.ts',
  'src/scenario/compare/mirrored.test.ts',
  'src/scenario/links/engines/older-engines-sample.test.ts',
  'src/scenario/links/engines/older-engines.slow.test.ts',
  'src/scenario/links/golden-links.test.ts',
  'src/scenario/preset-tests/terabyte-run.slow.test.ts',
  'src/sim/aurora/integration/replica.slow.test.ts',
  'src/tests/consistency/links-1.2.slow.test.ts',
  'src/app/sandbox/integration/word.slow.test.ts',
];
