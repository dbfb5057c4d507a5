import fc from 'fast-check';

/**
 * Properties draw the same cases on every machine and every day, so that a red check means the change and not
 * the draw. New cases are what fuzzing is for; `PROPERTY_SEED=7 npx vitest run` draws others.
 */
fc.configureGlobal({ seed: Number(process.env['PROPERTY_SEED'] ?? 1) });
