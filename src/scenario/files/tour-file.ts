import * as v from 'valibot';
import { err, mapResults, ok, type Result } from '../../sim/engine/result.ts';
import { checkFormatVersion, FORMAT_VERSION } from '../links/versions.ts';
import type { Tour } from '../tours/tour.ts';
import { validateWithSchema } from '../validation.ts';
import { parseJsonFile } from './lenient-json.ts';

const TOUR_FILE_FORMAT = 'redoscope-tour';

const fileSchema = v.strictObject({
  format: v.literal(TOUR_FILE_FORMAT),
  version: v.number(),
  title: v.optional(v.string(), ''),
  moments: v.array(v.unknown()),
});
const momentSchema = v.strictObject({ link: v.string(), caption: v.optional(v.string(), '') });

/** True if the text is meant to be a tour file, even if an editor has curled its quotes. */
export const namesTourFormat = (text: string): boolean =>
  new RegExp(String.raw`format[^\w\\]{1,99}${TOUR_FILE_FORMAT}`).test(text);

export function serializeTourFile({ title, moments }: Tour): string {
  const file = { format: TOUR_FILE_FORMAT, version: FORMAT_VERSION, title, moments };
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** Reads a tour file. Its limits and the moments' links are not checked. */
export function parseTourFile(text: string): Result<Tour> {
  const json = parseJsonFile(text.replace(/^\ufeff/, ''), TOUR_FILE_FORMAT);
  if (!json.ok)
    return err(
      `This tour file has invalid JSON at ${json.problem}. Check the commas and quotes there.`,
    );
  const version = checkFormatVersion('tour', Number(Object(json.value).version));
  const file = version.ok ? validateWithSchema(fileSchema, json.value, 'The tour') : version;
  if (!file.ok) return file;
  const { title, moments } = file.value.value;
  const checked = mapResults(moments, (each, index) =>
    validateWithSchema(momentSchema, each, `Moment ${index + 1}`),
  );
  return checked.ok ? ok({ title, moments: checked.value.map(({ value }) => value) }) : checked;
}
