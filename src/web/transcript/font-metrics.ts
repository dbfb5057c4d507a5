import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';

/**
 * The character widths of the Inter font, starting at the space character (code point 32), in
 * thousandths of an em.
 */
const REGULAR_WIDTHS = [
  281, 288, 466, 633, 642, 982, 644, 300, 365, 365, 501, 662, 288, 460, 288, 360, 631, 407, 610,
  618, 646, 593, 620, 566, 619, 620, 288, 302, 662, 662, 662, 511, 966, 690, 654, 730, 722, 601,
  590, 746, 743, 269, 571, 672, 565, 903, 753, 765, 639, 765, 644, 642, 646, 744, 690, 985, 682,
  679, 629, 365, 360, 365, 471, 456, 323, 562, 612, 571, 612, 583, 370, 613, 591, 242, 242, 549,
  242, 876, 591, 600, 612, 612, 376, 528, 327, 591, 562, 818, 546, 562, 552, 426, 333, 426, 662,
  864,
];
const BOLD_WIDTHS = [
  237, 338, 552, 649, 655, 1016, 672, 339, 377, 377, 559, 679, 334, 468, 334, 388, 674, 431, 630,
  646, 676, 622, 649, 582, 651, 649, 334, 343, 679, 679, 679, 560, 1016, 747, 662, 740, 722, 607,
  587, 750, 747, 281, 584, 719, 565, 932, 762, 771, 648, 777, 657, 655, 667, 732, 747, 1038, 738,
  731, 664, 377, 388, 377, 487, 476, 365, 581, 630, 588, 630, 596, 398, 632, 623, 271, 271, 580,
  271, 913, 623, 613, 630, 630, 407, 560, 366, 623, 600, 850, 580, 602, 573, 469, 372, 469, 679,
  1002,
];
const [REGULAR_WEIGHT, BOLD_WEIGHT] = [400, 700];
const FIRST_CODE_POINT = 32;
/** The width assumed for characters outside the tables, such as dashes, dots, and arrows. */
const FALLBACK_WIDTH = 700;
/** The width of every character in JetBrains Mono. */
const MONO_WIDTH = 600;

/**
 * Estimates the width of text in the canvas fonts, in pixels, where no browser is available to
 * measure it.
 */
export const estimateTextWidth: MeasureText = (text, font) => {
  const [, weight = '400', size = '12'] = /^(\d+) (\d+)px/.exec(font) ?? [];
  const boldness = (Number(weight) - REGULAR_WEIGHT) / (BOLD_WEIGHT - REGULAR_WEIGHT);
  let sum = 0;
  for (const letter of text) {
    const index = (letter.codePointAt(0) ?? 0) - FIRST_CODE_POINT;
    const regular = REGULAR_WIDTHS[index] ?? FALLBACK_WIDTH;
    const inter = regular + ((BOLD_WIDTHS[index] ?? FALLBACK_WIDTH) - regular) * boldness;
    sum += font.includes('Mono') ? MONO_WIDTH : inter;
  }
  return (sum * Number(size)) / 1_000;
};
