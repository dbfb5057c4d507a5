import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { parseCommandLine } from '../arguments.ts';
import { executeDrillCommand } from '../drill/drill.ts';
import { loadScenarioInput } from '../input.ts';

const folder = mkdtempSync(join(tmpdir(), 'redoscope-encoding-'));
afterAll(() => rmSync(folder, { recursive: true }));

const path = join(folder, 'run.json');
const FILE =
  '{"format":"redoscope-scenario","version":1,"preset":"quiet","about":{"title":"5 \x80"}}';
writeFileSync(path, FILE, 'latin1');
const HINT = /not UTF-8: line 1 .*--encoding windows-1252/;

it.each(['run', 'compare', 'sequence --txn 1', 'export --as shiviz', 'html', 'lab'])(
  '%s names the cause, and takes --encoding',
  (line) => {
    const load = (...more: string[]) => {
      const command = parseCommandLine([...line.split(' '), path, ...more]);
      return command.ok && 'input' in command.value ? loadScenarioInput(command.value) : command;
    };
    expect(load()).toMatchObject({ problem: expect.stringMatching(HINT) });
    expect(load('--encoding', 'cp1252')).toMatchObject({
      value: { run: { scenario: { title: '5 €' } } },
    });
    expect(load('--encoding', 'utf-32')).toMatchObject({
      problem: expect.stringContaining('"utf-32" is not a supported encoding'),
    });
  },
);

it.each([
  [[], HINT],
  [['--encoding', 'cp1252'], /no cluster or instance/],
])('drill decodes its files with %j', async (options, problem) => {
  const command = parseCommandLine(['drill', path, ...options]);
  if (!command.ok || command.value.name !== 'drill') throw new Error('Expected a drill command');
  expect(await executeDrillCommand(command.value)).toMatchObject({
    problem: expect.stringMatching(problem),
  });
});
