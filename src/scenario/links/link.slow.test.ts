import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { toBase64Url } from '../packing/base64url.ts';
import { DEFLATE_DICTIONARY } from '../packing/dictionary.ts';
import { DEFAULT_RUN, PRESETS } from '../presets.ts';
import { arbitraryLink } from '../run.testkit.ts';
import {
  DEFAULT_LINK,
  decodeLink,
  encodeLink,
  isPartialLink,
  newerEngineWarning,
  rateLinkLength,
} from './link.ts';
import type { LinkContent } from './payload.ts';

/** Returns the decoded link, or the error message if decoding fails. */
const decodeOrError = (url: string) => {
  const result = decodeLink(url);
  return result.ok ? result.value : result.problem;
};

/** Builds a link from uncompressed JSON (codec "j"), as a user could by hand. */
const jsonLink = (payload: unknown): string =>
  `#v1.j.${toBase64Url(strToU8(typeof payload === 'string' ? payload : JSON.stringify(payload)))}`;

const validPayload = { sc: 'first-write', seed: 7, ev: 1 };

describe('a link', () => {
  it('round-trips its run', async () => {
    await fc.assert(
      fc.property(arbitraryLink, (link) => {
        expect(decodeOrError(encodeLink(link))).toEqual({
          link,
          adjusted: [],
          madeWith: link.run.scenario.config.engine,
        });
      }),
      { numRuns: 300 },
    );
  });

  it('uses the engine version that created it, or the nearest supported one', () => {
    const engines = [1, 2, 3, 4, 5, 6, 7].map((ev) => {
      const opened = decodeLink(jsonLink({ ...validPayload, ev }));
      return opened.ok && opened.value.link.run.scenario.config.engine;
    });
    expect(engines).toEqual([2, 2, 3, 4, 5, 6, 7]);
  });

  it('can target an instance that exists only after a failover', () => {
    const iv = [[1, 1, 'crash', 'W2']];
    const interventions = [{ at: { timeUs: 1, n: 1 }, act: { op: 'crash', target: 'W2' } }];
    expect(decodeOrError(jsonLink({ ...validPayload, iv }))).toMatchObject({
      link: { run: { interventions } },
    });
  });

  it('never throws when decoding arbitrary text', async () => {
    const anything = fc.oneof(fc.string(), fc.webFragments(), fc.base64String());
    const codec = fc.constantFrom('', '#', '#v1.', '#v1.j.', '#v1.z.', '#v1.d.', '#v9.q.');
    await fc.assert(
      fc.property(codec, anything, (start, rest) => {
        const result = decodeLink(start + rest);
        if (!result.ok) expect(result.problem).toMatch(/\.$/);
      }),
      { numRuns: 500 },
    );
  });

  it('never throws when decoding arbitrary JSON', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (payload) => {
        expect(decodeLink(jsonLink(payload)).ok).toBe(false);
        decodeLink(jsonLink({ ...validPayload, cfg: payload, iv: [payload], ui: payload }));
      }),
    );
  });

  it('opens the default run when it is empty', () => {
    for (const empty of ['', '#', 'https://example.org/redoscope/#']) {
      expect(decodeOrError(empty)).toEqual({
        link: DEFAULT_LINK,
        adjusted: [],
        madeWith: ENGINE_VERSION,
      });
    }
    expect(DEFAULT_RUN.scenario.id).toBe('first-write');
  });

  it("reuses its preset's volume object, whose initial pages are cached", () => {
    const read = decodeLink(jsonLink({ ...validPayload, cfg: { replicas: 1 } }));
    const { volume } = DEFAULT_RUN.scenario.config;
    expect(read.ok && read.value.link.run.scenario.config.volume).toBe(volume);
  });

  it('can be a full URL, and ignores unrelated parameters', () => {
    const url = `https://example.org/x/?embed=1${jsonLink(validPayload)}&t=12.850ms.3&play=1&utm=a`;
    expect(decodeOrError(url)).toMatchObject({
      link: { run: { seed: 7 }, at: { timeUs: 12_850, n: 3 }, play: true },
    });
  });

  it('opens at the beginning with a warning if its time is invalid', () => {
    expect(decodeOrError(`${jsonLink(validPayload)}&t=soon`)).toMatchObject({
      link: { at: null },
      adjusted: [expect.stringMatching(/"soon" is not a valid time.*beginning instead\.$/)],
    });
  });

  it('stays within 600 characters for 30 mixed interventions', () => {
    const { length } = encodeLink(mixedInterventionsLink(30));
    expect(length).toBeLessThanOrEqual(600);
  });

  it('keeps the interventions that fit and warns if the run is too large', () => {
    const text = (i: number) => `INSERT INTO orders VALUES (${i}, '${noise(i)}')`;
    const interventions = Array.from({ length: 40 }, (_, i) => ({
      at: { timeUs: 1_000 * i, n: 0 },
      act: { op: 'sql' as const, session: 101, endpoint: 'cluster', statements: [], text: text(i) },
    }));
    const link = { ...DEFAULT_LINK, run: { ...DEFAULT_RUN, interventions } };
    const encoded = encodeLink(link);
    expect(isPartialLink(encoded)).toBe(true);
    expect(decodeOrError(encoded)).toMatchObject({
      link: { run: { interventions: interventions.slice(0, 10) } },
      adjusted: [expect.stringMatching(/too large.*file/)],
    });
  });

  it('falls back to the preset and warns if the scenario is too large', () => {
    const { scenario } = DEFAULT_RUN;
    const [database] = scenario.config.volume.databases;
    const [table] = database!.tables;
    const rows = Array.from({ length: 200 }, (_, i) => [i, noise(i).slice(0, 1_900)]);
    const volume = { databases: [{ ...database!, tables: [{ ...table!, rows }] }] };
    const largeScenario = { ...scenario, config: { ...scenario.config, volume } };
    const encoded = encodeLink({
      ...DEFAULT_LINK,
      run: { ...DEFAULT_RUN, scenario: largeScenario },
    });
    expect(decodeOrError(encoded)).toMatchObject({ link: DEFAULT_LINK, adjusted: [/too large/] });
  });

  it('stays within 40 characters for the default run', () => {
    expect(encodeLink(DEFAULT_LINK).length).toBeLessThanOrEqual(40);
  });

  it('can be written by hand as uncompressed JSON', () => {
    const iv = [
      [12_850, 3, 'crash', 'B2'],
      [1_000, -1, 'slow', 'C1', true],
    ];
    expect(decodeOrError(jsonLink({ ...validPayload, cfg: { replicas: 1 }, iv }))).toMatchObject({
      link: {
        run: {
          scenario: { id: 'first-write', config: { replicas: 1, groups: 4 } },
          interventions: [
            { at: { timeUs: 1_000 }, act: { op: 'slow', target: 'C1', on: true } },
            { at: { timeUs: 12_850, n: 3 }, act: { op: 'crash', target: 'B2' } },
          ],
        },
      },
    });
  });

  it('clamps out-of-range numbers and lists the adjustments', () => {
    const cfg = { replicas: 40, workload: { perSecond: 0.2 } };
    expect(decodeOrError(jsonLink({ ...validPayload, seed: -1, cfg }))).toMatchObject({
      link: {
        run: { seed: 0, scenario: { config: { replicas: 15, workload: { perSecond: 1 } } } },
      },
      adjusted: [
        'The configuration: replicas was adjusted from 40 to 15.',
        'The configuration: workload.perSecond was adjusted from 0.2 to 1.',
        'The seed was adjusted from -1 to 0.',
      ],
    });
  });

  it('keeps HTML in a title as plain text', () => {
    const title = '<img src=x onerror=alert(1)>';
    expect(decodeOrError(jsonLink({ ...validPayload, title }))).toMatchObject({ link: { title } });
  });
});

describe('the error message for an invalid link', () => {
  const validLink = encodeLink(mixedInterventionsLink(10));
  it.each<[string, string, RegExp]>([
    [
      'with a newer format version',
      '#v3.q.whatever',
      /newer version of Redoscope \(format v3; this version reads v1\)\. Reload/,
    ],
    ['with a newer format version, truncated', '#v3.', /newer version/],
    ['with a changed character', `${validLink.slice(0, 30)}!${validLink.slice(31)}`, /damaged/],
    ['with an unknown codec', '#v1.q.abc', /damaged/],
    ['that is an unrelated fragment', '#introduction', /not a link to a run/],
    ['that is a chapter’s step', '#ch=s05.count', /chapters.*browser/],
    ['that is a question', '#q=writer', /questions.*browser/],
    ['truncated in its payload', validLink.slice(0, validLink.length - 20), /cut off/],
    ['truncated in its prefix', '#v1.d', /cut off/],
    ['with truncated JSON', jsonLink(JSON.stringify(validPayload).slice(0, -4)), /cut off/],
    ['of 100 kB', `#v1.j.${'A'.repeat(100_000)}`, /too large/],
    [
      'with an unknown scenario',
      jsonLink({ ...validPayload, sc: 'nope' }),
      /Unknown scenario "nope".*first-write/,
    ],
    [
      'with an instance that no failover creates',
      jsonLink({ ...validPayload, iv: [[1, 1, 'crash', 'W1']] }),
      /"W1" is not in this cluster/,
    ],
    [
      'with an unknown act',
      jsonLink({ ...validPayload, iv: [[1, 1, 'explode', 'B2']] }),
      /"explode"/,
    ],
    [
      'with too many values for an act',
      jsonLink({ ...validPayload, iv: [[1, 1, 'crash', 'B2', 3]] }),
      /takes 1 value/,
    ],
    ['with an unknown host', jsonLink({ ...validPayload, iv: [[1, 1, 'crash', 'B9']] }), /"B9"/],
    [
      'with an unknown setting',
      jsonLink({ ...validPayload, cfg: { warp: 1 } }),
      /"warp".*not a known field/,
    ],
    ['with an unknown field', jsonLink({ ...validPayload, extra: 1 }), /"extra"/],
    [
      'with text for a number',
      jsonLink({ ...validPayload, cfg: { groups: 'x' } }),
      /"groups".*number/,
    ],
    [
      'with a fractional time',
      jsonLink({ ...validPayload, iv: [[0.5, 1, 'write', 1]] }),
      /must be/,
    ],
    [
      'with an act after the one-day limit',
      jsonLink({ ...validPayload, iv: [[1e12, 1, 'write', 1]] }),
      /one-day limit/,
    ],
    [
      'with too many acts',
      jsonLink({ ...validPayload, iv: Array(2_001).fill([1, 1, 'write', 1]) }),
      /2,001/,
    ],
    [
      'whose data do not fit',
      jsonLink({ ...validPayload, cfg: { groups: 1 } }),
      /volume cannot be built/,
    ],
  ])('%s', (_, url, problem) => {
    expect(decodeOrError(url)).toMatch(problem);
  });

  it('stays short even if the input is long', () => {
    const long = 'x'.repeat(5_000);
    for (const payload of [
      { ...validPayload, sc: long },
      { ...validPayload, iv: [[1, 1, long]] },
      { [long]: 1 },
    ]) {
      const message = decodeOrError(jsonLink(payload));
      expect(typeof message === 'string' && message.length).toBeLessThan(420);
    }
  });
});

describe('a malicious link', () => {
  it('is not decompressed beyond the size limit', () => {
    const bomb = deflateSync(new Uint8Array(40_000_000), { level: 9 });
    const url = `#v1.z.${toBase64Url(bomb)}`;
    expect(url.length).toBeLessThan(64 * 1024);
    expect(decodeOrError(url)).toMatch(/too large/);
  });

  it('cannot pollute prototypes', () => {
    const payload =
      '{"sc":"first-write","seed":1,"ev":1,"cfg":{"__proto__":{"polluted":1}},"ui":{"__proto__":{"polluted":1}},"own":{"constructor":{"prototype":{"polluted":1}}}}';
    const opened = decodeOrError(jsonLink(payload));
    expect(typeof opened).toBe('object');
    expect(({} as Record<string, unknown>)['polluted']).toBeUndefined();
    expect(JSON.stringify(opened)).not.toContain('polluted');
  });

  it('is rejected if it is nested too deeply', () => {
    const deep = `${'['.repeat(9_000)}${']'.repeat(9_000)}`;
    expect(decodeLink(jsonLink(`{"sc":"first-write","seed":1,"ev":1,"iv":${deep}}`)).ok).toBe(
      false,
    );
  });
});

describe('link utilities', () => {
  it('the version 1 dictionary is unchanged', () => {
    expect(createHash('sha256').update(DEFLATE_DICTIONARY).digest('hex').slice(0, 16)).toBe(
      'd30c6bfadebd0d87',
    );
  });

  it('only a newer engine version produces a warning', () => {
    expect([1, 2, ENGINE_VERSION].map(newerEngineWarning)).toEqual([null, null, null]);
    expect(newerEngineWarning(ENGINE_VERSION + 1)).toBe(
      `This run was made with a newer simulator (version ${ENGINE_VERSION + 1}; this is version ${ENGINE_VERSION}), so it may play differently.`,
    );
  });

  it('the length rating warns when apps may truncate a link', () => {
    expect(rateLinkLength('x'.repeat(2_000))).toEqual({
      characters: 2_000,
      advice: 'Short enough to paste anywhere.',
    });
    expect(rateLinkLength('x'.repeat(2_001)).advice).toBe('Chat apps may truncate it.');
    expect(rateLinkLength('x'.repeat(8_001)).advice).toBe(
      'Too long for many apps: share a file instead.',
    );
  });

  it('every preset has a link shorter than 60 characters', () => {
    for (const scenario of PRESETS) {
      const run = { ...DEFAULT_RUN, scenario };
      expect(encodeLink({ ...DEFAULT_LINK, run }).length).toBeLessThan(60);
    }
  });
});

/**
 * Returns 4,000 pseudorandom base64 characters, which cannot be compressed below three quarters of
 * their size.
 */
function noise(seed: number): string {
  let text = '';
  for (let i = 0; text.length < 4_000; i++)
    text += createHash('sha256').update(`${seed} ${i}`).digest('base64');
  return text.slice(0, 4_000);
}

/** Returns a link with `count` interventions of mixed kinds at irregular times. */
function mixedInterventionsLink(count: number): LinkContent {
  const acts: readonly Act[] = [
    { op: 'crash', target: 'B2' },
    { op: 'restore', target: 'B2' },
    { op: 'crash-zone', az: 'C' },
    { op: 'write', count: 1 },
    { op: 'slow', target: 'A3', on: true },
    { op: 'restore-zone', az: 'C' },
    { op: 'drop-next', target: 'C1' },
    { op: 'read', target: 'R1' },
    { op: 'isolate', target: 'B4', on: true },
    { op: 'loss', ppm: 10_000 },
    {
      op: 'sql',
      session: 1,
      endpoint: 'W',
      statements: [
        {
          kind: 'insert',
          table: { database: null, table: 'orders' },
          columns: null,
          rows: [[1, 'hello']],
          onDuplicate: [],
        },
      ],
      text: "INSERT INTO orders VALUES (1, 'hello')",
    },
    { op: 'crash', target: 'A1' },
  ];
  const interventions = Array.from({ length: count }, (_, i) => ({
    at: { timeUs: 12_850 + i * 7_919, n: i % 5 },
    act: acts[i % acts.length] ?? { op: 'write' as const, count: 1 },
  }));
  const at = { timeUs: 250_000, n: 2 };
  const ui = { view: 'cluster', selection: 'B2', group: 0 };
  return { run: { ...DEFAULT_RUN, seed: 12_345, interventions }, at, play: false, title: '', ui };
}
