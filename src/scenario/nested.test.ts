import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { parseScenarioFile } from './files/file.ts';
import { decodeLink } from './links/link.ts';
import { toBase64Url } from './packing/base64url.ts';

/**
 * Deep enough to overflow the call stack of a recursive parser, although the input compresses to a
 * short link.
 */
const DEPTH = 40_000;
const NESTED = [
  `${'['.repeat(DEPTH)}${']'.repeat(DEPTH)}`,
  `${'{"a":'.repeat(DEPTH)}1${'}'.repeat(DEPTH)}`,
];
const NESTING_ERROR = { ok: false, problem: expect.stringMatching(/nested too deeply.*\.$/) };

describe('deeply nested JSON is rejected with an error message', () => {
  it.each([
    '"cfg":?',
    '"cfg":{"workload":?}',
    '"cfg":{"volume":?}',
    '"own":?',
    '"ui":?',
    '"iv":[[1,1,"crash",?]]',
    '"iv":[[1,1,"sql",1,"W",[?],""]]',
  ])('in a link: %s', (part) => {
    for (const nested of NESTED) {
      const json = `{"sc":"first-write","seed":1,"ev":2,${part.replace('?', nested)}}`;
      const link = `#v1.z.${toBase64Url(deflateSync(strToU8(json), { level: 9 }))}`;
      expect(link.length).toBeLessThan(1_000);
      expect(decodeLink(link)).toMatchObject(NESTING_ERROR);
    }
  });

  it.each([
    '"config":?',
    '"about":?',
    '"interventions":?',
    '"interventions":[{"at":"1ms","op":"crash","target":?}]',
  ])('in a file: %s', (part) => {
    for (const nested of NESTED) {
      const file = `{"format":"redoscope-scenario","version":1,"preset":"busy",${part.replace('?', nested)}}`;
      expect(parseScenarioFile(file)).toMatchObject(NESTING_ERROR);
    }
  });
});
