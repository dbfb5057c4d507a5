import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { clusterSettingsOf } from '../../sim/aurora/settings/config.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { parseSql } from '../../sql/parse-sql.ts';
import { parseLinkPayload } from '../links/payload.ts';
import { DEFAULT_RUN } from '../presets.ts';
import { arbitraryRun } from '../run.testkit.ts';
import { parseScenarioFile, serializeScenarioFile } from './file.ts';

const parsed = (file: unknown) => {
  const result = parseScenarioFile(typeof file === 'string' ? file : JSON.stringify(file));
  return result.ok ? result.value : result.problem;
};

const noViewState = { at: null, rateUs: null, page: null };
const minimalFile = { format: 'redoscope-scenario', version: 1, preset: 'first-write' };

describe('a scenario file', () => {
  it('round-trips a run and its Lab query', async () => {
    await fc.assert(
      fc.property(arbitraryRun, fc.string({ maxLength: 80 }), (run, lab) => {
        expect(parsed(serializeScenarioFile(run, lab))).toEqual({
          run,
          adjusted: [],
          madeWith: run.scenario.config.engine,
          lab,
          ...noViewState,
        });
      }),
    );
  });

  it('does not gain the optional settings of a preset with the same ID', () => {
    const run = { ...DEFAULT_RUN, scenario: { ...DEFAULT_RUN.scenario, id: 'one-row' } };
    expect(parsed(serializeScenarioFile(run))).toHaveProperty('run', run);
  });

  it('can be reopened when it contains thousands of rows', async () => {
    const rows = Array.from({ length: 200 }, (_, i) => `(${i}, 'a pen')`).join();
    const parsedSql = await parseSql(`INSERT INTO orders VALUES ${rows}`);
    if (!parsedSql.ok) throw new Error(parsedSql.problem);
    const statements = parsedSql.value;
    const act = { op: 'sql', session: 101, endpoint: 'cluster', statements, text: '' } as const;
    const interventions = Array.from({ length: 80 }, (_, k) => ({
      at: { timeUs: 5_000 * k, n: 0 },
      act,
    }));
    expect(parsed(serializeScenarioFile({ ...DEFAULT_RUN, interventions }))).toMatchObject({
      adjusted: [],
    });
  });

  it('stores only the differences from its preset, in an editable form', () => {
    const { scenario } = DEFAULT_RUN;
    const config = { ...scenario.config, replicas: 1 };
    const at = { timeUs: 12_850, n: 3 };
    const file = serializeScenarioFile({
      scenario: { ...scenario, title: 'Mine', config },
      seed: 7,
      interventions: [{ at, act: { op: 'crash', target: 'B2' } }],
    });
    expect(file).toMatchInlineSnapshot(`
      "{
        "format": "redoscope-scenario",
        "version": 1,
        "engine": 14,
        "preset": "first-write",
        "about": {
          "title": "Mine"
        },
        "seed": 7,
        "config": {
          "replicas": 1
        },
        "interventions": [
          {
            "at": "12.850ms.3",
            "op": "crash",
            "target": "B2"
          }
        ]
      }
      "
    `);
  });

  it('preserves its engine version, and rejects an engine inside config', () => {
    const old = parsed({ ...minimalFile, engine: 2 });
    if (typeof old === 'string') throw new Error(old);
    expect(old.run.scenario.config.engine).toBe(2);
    expect(JSON.parse(serializeScenarioFile(old.run))).toMatchObject({ engine: 2 });
    expect(parsed({ ...minimalFile, config: { engine: 2 } })).toMatch(/"engine"/);
  });

  it('requires only a format, a version and a preset', () => {
    expect(parsed(minimalFile)).toEqual({
      run: { ...DEFAULT_RUN, seed: 1 },
      adjusted: [],
      madeWith: ENGINE_VERSION,
      lab: '',
      ...noViewState,
    });
  });

  it('accepts its fields in any order', () => {
    const interventions = [{ target: 'B2', op: 'crash', at: '1ms' }];
    expect(parsed({ interventions, ...minimalFile })).toMatchObject({
      run: { interventions: [{ act: { op: 'crash', target: 'B2' } }] },
      adjusted: [],
    });
  });

  it('has out-of-range numbers clamped and reported', () => {
    expect(parsed({ ...minimalFile, config: { replicas: 99 } })).toMatchObject({
      adjusted: ['The configuration: replicas was adjusted from 99 to 15.'],
    });
  });

  it('reports a clamped value in a list, but not a default', () => {
    const instances = [
      { az: 'A', size: 'r6g.large' },
      { az: 'B', size: 'r6g.large', tier: 99 },
    ];
    expect(parsed({ ...minimalFile, config: { deployment: { instances } } })).toMatchObject({
      adjusted: ['The configuration: deployment.instances.1.tier was adjusted from 99 to 15.'],
    });
  });

  const act = (fields: object) => ({ ...minimalFile, interventions: [{ at: '1ms', ...fields }] });
  it.each<[string, unknown, RegExp]>([
    ['invalid JSON', 'scenario: yes', /not a scenario file/],
    ['another format', { ...minimalFile, format: 'x' }, /not a scenario file/],
    [
      'a newer version',
      { ...minimalFile, version: 2 },
      /newer version of Redoscope \(format v2; this version reads v1\)/,
    ],
    ['no version', { ...minimalFile, version: 'one' }, /no valid version number/],
    ['an unknown preset', { ...minimalFile, preset: 'nope' }, /Unknown scenario "nope"/],
    ['an unknown field', { ...minimalFile, colour: 'red' }, /"colour"/],
    ['an unknown act', act({ op: 'explode' }), /"explode".*crash/],
    ['an act without a target', act({ op: 'crash' }), /"target"/],
    ['an act with an extra field', act({ op: 'crash', target: 'B2', hard: true }), /"hard"/],
    ['an invalid act time', act({ at: 'noon', op: 'crash', target: 'B2' }), /"noon" is not/],
    ['an invalid opening position', { ...minimalFile, at: 'noon' }, /"noon" is not/],
    ['a javascript: URL as its page', { ...minimalFile, page: 'javascript:alert(1)' }, /"page"/],
    ['too much text', ' '.repeat(4_200_000), /too large/],
  ])('with %s is rejected with an error message', (_, file, problem) => {
    expect(parsed(file)).toMatch(problem);
  });
});

describe('docs/scenario.md', () => {
  const text = readFileSync('docs/scenario.md', 'utf8');

  it('shows a valid file, and a link to the same run', () => {
    const [, file = ''] = /```json\n([\s\S]*?)```/.exec(text) ?? [];
    const [, payload = ''] = /`(\{"sc":.*?\})`\./.exec(text) ?? [];
    const fromFile = parsed(file);
    const fromLink = parseLinkPayload(JSON.parse(payload));
    expect(typeof fromFile).toBe('object');
    expect(fromLink).toMatchObject({ value: { run: (fromFile as { run: object }).run } });
  });

  it('documents every setting', () => {
    const { workload, volume: _, ...config } = clusterSettingsOf(DEFAULT_RUN.scenario.config);
    const settings = [...Object.keys(config), ...Object.keys(workload).map((k) => `workload.${k}`)];
    expect(settings.filter((name) => !text.includes(`\`${name}\``))).toEqual([]);
  });
});
