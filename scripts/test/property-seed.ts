import * as fc from 'fast-check';

/**
 * Fixes the seed of the property-based tests, so that a failure points to a code change and not to
 * a newly drawn case. Exploring new cases is left to the fuzzer. `PROPERTY_SEED=7 npx vitest run`
 * uses a different seed.
 */
fc.configureGlobal({ seed: Number(process.env['PROPERTY_SEED'] ?? 1) });
