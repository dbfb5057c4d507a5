/** A student's answers to a tour, and their form in a link. A sheet never holds a verdict or a total. */
import * as v from 'valibot';
import { packLinkText, unpackLinkText } from '../../scenario/packing/pack.ts';
import { checksum } from '../../scenario/tours/tour-link.ts';
import { parseSeed } from '../practice/seed.ts';

const isSeed = (seed: string | number): boolean => {
  const parsed = parseSeed(`${seed}`);
  return parsed.ok && parsed.value === seed;
};

export const answerSheetSchema = v.object({
  /** The student's seed, for the problems whose links have none. */
  seed: v.nullable(v.pipe(v.union([v.string(), v.number()]), v.check(isSeed))),
  /** The answers, by the link of their problem. */
  answers: v.record(v.string(), v.pipe(v.string(), v.regex(/^[\w-]{1,40}$/))),
});

export type AnswerSheet = v.InferOutput<typeof answerSheetSchema>;

export function packAnswerSheet(sheet: AnswerSheet): string | undefined {
  const json = JSON.stringify(sheet);
  return packLinkText(checksum(json) + json) ?? undefined;
}

/** Returns null if the text is damaged or cut off. */
export function unpackAnswerSheet(packed: string): AnswerSheet | null {
  const [codec = '', characters = ''] = packed.split('.');
  const text = unpackLinkText(codec, characters);
  const [, expected, json = ''] = /^(\w*)(.*)/s.exec(text.ok ? text.value : '') ?? [];
  const sheet = v.safeParse(v.pipe(v.string(), v.parseJson(), answerSheetSchema), json);
  return sheet.success && checksum(json) === expected ? sheet.output : null;
}
