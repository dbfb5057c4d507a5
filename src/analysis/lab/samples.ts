/**
 * Job results are aggregated into this many independent samples, whose variance gives the
 * confidence interval.
 */
export const SAMPLE_COUNT = 20;

/** Student's t for a 95% confidence interval with `SAMPLE_COUNT` − 1 degrees of freedom. */
export const STUDENT_T_95 = 2.093;
