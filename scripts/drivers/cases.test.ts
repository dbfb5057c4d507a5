import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { CODE_SAMPLES } from '../../src/lessons/incidents/code-samples.ts';
import { CASES } from './cases.ts';

const samples = Object.values(CODE_SAMPLES).flat();
const lockFile = readFileSync(new URL('clients/package-lock.json', import.meta.url), 'utf8');

it('labels a sample as run exactly if a case runs it', () => {
  expect(new Set(samples.filter(({ runWith }) => runWith))).toEqual(
    new Set(CASES.map(({ sample }) => sample)),
  );
});

it('expects a different result without each fix', () => {
  for (const { scenario } of CASES) expect(scenario.withoutFix).not.toBe(scenario.withFix);
});

it('runs every Node sample except AWS’s, with the version that its label names', () => {
  const { packages } = JSON.parse(lockFile);
  for (const { runWith = '' } of samples.filter(({ tool }) => /Node\.js · (?!AWS)/.test(tool))) {
    const [name, version] = runWith.toLowerCase().split(' ');
    expect(packages[`node_modules/${name}`].version.replace(/\.\d+$/, '')).toBe(version);
  }
});

it('names no registry in the drivers’ lock file', () => {
  expect(lockFile).not.toContain('"resolved"');
});
