/**
 * What Redoscope knows about MySQL's collations and character sets. `npm run test:sql` checks these
 * tables against a real server.
 */

export const DEFAULT_COLLATION = 'utf8mb4_0900_ai_ci';

export interface CollationFamily {
  /** The characters that are compared exactly with each other. */
  readonly known: RegExp;
  /** If set, known characters lose their case and accents, and these others their case. */
  readonly folds?: RegExp;
  /** How known characters sort: as in the default collation, or by code. Unset if it is unknown. */
  readonly order?: 'default' | 'code';
}

const characters = (ranges: string): RegExp => new RegExp(`^[${ranges}]*$`, 'u');

const ASCII = ' -~';
/** The Latin letters that are a base letter with an accent: those in Windows-1252, and the rest. */
const WESTERN = 'À-ÃÇ-ÏÑ-ÕÙ-ÛÝà-ãç-ïñ-õù-ûý';
const ACCENTED = `${WESTERN}ÄÅÖÜäåöüÿĀ-ďĒ-ĥĨ-İĴ-ķĹ-ľŃ-ňŌ-őŔ-ťŨ-žƠơƯưȘ-țẠ-ỹ`;
/** Greek, Russian apart from й, and the CJK ideographs of Unicode 4. */
const OTHER_SCRIPTS = 'ΆΈ-ΊΌΎ-ΡΣ-ώЁА-ИК-ик-яё一-龥';

const WESTERN_CAPITALS = /[À-Þ]/g;
const CAPITALS = /[À-ÞĐĦŁŒЀ-Я]/g;

const FAMILIES: readonly (readonly [name: RegExp, family: CollationFamily])[] = [
  [
    /^utf8mb4_0900_ai_ci$/,
    {
      known: characters(`\t-\r${ASCII}${ACCENTED}${OTHER_SCRIPTS}ÆÐØßæðøĐđĦħŁłŒœ가-힣ᄀ-ᇂ`),
      folds: CAPITALS,
      order: 'default',
    },
  ],
  [
    /^utf8(?:mb[34])?_unicode(?:_520)?_ci$/,
    {
      known: characters(` -\\]_a-~${ACCENTED}${OTHER_SCRIPTS}ßŒœ`),
      folds: CAPITALS,
      order: 'default',
    },
  ],
  [
    /^(?:ascii|utf8(?:mb[34])?)_general_ci$/,
    { known: characters(ASCII + ACCENTED + OTHER_SCRIPTS), folds: CAPITALS, order: 'code' },
  ],
  [
    /^latin1_swedish_ci$/,
    { known: characters(ASCII + WESTERN), folds: WESTERN_CAPITALS, order: 'code' },
  ],
  [/^binary$|^utf8(?:mb[34])?_(?:0900_)?bin$/, { known: characters('\0-\ud7ff'), order: 'code' }],
  [/_bin$/, { known: characters('\0-\x7f'), order: 'code' }],
  [/^(?:latin1_general|utf8mb4_0900_as)_cs$/, { known: characters(ASCII + ACCENTED) }],
  [
    /^(?:latin[12]|cp125[01])_general_ci$|_(?:spanish|german[12]|polish|romanian|0900_as)_ci$/,
    { known: characters(ASCII), folds: WESTERN_CAPITALS },
  ],
];

/** Some languages pair even ASCII letters differently, as Turkish does with I and ı. */
export const UNKNOWN_FAMILY: CollationFamily = { known: characters('0-9') };

const familyByName = new Map<string, CollationFamily>();

export function familyOf(collation: string): CollationFamily {
  const cached = familyByName.get(collation);
  if (cached) return cached;
  const family = FAMILIES.find(([name]) => name.test(collation))?.[1] ?? UNKNOWN_FAMILY;
  familyByName.set(collation, family);
  return family;
}

/** The text that each character set can hold. MySQL's latin1 is Windows-1252. */
export const REPERTOIRES = {
  ascii: /^[\0-\x7f]*$/,
  latin1: /^[\0-\x7f\xa0-ÿŒœŠšŸŽžƒˆ˜–—‘-‚“-„†-•…‰‹›€™]*$/,
  utf8mb3: /^[\0-\uffff]*$/u,
};

export const charsetOf = (collation: string): string => collation.replace(/_.*/, '');

/** Returns whether the collation's character set holds the text, or undefined if that is unknown. */
export function holdsText(collation: string, text: string): boolean | undefined {
  const charset = charsetOf(collation);
  if (/^(?:utf8mb4|utf16(?:le)?|utf32|binary)$/.test(charset)) return true;
  if (/^(?:utf8(?:mb3)?|ucs2)$/.test(charset)) return REPERTOIRES.utf8mb3.test(text);
  if (charset === 'ascii' || charset === 'latin1') return REPERTOIRES[charset].test(text);
  // Some national sets replace signs of ASCII.
  return (
    (/^(?:swe7|sjis)$/.test(charset) ? /^[ -?A-Z_a-z]*$/ : REPERTOIRES.ascii).test(text) ||
    undefined
  );
}
