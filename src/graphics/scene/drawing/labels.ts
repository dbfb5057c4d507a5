/** How many labels to show: all that fit (`usual`), or only the most important (`few`). */
export const LABEL_DENSITIES = ['usual', 'few'] as const;
export type LabelDensity = (typeof LABEL_DENSITIES)[number];
