import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { serializeScenarioFile } from '../../scenario/files/file.ts';
import { RUN_BEYOND_LIMIT } from '../../scenario/files/run-limits.testkit.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import { decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN, PRESETS } from '../../scenario/presets.ts';
import type { SequenceDiagramScope } from '../../scenario/sequence/sequence.ts';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import { endOfInstant, millis, seconds } from '../../sim/engine/time.ts';
import { FAULT_PROFILES } from '../../verify/fuzz/profiles/profiles.ts';
import { INVARIANTS } from '../../verify/invariants/catalog.ts';
import { LIVENESS_PROPERTIES } from '../../verify/invariants/liveness.ts';
import { parseCommandLine } from './arguments.ts';
import { executeCompareCommand } from './compare.ts';
import { executeExportCommand } from './export.ts';
import { loadScenarioInput } from './input.ts';
import { executeListCommand } from './list.ts';
import { bundledCliPath } from './long-running/program.testkit.ts';
import { createProgram, printHelp } from './program.ts';
import { executeRunCommand, type RunReport } from './run.ts';
import { executeSequenceCommand } from './sequence.ts';

const parseLine = (line: string) => {
  const command = parseCommandLine(line === '' ? [] : line.split(' '));
  return command.ok ? command.value : command.problem;
};

/** Executes the `run` command and returns its report, or the error message. */
function runReport(...args: readonly string[]): RunReport | string {
  const command = parseCommandLine(['run', ...args]);
  if (!command.ok || command.value.name !== 'run') return command.ok ? '' : command.problem;
  const result = executeRunCommand(command.value);
  return result.ok ? result.value.report : result.problem;
}

/** Returns the report without its wall-clock fields. */
function withoutTimings(report: RunReport | string): object {
  if (typeof report === 'string') throw new Error(report);
  const { wallMs: _, eventsPerSecond: __, ...rest } = report;
  return rest;
}

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

describe('command-line parsing', () => {
  it.each([
    ['', /^Missing command/],
    ['dance', /^"dance" is not a command/],
    ['fuzz it', /^fuzz takes only options, but got "it"/],
    ['fuzz --seed 7', /^fuzz does not accept --seed\. It accepts --seeds,/],
    ['run quiet --out quiet.json', /^run does not accept --out/],
    ['fuzz --seeds 9..1', /a range like 1\.\.1000, not "9\.\.1"/],
    ['fuzz --faults rain', /Unknown fault profile "rain".*network/],
    ['fuzz --mutation none', /Unknown mutation "none".*commit-at-four-acks/],
    ['fuzz --shard 1/2', /Specify a results file/],
    ['fuzz --results a --log b', /cannot be combined with --results/],
    ['lab quiet --workers 0', /whole number from 1 to 1024, not "0"/],
    ['join', /^Missing files/],
    ['join a --table', /^join does not accept --table/],
    ['list all', /^list takes no arguments, but got "all"/],
    ['list --seed 1', /^list does not accept --seed/],
    ['sequence', /^Missing scenario/],
    ['sequence quiet', /^Specify a transaction/],
    ['sequence quiet --from 1ms', /^Specify a transaction/],
    ['sequence quiet --txn nine', /^--txn takes a whole number, not "nine"/],
    ['sequence quiet --txn 9 --to 2ms', /either --txn for a transaction, or --from/],
    ['sequence quiet --from 1 --to 2ms', /^--from: "1" is not a valid time/],
    [
      'sequence quiet --txn 9 --until 2ms',
      /not accept --until\. It accepts --txn, --from, --to, --seed, --include-link, and --encoding/,
    ],
    ['open busy', /^open takes only options, but got "busy"/],
    ['open --seed 1', /^open does not accept --seed\. It accepts --port/],
    ['open --port http', /^--port takes a whole number from 0 to 65535, not "http"/],
    ['open --port 65536', /not "65536"/],
    ['export quiet', /^Specify a format: --as perfetto or --as shiviz/],
    ['export quiet --as jaeger', /^Specify a format/],
    ['export quiet --as shiviz --until 2ms', /^export does not accept --until/],
    ['export quiet --as shiviz --to 2', /^--to: "2" is not a valid time/],
    ['export quiet --as shiviz --out=', /^--out needs the name of a file/],
    ['html', /^Missing scenario/],
    ['html quiet --at noon', /^--at: "noon" is not a valid time/],
    ['html quiet --out=', /needs the name of a file/],
    [
      'html quiet --until 2ms',
      /not accept --until\. It accepts --at, --out, --seed, and --encoding/,
    ],
    ['run', /^Missing scenario/],
    ['run quiet busy', /but got "quiet" and "busy"/],
    ['run quiet --until soon', /^--until: "soon" is not a valid time/],
    ['run quiet --until 999999999s', /^--until: The time 999999999s is beyond the limit/],
    ['html quiet --at 86401s', /^--at: The time 86401s is beyond the limit/],
    ['run quiet --until 5ms.3', /without an event number/],
    ['run quiet --until', /--until.*argument missing/],
    ['run quiet --seed -1', /--seed/],
    ['run quiet --seed 1.5', /whole number from 0 to 4294967295, not "1.5"/],
    ['run quiet --seed 4294967296', /whole number/],
    ['run quiet --trace=', /needs the name of a file/],
    ['run quiet --speed 3', /Unknown option '--speed'/],
    ['--verbose', /^Unknown option '--verbose'/],
    ['--help --speed', /^Unknown option '--speed'/],
    ['--version=2', /^--version does not take a value/],
    ['run -5', /^Unknown option '-5'/],
    ['run quiet --trace --engine-only', /^--trace needs a value.*--trace=VALUE/],
    ['run quiet --trace --', /^--trace needs a value/],
    ['run quiet --engine-only=yes', /^--engine-only does not take a value/],
    ['run -- quiet --seed', /but got "quiet" and "--seed"/],
    ['run quiet --engine 07', /^--engine takes a version/],
  ])('rejects "%s" with an error message', (line, message) => {
    expect(parseLine(line)).toMatch(message);
    expect(parseLine(line)).toMatch(/\.$/);
  });

  it('parses the options of each command', () => {
    expect(parseLine('run quiet --until 50ms --seed 9 --trace out.jsonl --engine-only')).toEqual({
      name: 'run',
      input: 'quiet',
      until: millis(50),
      seed: 9,
      trace: 'out.jsonl',
      engineOnly: true,
    });
    expect(parseLine('compare busy --until 1s --seed 3')).toEqual({
      name: 'compare',
      input: 'busy',
      until: seconds(1),
      seed: 3,
    });
    expect(parseLine('sequence busy --from 1ms --to 2ms --seed 3')).toEqual({
      name: 'sequence',
      input: 'busy',
      seed: 3,
      subject: { kind: 'range', fromUs: millis(1), toUs: millis(2) },
    });
    expect(parseLine('html busy --at 2ms.3 --out run.html --seed 3')).toEqual({
      name: 'html',
      input: 'busy',
      seed: 3,
      at: { timeUs: 2_000, n: 3 },
      out: 'run.html',
    });
    expect(parseLine('compare busy --engine-only')).toMatch(
      /not accept --engine-only\. It accepts --until, --seed, --include-link, and --encoding/,
    );
    expect(parseLine('list')).toEqual({ name: 'list' });
    expect(parseLine('open')).toEqual({ name: 'open' });
    expect(parseLine('open --port 8080')).toEqual({ name: 'open', port: 8080 });
    expect(parseLine('--help')).toEqual({ name: 'help' });
  });

  it.each([
    ['--seed 3 run --until=5ms quiet', { name: 'run', input: 'quiet', seed: 3, until: 5_000 }],
    ['--trace list run quiet', { name: 'run', trace: 'list' }],
    ['run quiet --seed wrong --seed 0', { seed: 0 }],
    ['run quiet --trace=-a=b', { trace: '-a=b' }],
    ['run quiet --trace -', { trace: '-' }],
    ['-- run --help', { name: 'run', input: '--help' }],
    ['join a -- --b --', { files: ['a', '--b', '--'] }],
    ['lab quiet --ask=', { ask: '' }],
    ['fuzz --endless --seeds 4', { from: 4, to: 4 }],
    ['worker ignored', { name: 'worker' }],
    ['help run', { name: 'help', topic: 'run' }],
    ['run --seed wrong --table -h', { name: 'help', topic: 'run' }],
    ['help dance', { name: 'help' }],
    ['--version', { name: 'version' }],
    ['run quiet -V', { name: 'version' }],
  ])('parses "%s"', (line, expected) => {
    expect(parseLine(line)).toMatchObject(expected);
  });

  it('does not carry options over from the previous command line', () => {
    expect(parseLine('run quiet --seed 3')).toMatchObject({ seed: 3 });
    expect(parseLine('run quiet')).not.toHaveProperty('seed');
  });

  it.each([undefined, ...createProgram().commands.map((command) => command.name())])(
    'prints the help for %s to standard error, with a valid example',
    (topic) => {
      const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
      printHelp(topic);
      const help = write.mock.calls.map(([text]) => text).join('');
      write.mockRestore();
      expect(help).toContain(`Usage: redoscope ${topic ?? '<command>'}`);
      const [, example = ''] = /^Example:\n {2}redoscope (.+)$/m.exec(help) ?? [];
      expect(parseLine(example)).toMatchObject({ name: topic ?? 'run' });
    },
  );

  it('lists all presets, fault profiles, mutations and invariants', () => {
    const { presets, faults, mutations, invariants } = executeListCommand();
    expect(presets).toHaveLength(PRESETS.length);
    expect(faults).toHaveLength(FAULT_PROFILES.length);
    expect(mutations).toHaveLength(PROTOCOL_MUTATIONS.length);
    expect(invariants).toHaveLength(INVARIANTS.length + LIVENESS_PROPERTIES.length);
  });
});

describe('the run command', () => {
  it('prints a deterministic report', () => {
    const report = withoutTimings(runReport('first-write', '--until', '30ms'));
    expect(report).toMatchObject({
      scenario: 'first-write',
      seed: 41,
      untilUs: 30_000,
      volumeEpoch: 1,
      violations: [],
      hash: expect.stringMatching(/^[0-9a-f]{16}$/),
      // 40 GB at $0.225 each, plus three instances for 730 hours at $0.26 per hour with a 30%
      // surcharge.
      billed: {
        monthInDollars: { optimized: 749.22 },
        instanceClasses: Array(3).fill('db.r6g.large'),
      },
    });
    expect(withoutTimings(runReport('first-write', '--until', '30ms'))).toEqual(report);
    expect(withoutTimings(runReport('first-write', '--until', '30ms', '--seed', '2'))).not.toEqual(
      report,
    );
  });

  it('gives the same report for a preset, a link and a file', () => {
    const link = encodeLink({ run: DEFAULT_RUN, at: null, play: false, title: '', ui: {} });
    const path = join(folder, 'default.json');
    writeFileSync(path, serializeScenarioFile(DEFAULT_RUN));
    const expected = withoutTimings(runReport('first-write', '--until', '20ms'));
    for (const input of [link, `https://example.org/${link}`, path]) {
      expect(withoutTimings(runReport(input, '--until', '20ms'))).toEqual(expected);
    }
  });

  it.each([
    ['its moment', 5_000, 5_000],
    ['its last action', 100, 3_000],
  ])('follows a link past its scenario’s end, to %s', (_, atMs, untilMs) => {
    const kill = { at: endOfInstant(millis(3_000)), act: { op: 'crash', target: 'W' } } as const;
    const run = { ...createHomeRun(), interventions: [kill] };
    const at = endOfInstant(millis(atMs));
    const input = encodeLink({ run, at, play: false, title: '', ui: {} });
    const untilUs = millis(untilMs);
    expect(withoutTimings(runReport(input))).toEqual(
      withoutTimings(runReport(input, '--until', `${untilMs}ms`)),
    );
    expect(executeCompareCommand({ name: 'compare', input })).toMatchObject({
      value: { report: { untilUs } },
    });
    expect(runReport(input, '--until', '20ms')).toMatchObject({ untilUs: millis(20) });
  });

  it('writes a trace with one line per event', () => {
    const path = join(folder, 'trace.jsonl');
    const report = runReport('busy', '--until', '20ms', '--trace', path);
    const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
    expect(report).toMatchObject({ events: lines.length - 1 });
    expect(JSON.parse(lines[0] ?? '')).toMatchObject({ format: 'redoscope-trace', version: 1 });
  });

  it('returns an error message for unreadable input or an unwritable trace file', () => {
    const path = join(folder, 'bad.json');
    writeFileSync(path, '{}');
    expect(runReport(path)).toMatch(/bad\.json: This is not a scenario file/);
    expect(runReport('no-such')).toMatch(
      /No file or preset is named "no-such".*Presets: first-write/,
    );
    expect(runReport('https://example.org/')).toMatch(/the part after "#" is missing/);
    expect(runReport('#v9.d.x')).toMatch(/newer version/);
    const trace = join(folder, 'missing', 'x.jsonl');
    expect(runReport('quiet', '--trace', trace)).toMatch(/cannot be written/);
  });
});

it.each([
  ['https://host/path/', 'https://host/path/#v1.j.eyJzYyI6InF1aWV0Iiwic2VlZCI6MSwiZXYiOjN9&t=2ms'],
  [
    'https://host/path/',
    `https://guard.example/?url=${encodeURIComponent('https://host/path/#v1.j.eyJzYyI6InF1aWV0Iiwic2VlZCI6MSwiZXYiOjN9')}&data=5`,
  ],
  [null, 'http://localhost:4173/#v1.j.eyJzYyI6InF1aWV0Iiwic2VlZCI6MSwiZXYiOjN9'],
])('extracts the public base URL %s from %s', (page, link) => {
  expect(loadScenarioInput({ input: link })).toMatchObject({ ok: true, value: { page } });
});

describe('the compare command', () => {
  it('reports both systems along with the published results', () => {
    const compared = executeCompareCommand({
      name: 'compare',
      input: 'first-write',
      until: millis(100),
    });
    expect(compared).toMatchObject({
      ok: true,
      value: {
        report: {
          scenario: 'first-write',
          seed: 41,
          untilUs: 100_000,
          aurora: { synchronousHops: 2 },
          mysql: { synchronousHops: 12 },
          published: { mysql: { iosPerTransaction: 7.4 } },
          decides: expect.stringContaining('one parallel round trip'),
          aboutIos: { putIn: expect.stringMatching(/calibrated, not predicted.*2,408 batches/) },
          calibration: { transactions: expect.stringContaining('offered load') },
        },
        remarks: [],
      },
    });
  });

  it('rejects an unknown scenario', () => {
    const compared = executeCompareCommand({
      name: 'compare',
      input: 'no-such',
    });
    expect(compared).toMatchObject({ ok: false, problem: expect.stringContaining('no-such') });
  });

  it.each([
    ['A1', 0],
    ['B3', 1],
  ])('warns only if MySQL has no fair match for the failed node: %s', (target, count) => {
    const interventions = [{ at: { timeUs: 1_000, n: 0 }, act: { op: 'crash', target } } as const];
    const run = { ...createHomeRun(), interventions };
    const input = encodeLink({ run, at: null, play: false, title: '', ui: {} });
    const compared = executeCompareCommand({ name: 'compare', input, until: 5_000 });
    expect(compared).toMatchObject({
      value: { remarks: Array(count).fill(expect.stringContaining('MySQL')) },
    });
  });
});

describe('the sequence command', () => {
  const draw = (input: string, subject: SequenceDiagramScope) =>
    executeSequenceCommand({ name: 'sequence', input, subject });

  it('draws a transaction, with a link to the position of its commit', () => {
    const drawn = draw('first-write', { kind: 'transaction', txn: 9 });
    const diagram = drawn.ok ? drawn.value.diagram : drawn.problem;
    expect(diagram).toMatch(/^%% Redoscope: First write, seed 41/);
    expect(diagram).toMatch(/Note over W: 1\.335ms durable \(4 of 6\), VDL 1003/);
    const [, link = ''] = /^%% (#v1\..*)$/m.exec(diagram) ?? [];
    const decoded = decodeLink(link);
    expect(decoded).toMatchObject({ ok: true, value: { link: { at: { timeUs: 1_335 } } } });
  });

  it('draws a time range', () => {
    const drawn = draw('first-write', { kind: 'range', fromUs: 0, toUs: millis(2) });
    expect(drawn).toMatchObject({
      ok: true,
      value: { diagram: expect.stringContaining('%% From 0.000ms to 2.000ms') },
    });
  });

  it('rejects an unknown scenario or transaction', () => {
    expect(draw('no-such', { kind: 'transaction', txn: 9 })).toMatchObject({ ok: false });
    expect(draw('quiet', { kind: 'transaction', txn: 999_999 })).toMatchObject({
      problem: expect.stringContaining('999999'),
    });
  });
});

describe('the export command', () => {
  const runExport = (line: string) => {
    const command = parseCommandLine(`export ${line}`.split(' '));
    if (!command.ok || command.value.name !== 'export')
      throw new Error('expected an export command');
    const result = executeExportCommand(command.value);
    return result.ok ? result.value : result.problem;
  };

  it('writes the requested time range to a file', () => {
    const path = join(folder, 'busy.log');
    runExport(`busy --as shiviz --from 3ms --to 5ms --seed 7 --out ${path}`);
    const lines = readFileSync(path, 'utf8').trimEnd().split('\n');
    expect(lines[2]).toMatch(/, seed 7, all times simulated$/);
    const times = lines.slice(4).map((line) => Number(/\} ([\d.]+)ms\./.exec(line)?.[1]));
    expect(times.length).toBeGreaterThan(20);
    expect(times.filter((ms) => ms < 3 || ms > 5)).toEqual([]);
  });

  it('truncates at the event limit of the format, and explains how to export the rest', () => {
    const { remarks } = runExport('busy --as shiviz') as { readonly remarks: readonly string[] };
    expect(remarks).toEqual([
      expect.stringMatching(
        /^Truncated: a ShiViz export holds at most 2,000 events\..* --from [\d.]+ms\.$/,
      ),
    ]);
  });

  it('rejects an unknown scenario, a reversed time range and an unwritable file', () => {
    expect(runExport('no-such --as perfetto')).toContain('no-such');
    expect(runExport('quiet --as perfetto --from 3ms --to 2ms')).toMatch(/ends before it begins/);
    expect(runExport(`quiet --as perfetto --to 1ms --out ${folder}`)).toMatch(/cannot be written/);
  });
});

describe('the CLI process', () => {
  const sim = (...args: readonly string[]) =>
    spawnSync(process.execPath, [bundledCliPath(), ...args], {
      encoding: 'utf8',
    });

  it('prints JSON and exits with 0', () => {
    // This test starts from source, as `npm run sim` does.
    const args = ['src/node/cli/sim.ts', 'run', 'quiet', '--until', '5ms'];
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
    expect([status, stderr]).toEqual([0, '']);
    expect(JSON.parse(stdout)).toMatchObject({ scenario: 'quiet', violations: [] });
  }, 60_000);

  it.each(['run', 'compare', 'export --as shiviz --from 900ms'])(
    '%s stops at a limit with one line, and exits with 2',
    (command) => {
      const link = encodeLink({ run: RUN_BEYOND_LIMIT, at: null, play: false, title: '', ui: {} });
      expect(sim(...command.split(' '), link)).toMatchObject({
        status: 2,
        stdout: '',
        stderr: expect.stringMatching(/^The run stops at .* 100,000 writes in bursts\.\n$/m),
      });
    },
  );

  it('exits silently when its output pipe is closed', () => {
    const command = `"${process.execPath}" "${bundledCliPath()}" export busy --as perfetto --to 20ms`;
    const { stderr } = spawnSync(`${command} | head -c 9`, { encoding: 'utf8', shell: true });
    expect(stderr).toBe('');
  }, 60_000);

  it('exits with 2 and prints an error message for an invalid option value', () => {
    const { status, stdout, stderr } = sim('fuzz', '--faults', 'rain');
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^Unknown fault profile "rain"/);
  }, 60_000);

  it('truncates a long argument in an error message', () => {
    const { status, stderr } = sim('fuzz', '--seeds', 'x'.repeat(20_000));
    expect([status, stderr.length < 1_100]).toEqual([2, true]);
    expect(stderr).toMatch(/a range like 1\.\.1000, not "x+…x+"\.\n$/);
  }, 60_000);

  it('exits before fuzzing if the log file cannot be written', () => {
    const log = join(folder, 'missing', 'log.json');
    const { status, stdout, stderr } = sim('fuzz', '--seeds', '1', '--log', log);
    expect([status, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^\S+log\.json cannot be written: ENOENT.*\.\n$/);
  }, 60_000);
});
