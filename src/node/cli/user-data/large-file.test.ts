import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { serializeScenarioFile } from '../../../scenario/files/file.ts';
import { LARGE_RUN } from '../../../scenario/files/large-run.testkit.ts';
import { loadScenarioInput } from '../input.ts';

it('reads a saved run that is larger than any file to import', () => {
  const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'large.json');
  writeFileSync(path, serializeScenarioFile(LARGE_RUN));
  expect(loadScenarioInput({ input: path })).toMatchObject({
    value: { run: { interventions: LARGE_RUN.interventions } },
  });
});
