import { describe, expect, it } from 'vitest';
import { CODE_SAMPLES } from './code-samples.ts';

describe.each(Object.entries(CODE_SAMPLES))('the code samples for %s', (_key, samples) => {
  it('each have their own heading', () => {
    expect(new Set(samples.map(({ tool }) => tool)).size).toBe(samples.length);
  });

  it('cite HTTPS sources', () => {
    for (const { source } of samples) expect(new URL(source).protocol).toBe('https:');
  });

  it('fit the 46 columns of a phone', () => {
    for (const { code } of samples) expect(code).not.toMatch(/.{47}/);
  });
});

it.each([
  [/1290/, /1836/],
  [/beginTransaction/, /rollback/],
  [/AWS (JDBC|Python|Go) Wrapper/, /clusterId|cluster_id/],
  [/AWS NodeJS Wrapper/, / wrapperQueryTimeout/],
  [/Wrapper.*my-cluster-endpoint|Python Wrapper|function once/s, /idempotency key/],
  [/AWS CLI/, /^aws rds /],
])('every sample with %s also has %s', (subject, required) => {
  const samples = Object.values(CODE_SAMPLES)
    .flat()
    .filter(({ tool, code }) => subject.test(`${tool}\n${code}`));
  expect(samples).not.toEqual([]);
  for (const { code } of samples) expect(code).toMatch(required);
});
