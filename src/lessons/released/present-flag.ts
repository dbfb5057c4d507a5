/** A link starts Present with `&present`. Up to release 1.7, that was `&hall`. */
export const PRESENT_FLAGS = ['present', 'hall'] as const;

const PRESENT_FLAG = new RegExp(`[&?;](?:${PRESENT_FLAGS.join('|')})\\b`, 'i');

export const hasPresentFlag = (text: string): boolean => PRESENT_FLAG.test(text);
