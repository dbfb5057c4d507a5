/** What comes of many parts is kept in so many samples: their differences tell how sure it is. */
export const SAMPLE_COUNT = 20;

/** Student's t for 95 % and as many samples as there are, less one. */
export const STUDENT_T_95 = 2.093;
