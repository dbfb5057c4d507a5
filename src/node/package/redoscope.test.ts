import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { serializeScenarioFile } from '../../scenario/files/file.ts';
import { embedScenarioInHtml } from '../../scenario/files/run-page.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { open } from './redoscope.ts';

describe('open', () => {
  it('loads the same run from a link, a file or the result of run()', () => {
    const first = open('busy');
    first.seek(5_000);
    first.intervene({ op: 'crash', target: 'B2' });
    first.seek(9_000);
    const text = serializeScenarioFile(first.run());
    const others = [
      open(`https://example.org/${first.url()}`),
      open(first.run()),
      open(text),
      open(`\ufeff${text.replaceAll('\n', '\r\n')}`),
      open(Buffer.from(`\ufeff${text}`, 'utf16le')),
      open(Buffer.from(text, 'utf16le'), { encoding: 'utf-16le' }),
      open(JSON.parse(text)),
      open(JSON.stringify({ seen: `https://example.org/${first.url()}` })),
      open(embedScenarioInHtml(readFileSync('src/web/standalone/standalone.html', 'utf8'), text)),
    ];
    expect(others[0]?.position()).toEqual(first.position());
    for (const other of others) {
      other.seek(9_000);
      expect([other.hash(), other.remarks]).toEqual([first.hash(), []]);
    }
  });

  it('starts a demonstration at its opening position', () => {
    expect(open('failover').position().timeUs).toBeGreaterThan(0);
    expect(open('quiet').position()).toEqual({ timeUs: 0, n: 0 });
  });

  it('decodes bytes in the given encoding', () => {
    const file = {
      format: 'redoscope-scenario',
      version: 1,
      preset: 'quiet',
      about: { title: '\x80' },
    };
    const bytes = Buffer.from(JSON.stringify(file), 'latin1');
    expect(open(bytes, { encoding: 'windows-1252' }).run().scenario.title).toBe('€');
    expect(() => open(bytes, { encoding: 'utf-32' })).toThrow(/not a supported encoding/);
  });

  it('reports adjusted values in remarks', () => {
    const file = serializeScenarioFile({ ...DEFAULT_RUN, seed: 1 }).replace(
      '"seed": 1',
      '"seed": -1',
    );
    expect(open(file).remarks).toEqual(['The seed was adjusted from -1 to 0.']);
  });

  it.each([
    ['nowhere', /not a link or a preset/],
    ['#v9.d.abc', /newer version/],
    ['{}', /not a scenario file/],
    [{ id: 'quiet', config: { replicas: 'many' } }, /replicas/],
    [new Uint8Array([0x80]), /not UTF-8.*encoding: 'windows-1252'/],
    [new Uint8Array([0]), /not text/],
    [new Uint8Array([7]), /not a link or a preset/],
  ])('rejects %j with a TypeError', (source, message) => {
    expect(() => open(source)).toThrow(TypeError);
    expect(() => open(source)).toThrow(message);
  });
});

describe('an open run', () => {
  it('moves forward and backward by time, by position and by step', () => {
    const run = open('first-write');
    run.seek(3_000);
    const hash = run.hash();
    expect(run.step('commit', 1)).toBe(true);
    expect(run.events({ from: run.position() })[Symbol.iterator]().next().value).toMatchObject({
      notes: expect.arrayContaining([expect.objectContaining({ type: 'commit-returned' })]),
    });
    run.seek(3_000);
    expect(run.hash()).toBe(hash);
    run.seek({ timeUs: 0, n: 0 });
    expect([run.step('event', -1), run.hash()]).toEqual([false, open('first-write').hash()]);
  });

  it('applies interventions at the current or a given position, and rejects invalid input', () => {
    const run = open('quiet');
    run.seek(3_000);
    expect(run.intervene({ op: 'crash', target: 'B2' })).toBe('B2 killed at 3.000 ms');
    run.seek(4_000);
    expect(run.state().hosts.find(({ id }) => id === 'B2')).toMatchObject({ state: 'down' });
    const at = { timeUs: 2_000, n: 0 };
    expect(run.intervene({ at, act: { op: 'crash', target: 'C1' } })).toMatch(/^C1 killed/);
    expect(run.run().interventions).toHaveLength(1);
    expect(() => run.intervene({ op: 'crash', target: 'Z9' })).toThrow(/not in this cluster/);
    expect(() => run.seek(1.5)).toThrow(/not a valid time/);
  });

  it.each([
    { op: 'crash', target: 'R3' },
    { op: 'promote', target: 'R3' },
    { op: 'isolate', target: 'R3', on: true },
    { op: 'slow', target: 'R3', on: true },
    { op: 'read', target: 'R3' },
    { op: 'sql', session: 101, endpoint: 'R3', statements: [{ kind: 'begin' }], text: 'BEGIN' },
  ] as const)('accepts $op on an instance once it has been added', (act) => {
    const run = open('quiet');
    expect(() => run.intervene(act)).toThrow(/not in this cluster/);
    run.seek(5_000);
    run.intervene({ op: 'add-instance', az: 'A' });
    run.seek(10_000);
    expect(() => run.intervene({ at: { timeUs: 1, n: 0 }, act })).toThrow(/not in this cluster/);
    run.intervene(act);
    expect(run.run().interventions.at(-1)?.act).toEqual(act);
  });

  it.each([
    { op: 'crash', target: 'B1' },
    { op: 'crash', target: 'W' },
    { op: 'crash-zone', az: 'C' },
    { op: 'slow', target: 'C1', on: true },
    { op: 'write', count: 1 },
  ] as const)('reflects %j in its state immediately, without advancing time', (act) => {
    const run = open('quiet');
    run.seek(3_000);
    run.intervene(act);
    const later = open(run.run());
    later.seek(3_000);
    expect(run.position()).toEqual(later.position());
    expect(run.state()).toEqual(later.state());
  });

  it('lists, filters and narrates its events', () => {
    const run = open('busy');
    run.seek(20_000);
    const all = [...run.events()];
    expect(all.map(({ count }) => count)).toEqual(all.map((_, i) => i + 1));
    expect([...run.events({ from: 10_000, to: 15_000 })]).toEqual(
      all.filter(({ timeUs }) => timeUs >= 10_000 && timeUs <= 15_000),
    );
    expect([...run.events({ type: 'WRITE', limit: 3 })]).toEqual(
      all.filter(({ type }) => type === 'WRITE').slice(0, 3),
    );
    const narration = all.flatMap((event) => run.narrate(event));
    expect(narration.length).toBeGreaterThan(all.length);
    expect(narration.filter(({ why }) => !why.endsWith('.'))).toEqual([]);
    expect(() => run.events({ typo: 1 } as never)).toThrow(/Unknown filter field "typo"/);
    expect(() => run.narrate({ count: all.length + 1 })).toThrow(/no event/);
    for (const invalidEvent of [undefined, { count: 'x'.repeat(100_000) }, { count: 1.5 }])
      expect(() => run.narrate(invalidEvent as never)).toThrow(/^.{1,70} is not an event\./);
  });

  it('reports the same violations whatever earlier calls have checked', () => {
    const source = { id: 'busy', config: { mutations: ['commit-at-four-acks'] } };
    const run = open(source);
    const expectAsIfFirstCall = () => {
      const fresh = open(run.run());
      fresh.seek(run.position());
      expect(run.violations()).toEqual(fresh.violations());
    };
    for (const timeUs of [10_000, 22_000, 23_000, 20_000]) {
      run.seek(timeUs);
      expectAsIfFirstCall();
    }
    run.intervene({ op: 'crash', target: 'W' });
    run.seek(23_000);
    expectAsIfFirstCall();
  });

  it('reports invariant violations', () => {
    const run = open({ id: 'busy', config: { mutations: ['commit-at-four-acks'] } });
    run.seek(10_000);
    expect(run.violations()).toEqual([]);
    run.seek(30_000);
    expect(run.violations()).toMatchObject([{ invariant: 'I11', at: { timeUs: 20_989 } }]);
  });
});
